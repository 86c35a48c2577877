# Raises the template to level 3, with next indexes, recovery and options. The variable VARIANT selects a variant; see sdk/tests/lib.sh.
s/^    private static final long TIMER = 0;/&\n    private static final String VARIANT = System.getenv("VARIANT");/
s/Declaration\.level(2)\.capabilities(/Declaration.level(3).capabilities(Declaration.Capability.NEXT_INDEXES, Declaration.Capability.RECOVERY,/
s/^        return new Status()\./        Status status = new Status().isRecovering(VARIANT.equals("recovering"));\
        match.forEach(status::match);\
        next.forEach(status::next);\
        return status./
s/^        if (next\.get(peer) <= last()) {/        if (reply.accepted() \&\& VARIANT.equals("next")) {\
            next.put(peer, reply.index());\
        } else if (next.get(peer) <= last()) {/
/^        leader = sender;/{n;s/restartElectionTimer/if (!VARIANT.equals("timer")) &/}
s/Raftsim\.serve(declared/&.option("first", 7, 8).option("limit", 0, 64, 4294967295L)/
s/^        this\.host = host;/&\n        host.log("options " + host.option("first") + " " + host.option(VARIANT.equals("option") ? "other" : "limit"));/

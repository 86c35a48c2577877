# Raises the template to level 3, with next indexes and recovery. The variable FLAW selects a bug; see sdk/tests/lib.sh.
s/^    private static final long TIMER = 0;/&\n    private static final String FLAW = System.getenv("FLAW");/
s/Declaration\.level(2)\.capabilities(/Declaration.level(3).capabilities(Declaration.Capability.NEXT_INDEXES, Declaration.Capability.RECOVERY,/
s/^        return new Status()\./        Status status = new Status().isRecovering(FLAW.equals("recovery"));\
        match.forEach(status::match);\
        next.forEach(status::next);\
        return status./
s/^        if (next\.get(peer) <= last()) {/        if (reply.accepted() \&\& FLAW.equals("next")) {\
            next.put(peer, reply.index());\
        } else if (next.get(peer) <= last()) {/
/^        leader = sender;/{n;s/restartElectionTimer/if (!FLAW.equals("timer")) &/}

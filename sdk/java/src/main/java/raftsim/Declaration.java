package raftsim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** What a node reports, supports and requires. Each method returns this declaration. */
public final class Declaration {
    /** An optional feature of Raft. */
    public enum Capability {
        /** Log compaction. */
        SNAPSHOTS,
        /** Membership changes. They need level 2. */
        MEMBERSHIP,
        /** Linearizable reads. */
        READS,
        /** Leadership transfers. */
        TRANSFERS,
        /** Client sessions (D 6.3). */
        SESSIONS,
        /** The node obeys {@link Config#preVote}. */
        PRE_VOTE,
        /** The node obeys {@link Config#checkQuorum}. */
        CHECK_QUORUM,
        /** A pending read may be requested again, also at another node. */
        REPEATED_READS,
        /** A leader sends what a follower lacks at once, not at its next heartbeat. */
        PROMPT_REPLICATION,
        /** The node syncs a directory to make a name in it durable. */
        STRICT_NAMES,
        /** The node survives arbitrary bytes in writes that a power loss has torn. */
        GARBAGE,
        /** The node handles failed writes and syncs, if only by a panic that names the error. */
        FILE_ERRORS,
        /** The node repairs corrupt sectors, or refuses to start. */
        FILE_CORRUPTION,
        /** The node reports {@link Status#next}, which exceeds the match index. Needs level 3. */
        NEXT_INDEXES,
        /**
         * The node handles each packet in the event that delivers it, and a follower that answers
         * its leader has reset its election timer. Needs level 2.
         */
        TIMER_RESETS,
        /**
         * After file corruption, the node may start without some entries. It reports {@link
         * Status#isRecovering}, and takes no part in elections, until it has fetched them again.
         * Needs level 2.
         */
        RECOVERY,
        /** With {@link Config#checkQuorum}, a leader whose syncs hang steps down or blocks. */
        HUNG_DISKS,
        /**
         * A node that stays up replies to every command in bounded time, in any role and also if
         * the leader changes. The reply may be a refusal or an unknown outcome.
         */
        ENDS_COMMANDS,
        /** The same holds for every read. */
        ENDS_READS,
        /** The same holds for every leadership transfer. */
        ENDS_TRANSFERS,
        /** The same holds for every membership change. */
        ENDS_CHANGES,
        /** A leader repairs a follower that returns with an empty disk. Needs level 2. */
        WIPES,
        /** The node is a {@link DisconnectHandler}. */
        DISCONNECTS,
        /** The node is a {@link ShutdownHandler}. */
        SHUTDOWNS,
        /** Reads of a file may fail until the node restarts. Needs {@link #FILE_ERRORS}. */
        LASTING_ERRORS,
        /** Reads of files and {@link Host#snapshot} may take a time that grows with their size. */
        SLOW_READS,
        /** The reply to a served read has its read index as its value. */
        READ_INDEXES,
        /** With {@link Variation#FORWARDS}, not even a command without a session runs twice. */
        AT_MOST_ONCE
    }

    /** A limit on the faults and requests that a node gets. */
    public enum Requirement {
        /** Packets are neither reordered nor duplicated, as with TCP. */
        ORDERED_LINKS,
        /** A removed node never rejoins under its id. */
        FRESH_IDS,
        /** The cluster never has a single voter. */
        TWO_VOTERS,
        /** {@link Config#checkQuorum} is on everywhere. */
        EQUAL_OPTIONS,
        /** Only processes crash, so unsynced writes survive. */
        NO_POWER_LOSS,
        /** Nodes never crash or restart, so they need not store anything. */
        NO_CRASHES,
        /** {@link Config#preVote} is the same at all nodes. This implies the capability. */
        EQUAL_PRE_VOTE,
        /** {@link Config#preVote} is always true, because the node cannot disable it. */
        ALWAYS_PRE_VOTE,
        /** No crash interrupts the file calls of a start on an empty disk. */
        NO_CREATION_CRASH,
        /** Faults wait until a command is acknowledged, and every voter has applied one. */
        SETUP_PHASE
    }

    /** A design that the checks must allow for. */
    public enum Variation {
        /** A configuration takes effect when it is applied, not when it is appended. */
        MEMBERS_ON_APPLY,
        /** Proposals travel between nodes, and may be reordered or duplicated. */
        FORWARDS,
        /** Heartbeats travel through followers. */
        RELAYS,
        /** The node runs concurrent tasks, and obeys {@link Host#schedule}. */
        TASKS,
        /** The status has no commit index, or only a lower bound of it. It needs level 2. */
        UNKNOWN_COMMIT
    }

    private static final int PROTOCOL_VERSION = 1;

    final int level;
    private final Map<String, Object> members = new LinkedHashMap<>(); // Of the hello.
    private final List<JsonWriter> options = new ArrayList<>();

    private Declaration(int level) {
        this.level = level;
    }

    /** What it reports: 0 only its calls, 1 its role, 2 its log, 3 replication and promises. */
    public static Declaration level(int level) {
        return new Declaration(level);
    }

    /** Sets what the node supports. */
    public Declaration capabilities(Capability... capabilities) {
        return put("capabilities", List.of(capabilities));
    }

    /** Sets what it assumes of its environment. */
    public Declaration requirements(Requirement... requirements) {
        return put("requirements", List.of(requirements));
    }

    /** Sets where it differs from the paper. */
    public Declaration variations(Variation... variations) {
        return put("variations", List.of(variations));
    }

    /** Adds what the threaded mode does for every node. */
    void addThreads(int stallPoints) {
        Set<String> names = new TreeSet<>(List.of("tasks", "deferred_status"));
        for (Object variation : (List<?>) members.getOrDefault("variations", List.of())) {
            names.add(variation.toString().toLowerCase(Locale.ROOT));
        }
        put("variations", List.copyOf(names)).put("stall_points", stallPoints);
    }

    /** Sets the size of the largest command to propose; 64 bytes by default. */
    public Declaration commandMax(int size) {
        return put("command_max", size);
    }

    /**
     * Sets the index of the first entry of a new cluster, up to 2^52; 1 by default. For an empty
     * log, the base, the last index and the commit index are the one before it, with the term 0.
     */
    public Declaration firstIndex(long index) {
        return put("first_index", index);
    }

    /** Declares that the node has fixed timeouts of its own. Faults are scaled to fit. */
    public Declaration timeouts(Duration electionMin, Duration electionMax, Duration heartbeat) {
        return put("election_min_us", electionMin)
                .put("election_max_us", electionMax)
                .put("heartbeat_us", heartbeat);
    }

    /** Element n is the quorum of an election among n voters; 0 or missing: a majority. */
    public Declaration electionQuorum(Integer... sizes) {
        return put("election_quorum", List.of(sizes));
    }

    /** Element n is the quorum that commits among n voters; 0 or missing: a majority. */
    public Declaration commitQuorum(Integer... sizes) {
        return put("commit_quorum", List.of(sizes));
    }

    /**
     * Adds an option, which each seed draws and {@link Host#option} returns. All nodes of a run get
     * the same value, also after restarts. There may be 32, and every combination must be valid.
     *
     * @param name up to 39 of a-z, 0-9 and '-', and not the name of a setting
     * @param values 2 to 8 numbers below 2^32; the first is the default, and shrinking prefers
     *     earlier ones
     */
    public Declaration option(String name, long... values) {
        List<Long> numbers = Arrays.stream(values).boxed().toList();
        options.add(new JsonWriter().put("name", name).put("values", numbers));
        return put("options", options);
    }

    JsonWriter hello() {
        JsonWriter hello = JsonWriter.call("hello").put("version", PROTOCOL_VERSION);
        hello.put("level", level);
        for (Map.Entry<String, Object> member : members.entrySet()) {
            hello.put(member.getKey(), member.getValue());
        }
        return hello;
    }

    private Declaration put(String name, Object value) {
        members.put(name, value);
        return this;
    }
}

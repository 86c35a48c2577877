/* form_table.h - one row for each form of a statement (grammar.h).
 *
 * FORM(name, kind, pattern, example, meaning, other fields of struct grammar_row). The kind is HEAD,
 * CONDITION, DOES(type) for a statement that performs actions of one type (action.h), or ACTION for
 * any other action statement. A line has the first form that matches it. */
/* clang-format off */
FORM(NONE, ACTION, "", "at 20ms", "let time pass")
FORM(TITLE, HEAD, "title QUOTED", "title \"Two leaders\"", "what the scenario shows")
FORM(REFERENCE, HEAD, "reference QUOTED", "reference \"Raft, 5.4.2\"", "the source of the scenario")
FORM(FOUND, HEAD, "found QUOTED COUNT ANSWER", "found \"a server\" 2014 \"https://example.org/1\"",
     "a system that had the bug, and the year and URL of the report")
FORM(KEPT, HEAD, "kept QUOTED by VALUE [seeds NTH]", "kept \"progress/no-leader/election\" by 1.2.3 seeds 12",
     "the signature of the finding, the version that has saved it, and how many seeds a replay runs")
FORM(KEPT_AFTER, HEAD, "kept after QUOTED", "kept after \"vote-once/vote-forgotten\"",
     "an early warning that has preceded the finding")
FORM(KEPT_FROM, HEAD, "kept from VALUE seeds NTH [with QUOTED]", "kept from swarm seeds 135 with \"--nodes 5\"",
     "the kind of run that had the finding, the seeds until then, and the options of that campaign")
FORM(COVERS, HEAD, "covers NAMES", "covers stale-term-is-rejected", "the rules of raft/ that the scenario tests")
FORM(ASSUMES, HEAD, "assumes QUOTED", "assumes \"log compaction on request\"",
     "behaviour that Raft does not require; other nodes may skip the scenario")
FORM(CLUSTER, HEAD, "cluster SIZE", "cluster 3..7", "the voters n1, n2, ...; default 3")
FORM(SPARE, HEAD, "spare NODES", "spare n8 n9", "running nodes that are not yet in any configuration")
FORM(NODE_ONE, HEAD, "node SOURCE VALUE", "node n3 mutant:C01", "the implementation of one node in a mixed cluster")
FORM(NODE, HEAD, "node VALUE", "node mutant:C01", "the implementation; default raft")
FORM(MANUAL, HEAD, "mode manual", "mode manual", "events happen only when a statement says so")
FORM(TIMED, HEAD, "mode timed", "mode timed", "timers and packets follow virtual time (default)")
FORM(SEED, HEAD, "seed COUNT", "seed 42", "the seed for latencies, timeouts and random faults; default 1")
FORM(SET_OPTION, HEAD, "set option NAME COUNT", "set option max-inflight 4",
     "an option that the node declares; without it, the option has its default")
FORM(SET_NODE, HEAD, "set SOURCE SETTING VALUE", "set n3 pre-vote off",
     "a setting of one node: pre-vote or check-quorum")
FORM(SET, HEAD, "set SETTING AMOUNT", "set election-timeout 150ms..300ms", "a setting of the cluster")
FORM(START, HEAD, "start NODE term COUNT [vote SOURCE] [log ENTRIES]", "start n1 term 3 vote n2 log 1/1..1/3 2/4",
     "the initial contents of the node's disk")
FORM(FAULTS_SWARM, HEAD, "faults swarm", "faults swarm", "random faults with the probabilities of the profile swarm",
     .traits = TRAIT_TIMED)
FORM(FAULTS, HEAD, "faults SHARES", "faults loss 2% crash 1%", "random faults with these probabilities",
     .traits = TRAIT_TIMED)
FORM(WORKLOAD, HEAD, "workload rate RATE clients COUNT", "workload rate 100/s clients 2",
     "clients that send random commands and reads")
FORM(IGNORE, HEAD, "ignore SIGNATURE", "ignore pre-vote/vote-refused", "continue past violations with this signature")
FORM(CHECK_NOT, HEAD, "check not CHECK", "check not progress", "disable this check")
FORM(CHECK, HEAD, "check CHECK", "check vote-once", "enable only the checks that are named this way")

FORM(LET, ACTION, "let LABEL = NODE", "let old = leader",
     "name the node that has this role now; `follower` is one that has no name yet", .traits = TRAIT_LET)
FORM(LET_SET, ACTION, "let LABEL = SET", "let minority = {leader follower}", "name a set of nodes", .traits = TRAIT_LET)
FORM(TIMEOUT, DOES(TIMEOUT), "timeout NODE", "timeout n1", "fire the election timer", .traits = TRAIT_EACH)
FORM(HEARTBEAT, DOES(HEARTBEAT), "heartbeat NODE", "heartbeat n1", "fire the heartbeat timer")
FORM(ELECT, ACTION, "elect NODE", "elect n1",
     "make the node the leader, however the nodes start, in as many terms as it takes")
FORM(TIMER, DOES(TIMER), "timer NODE", "timer n1", "fire the next timer, even if it does nothing",
     .traits = TRAIT_EACH, .effect = EFFECT_EVENT)
FORM(SHUFFLE, DOES(SHUFFLE), "shuffle NODE COUNT", "shuffle n1 42",
     "run the tasks of the node's next event in the order that this seed selects",
     .traits = TRAIT_SCHEDULE | TRAIT_PREPARATION)
FORM(STALL, DOES(STALL), "stall NODE TIME [nth NTH] [in QUOTED]", "stall n1 5ms nth 3",
     "in the node's next event, put a task to sleep before the first lock, or the nth; with `in`, the next "
     "goroutine that locks in this function", .traits = TRAIT_SCHEDULE | TRAIT_PREPARATION)
FORM(DELIVER, DOES(DELIVER), "deliver SOURCE -> NODE [TYPE] [nth NTH]", "deliver n1 -> n2 append",
     "deliver the oldest packet on the link, or the nth", .effect = EFFECT_EVENT)
FORM(DELIVER_LINK, DOES(DELIVER), "deliver SOURCE -> NODE [TYPE] all", "deliver n1 -> n2 all",
     "deliver all packets on the link")
FORM(DELIVER_TO, DOES(DELIVER), "deliver to NODE", "deliver to n2", "deliver all packets to the node")
FORM(DELIVER_ALL, DOES(DELIVER), "deliver all", "deliver all", "deliver all packets in flight")
FORM(SETTLE, ACTION, "settle", "settle", "deliver packets and sync writes until none is left")
FORM(SETTLE_SOME, ACTION, "settle SET", "settle {n1 n2}",
     "settle these nodes only; packets to other nodes stay in flight")
FORM(DROP, DOES(DROP), "drop SOURCE -> NODE [TYPE] [nth NTH]", "drop n1 -> n3 append nth 2",
     "drop the oldest packet on the link, or the nth")
FORM(DROP_LINK, DOES(DROP), "drop SOURCE -> NODE [TYPE] all", "drop n1 -> n3 all", "drop all packets on the link")
FORM(DROP_TO, DOES(DROP), "drop to NODE", "drop to n3", "drop all packets to the node")
FORM(DROP_ALL, DOES(DROP_ALL), "drop all", "drop all", "drop all packets in flight")
FORM(DUPLICATE, DOES(DUPLICATE), "duplicate SOURCE -> NODE [TYPE] [nth NTH]", "duplicate n1 -> n2 append",
     "duplicate the oldest packet on the link, or the nth")
FORM(DUPLICATE_LINK, DOES(DUPLICATE), "duplicate SOURCE -> NODE [TYPE] all", "duplicate n1 -> n2 all",
     "duplicate all packets on the link")
FORM(DROP_NEXT, DOES(DROP), "drop next SOURCE -> NODE [nth NTH]", "drop next n1 -> n2",
     "drop the next packet that leaves on the link, or the nth from now on",
     .traits = TRAIT_TIMED | TRAIT_PLANNED_FAULT)
FORM(DUPLICATE_NEXT, DOES(DUPLICATE), "duplicate next SOURCE -> NODE [nth NTH] [latency TIME]",
     "duplicate next n1 -> n2", "duplicate that packet; the copy has at least this latency",
     .traits = TRAIT_TIMED | TRAIT_PLANNED_FAULT)
FORM(DELAY_NEXT, ACTION, "delay next SOURCE -> NODE TIME [nth NTH]", "delay next n1 -> n2 200ms",
     "give that packet at least this latency", .traits = TRAIT_TIMED | TRAIT_PLANNED_FAULT)
FORM(DELAY_RESET, ACTION, "delay disconnect NODE until TIME", "delay disconnect n1 until 2s",
     "let the node learn only then that a crash or a start has reset a connection",
     .traits = TRAIT_UNTIL | TRAIT_TIMED | TRAIT_PLANNED_FAULT)
FORM(DELAY_LINK, ACTION, "delay SOURCE -> NODE until TIME", "delay n1 -> n2 until 2s",
     "let no packet that leaves on the link from now on arrive before this time",
     .traits = TRAIT_UNTIL | TRAIT_TIMED | TRAIT_PLANNED_FAULT)
FORM(HOLD, ACTION, "hold SOURCE -> NODE", "hold n1 -> n2",
     "delay the packets now on the link: `settle` leaves them for `deliver`")
FORM(PROPOSE, DOES(PROPOSE), "propose NODE COMMANDS [session SESSION] [serial COUNT]", "propose n1 \"x=1\" session s1",
     "propose the commands, without waiting for replies", .traits = TRAIT_REQUEST | TRAIT_AS_KV | TRAIT_EACH_COMMAND,
     .effect = EFFECT_COMMAND)
FORM(LOAD, ACTION, "load NODE COUNT", "load n1 2000",
     "propose that many commands, settle after each, and take snapshots by `compact-after`", .traits = TRAIT_AS_KV,
     .effect = EFFECT_LASTING)
FORM(OPEN, DOES(OPEN), "open NODE SESSION", "open n1 s1", "open a client session", .capability = HOST_SESSIONS)
FORM(READ, DOES(READ), "read NODE READ [QUOTED]", "read n1 r1 \"get a\"",
     "request a read, optionally with a query for the state machine", .capability = HOST_READS,
     .traits = TRAIT_REQUEST | TRAIT_AS_KV)
FORM(READ_AGAIN, DOES(READ), "repeat NODE READ", "repeat n2 r1", "retry a pending read, at the same node or another",
     .capability = HOST_REPEATED_READS, .traits = TRAIT_REQUEST)
FORM(KV_PUT, DOES(KV), "put NODE KEY WRITTEN", "put n1 k1 v1", "write a new value to a key-value store",
     .traits = TRAIT_REQUEST | TRAIT_KV_REQUEST | TRAIT_KEY, .effect = EFFECT_COMMAND)
FORM(KV_GET, DOES(KV), "get NODE KEY", "get n2 k1", "request a linearizable read of the key",
     .traits = TRAIT_REQUEST | TRAIT_KV_REQUEST | TRAIT_KEY)
FORM(KV_DELETE, DOES(KV), "delete NODE KEY", "delete n1 k1", "delete the key",
     .traits = TRAIT_REQUEST | TRAIT_KV_REQUEST | TRAIT_KEY)
FORM(KV_CAS, DOES(KV), "cas NODE KEY STORED -> WRITTEN", "cas n1 k1 absent -> v2", "compare and set the key",
     .traits = TRAIT_REQUEST | TRAIT_KV_REQUEST | TRAIT_KEY)
FORM(KV_LOCAL_GET, DOES(KV), "local-get NODE KEY", "local-get n2 k1", "read the node's own copy of the key",
     .traits = TRAIT_REQUEST | TRAIT_KV_REQUEST | TRAIT_KEY)
FORM(KV_WATCH, DOES(KV), "watch NODE WATCH [from REVISION]", "watch n2 w1 from newest-2",
     "watch all keys; `newest` is the highest revision that a client has seen",
     .traits = TRAIT_REQUEST | TRAIT_KV_REQUEST, .effect = EFFECT_LASTING)
FORM(KV_CANCEL, DOES(KV), "cancel NODE WATCH", "cancel n2 w1", "end the watch",
     .traits = TRAIT_REQUEST | TRAIT_KV_REQUEST)
FORM(KV_CALL, DOES(KV), "call NODE OPERATION", "call n1 compact", "begin one of the store's own operations",
     .traits = TRAIT_REQUEST | TRAIT_KV_REQUEST)
FORM(KV_LEAVE, DOES(KV), "leave SOURCE via NODE", "leave n3 via n1",
     "ask the client of an executable at the second node to remove the first from the cluster",
     .traits = TRAIT_REQUEST | TRAIT_KV_REQUEST, .effect = EFFECT_MEMBERS)
FORM(KV_JOIN, DOES(KV), "join SOURCE via NODE", "join n3 via n1", "ask it to add a node that has left and was wiped",
     .traits = TRAIT_REQUEST | TRAIT_KV_REQUEST, .effect = EFFECT_MEMBERS)
FORM(SYNC_HANG, DOES(HANG), "sync NODE hang [until TIME]", "sync n1 hang", "hang the disk: no write completes",
     .traits = TRAIT_UNTIL | TRAIT_SYNCS | TRAIT_EACH, .effect = EFFECT_DISK)
FORM(SYNC_FULL, DOES(FULL), "disk NODE full [until TIME] [free NTH]", "disk n1 full until 2s",
     "fill the disk: writes fail, and the node exits each time; with `set file-errors on` they return ENOSPC, "
     "after a short count that takes the free bytes", .traits = TRAIT_UNTIL | TRAIT_PREPARATION | TRAIT_SYNCS | TRAIT_EACH,
     .effect = EFFECT_DISK)
FORM(FAIL_WRITE, DOES(FAIL_WRITE), "disk NODE fail write", "disk n1 fail write",
     "make the next write to a file of a node of host.h return EIO; for a node of node.h, this and `fail sync` "
     "fill the disk", .traits = TRAIT_PREPARATION | TRAIT_EACH)
FORM(FAIL_SYNC, DOES(FAIL_SYNC), "disk NODE fail sync", "disk n1 fail sync",
     "make the next sync of such a file return EIO; no later sync saves its sectors",
     .traits = TRAIT_PREPARATION | TRAIT_SYNCS | TRAIT_EACH)
FORM(FAIL_READ, DOES(FAIL_READ), "disk NODE fail read [NTH]", "disk n1 fail read 2",
     "make the next or the nth read of such a file return EIO, even after a restart", .traits = TRAIT_PREPARATION | TRAIT_EACH)
FORM(FAIL_FILE, DOES(FAIL_FILE), "disk NODE fail file [NTH]", "disk n1 fail file",
     "make the next or the nth read, and all later ones of its file, return EIO until the node restarts",
     .traits = TRAIT_PREPARATION | TRAIT_EACH, .effect = EFFECT_LASTING)
FORM(SYNC_FAIL, DOES(FAIL), "disk NODE fail", "disk n1 fail", "fail the oldest pending write; the node exits",
     .traits = TRAIT_SYNCS | TRAIT_EACH, .effect = EFFECT_DOWN)
FORM(SYNC, DOES(SYNC), "sync NODE [COUNT]", "sync n2 1", "fsync: make all pending writes durable, or the oldest COUNT",
     .traits = TRAIT_EACH, .effect = EFFECT_EVENT)
FORM(CRASH_BEFORE, DOES(CRASH_BEFORE), "crash NODE before POINT [nth NTH] [CRASH] [keep COUNT]", "crash n1 before send nth 2",
     "crash the node in the first step that reaches this point", .traits = TRAIT_PREPARATION | TRAIT_CRASH,
     .effect = EFFECT_DOWN)
FORM(CRASH, DOES(CRASH), "crash NODE [CRASH] [keep COUNT]", "crash n1 keep 1",
     "crash the node; by default that is a power loss that only COUNT of its unsynced writes survive; all survive `kill`",
     .traits = TRAIT_CRASH, .effect = EFFECT_DOWN)
FORM(STOP, DOES(STOP), "stop NODE [CRASH] [keep COUNT]", "stop n1",
     "crash the node; the liveness phase does not restart it",
     .traits = TRAIT_CRASH | TRAIT_EACH, .effect = EFFECT_DOWN)
FORM(SHUTDOWN, DOES(SHUTDOWN), "shutdown NODE", "shutdown n1", "ask a node with HOST_SHUTDOWNS to exit cleanly",
     .traits = TRAIT_CRASH | TRAIT_EACH, .effect = EFFECT_DOWN)
FORM(RESTART, DOES(RESTART), "restart NODE", "restart n1", "start the node from its disk", .effect = EFFECT_UP)
FORM(CRASH_SET, DOES(CRASH), "crash SET [CRASH] [keep COUNT]", "crash all",
     "crash those of the nodes that are up, at once", .traits = TRAIT_CRASH)
FORM(RESTART_SET, DOES(RESTART), "restart SET", "restart all", "start those of the nodes that are down")
FORM(TEAR, DOES(TEAR), "tear NODE NTH", "tear n1 2",
     "lose this pending write in a crash, even if later ones survive; with `set disk files`, lose this sector of "
     "the last surviving write", .capability = HAS_TORN_WRITES)
FORM(TEAR_FILE, DOES(TEAR_FILE), "tear NODE write NTH [sector COUNT] [GARBAGE]", "tear n1 write 2 sector 1",
     "make the next crash a power loss that loses this unsynced write to a file, or one of its sectors, even if "
     "later ones survive", .traits = TRAIT_PREPARATION | TRAIT_SYNCS)
FORM(TEAR_END, DOES(TEAR_FILE), "tear NODE write NTH from sector COUNT", "tear n1 write 2 from sector 3",
     "lose the rest of the write instead, so that a file that it extends ends at this sector",
     .traits = TRAIT_PREPARATION | TRAIT_SYNCS)
FORM(TEAR_KILL, DOES(TEAR_FILE), "tear NODE write in progress from sector COUNT",
     "tear n1 write in progress from sector 2",
     "if the next crash is a process crash just before a write, write its earlier sectors",
     .traits = TRAIT_PREPARATION | TRAIT_CRASH)
FORM(STORE, DOES(STORE), "store NODE", "store n1",
     "make all that a crashed node had applied durable in its state machine", .capability = HAS_DURABLE_MACHINE,
     .traits = TRAIT_EACH)
FORM(WIPE, DOES(WIPE), "wipe NODE", "wipe n1", "erase the disk of a crashed node", .traits = TRAIT_EACH,
     .effect = EFFECT_DISK)
FORM(CORRUPT_VOTE, DOES(CORRUPT), "corrupt NODE vote", "corrupt n1 vote",
     "corrupt the term and vote of a crashed node, which never starts again", .effect = EFFECT_DISK)
FORM(CORRUPT, DOES(CORRUPT), "corrupt NODE entry COUNT", "corrupt n1 entry 3",
     "corrupt this entry, or the snapshot that covers it; later entries are lost too", .capability = HOST_RECOVERY,
     .effect = EFFECT_DISK)
FORM(CORRUPT_SECTOR, DOES(CORRUPT), "corrupt NODE sector NTH [bit COUNT]", "corrupt n1 sector 3",
     "make a sector of a crashed node's files unreadable, or flip one bit", .effect = EFFECT_DISK)
FORM(CORRUPT_PLACE, DOES(CORRUPT), "corrupt NODE sector NTH gets COUNT", "corrupt n1 sector 3 gets 5",
     "misdirect a write: the sector gets the contents of the other sector", .effect = EFFECT_DISK)
FORM(CORRUPT_FOREIGN, DOES(CORRUPT), "corrupt NODE sector NTH foreign", "corrupt n1 sector 3 foreign",
     "put the node's last record there, as another Raft group wrote it in an earlier term",
     .capability = HAS_SECTOR_FORMAT, .effect = EFFECT_DISK)
FORM(KILL, DOES(INTERRUPT), "interrupt NODE write NTH kill", "interrupt n1 write 2 kill",
     "with `set disk files`: start a crashed node and kill it after this write (1 to 4), which stays visible but "
     "unsynced; for a live node, end its last save so when it crashes", .capability = HAS_SECTOR_FORMAT)
FORM(POWER_LOSS, DOES(INTERRUPT), "interrupt NODE write NTH power-loss", "interrupt n1 write 2 power-loss",
     "cut the power there instead, which loses all unsynced writes, or only those of `tear`",
     .capability = HAS_SECTOR_FORMAT)
FORM(STORE_KILL, DOES(STORE_CRASH), "interrupt NODE store kill [undo COUNT] [SHORT]", "interrupt n1 store kill undo 2",
     "let the crash precede the last COUNT file operations of the state machine; with `short`, the first of them "
     "has written one sector or page")
FORM(STORE_POWER_LOSS, DOES(STORE_CRASH), "interrupt NODE store power-loss [undo COUNT] [seed NTH] [SHORT]",
     "interrupt n1 store power-loss seed 7",
     "also lose its unsynced writes: all, or those that the seed selects; with `short`, a file may end inside a "
     "write")
FORM(UPGRADE, DOES(UPGRADE), "upgrade NODE [OPTION]", "upgrade n1 pre-vote",
     "switch a crashed node to the other build of `node A->B`, and change the option", .capability = HAS_TWO_BUILDS,
     .traits = TRAIT_EACH, .effect = EFFECT_DISK)
FORM(PAUSE, DOES(PAUSE), "pause NODE [until TIME] [MACHINE]", "pause n1 until 2s",
     "pause the node: it handles no events; with `machine`, nor does its kernel, whatever pause-model says",
     .traits = TRAIT_UNTIL | TRAIT_TIMED | TRAIT_EACH)
FORM(RESUME, DOES(RESUME), "resume NODE", "resume n1", "resume a paused node", .traits = TRAIT_TIMED | TRAIT_EACH)
FORM(PARTITION, DOES(PARTITION), "partition SET OTHER", "partition {n1 n2} {n3 n4 n5}",
     "cut the links between the sets; a node in both keeps its links", .effect = EFFECT_LINKS)
FORM(ISOLATE, DOES(PARTITION), "isolate NODE", "isolate n1", "cut all links of the node", .traits = TRAIT_EACH,
     .effect = EFFECT_LINKS)
FORM(CUT_ONE_WAY, DOES(CUT), "cut SOURCE -> NODE", "cut n1 -> n2", "cut the link in one direction",
     .effect = EFFECT_LINKS)
FORM(CUT_SETS, DOES(CUT), "cut SET -> OTHER", "cut {n1} -> {n2 n3}", "cut the links from one set to the other",
     .effect = EFFECT_LINKS)
FORM(CUT, DOES(PARTITION), "cut SOURCE -- NODE", "cut n1 -- n2", "cut the link in both directions",
     .effect = EFFECT_LINKS)
FORM(LOSS, ACTION, "loss PERCENT", "loss 20%", "lose this share of all packets, until `heal`",
     .traits = TRAIT_TIMED | TRAIT_LINK_QUALITY)
FORM(LOSS_ONE_WAY, ACTION, "loss FROM -> TO PERCENT", "loss n1 -> n2 20%",
     "lose packets on these links, in one direction", .traits = TRAIT_TIMED | TRAIT_LINK_QUALITY)
FORM(LOSS_BOTH_WAYS, ACTION, "loss FROM -- TO PERCENT", "loss leader -- rest 20%",
     "lose packets on these links, in both directions", .traits = TRAIT_TIMED | TRAIT_LINK_QUALITY)
FORM(LATENCY, ACTION, "latency TIMES", "latency 20ms..50ms", "give all packets this latency, until `heal`",
     .traits = TRAIT_TIMED | TRAIT_LINK_QUALITY)
FORM(LATENCY_ONE_WAY, ACTION, "latency FROM -> TO TIMES", "latency n1 -> n2 200ms",
     "delay packets on these links, in one direction", .traits = TRAIT_TIMED | TRAIT_LINK_QUALITY)
FORM(LATENCY_BOTH_WAYS, ACTION, "latency FROM -- TO TIMES", "latency n1 -- rest 200ms",
     "delay packets on these links, in both directions", .traits = TRAIT_TIMED | TRAIT_LINK_QUALITY)
FORM(HEAL_LINK, DOES(JOIN), "heal SOURCE -- NODE", "heal n1 -- n2", "restore the link", .effect = EFFECT_LINKS)
FORM(HEAL, DOES(HEAL), "heal", "heal", "restore all links", .effect = EFFECT_HEAL)
FORM(DISCONNECT, DOES(DISCONNECT), "disconnect NODE from SOURCE", "disconnect n1 from n2",
     "tell a node with HOST_DISCONNECTS that its connection to the peer was reset; only `drop` loses packets")
FORM(SILENCE, DOES(SILENCE), "silence NODE from SOURCE [nth NTH] [for TIME]", "silence n1 from n2",
     "the next TCP connection to the peer on which a server writes, or the nth, loses all segments both ways",
     .effect = EFFECT_LASTING)
FORM(ADD_LEARNER, DOES(RECONFIGURE), "add learner NODE [via SOURCE]", "add learner n4",
     "ask the leader, or the node after `via`, to add a learner", .capability = HOST_MEMBERSHIP, .level = LEVEL_LOG)
FORM(ADD, DOES(RECONFIGURE), "add NODE [via SOURCE]", "add n4", "ask to add a voter", .capability = HOST_MEMBERSHIP,
     .level = LEVEL_LOG)
FORM(PROMOTE, DOES(RECONFIGURE), "promote NODE [via SOURCE]", "promote n4", "ask to make a learner a voter",
     .capability = HOST_MEMBERSHIP, .level = LEVEL_LOG)
FORM(REMOVE, DOES(RECONFIGURE), "remove NODE [via SOURCE]", "remove n2", "ask to remove a member",
     .capability = HOST_MEMBERSHIP, .level = LEVEL_LOG)
FORM(RECONFIGURE, DOES(RECONFIGURE), "reconfigure SET [learners OTHER] [JOINT] [via SOURCE]",
     "reconfigure {n2 n3 n4} joint", "ask for this configuration", .capability = HOST_MEMBERSHIP,
     .effect = EFFECT_MEMBERS)
FORM(TRANSFER, DOES(TRANSFER), "transfer SOURCE -> NODE", "transfer n1 -> n3", "request a leadership transfer",
     .capability = HOST_TRANSFERS)
FORM(SNAPSHOT_BEGIN, DOES(SNAPSHOT_BEGIN), "begin snapshot NODE", "begin snapshot n1",
     "capture the state machine now for the next `snapshot n1`; a node of host.h captures it only then",
     .traits = TRAIT_EACH)
FORM(SNAPSHOT, DOES(SNAPSHOT), "snapshot NODE", "snapshot n1", "take a snapshot and compact the log",
     .traits = TRAIT_EACH, .effect = EFFECT_SNAPSHOT)
FORM(CONTINUE, DOES(CONTINUE), "continue NODE", "continue n1", "run the next step of a node that has more work to do",
     .traits = TRAIT_EACH, .effect = EFFECT_EVENT)
FORM(CLOCK_SLOW, DOES(CLOCK), "clock NODE slow COUNT", "clock n1 slow 50",
     "slow the node's clock and timers by COUNT per mille", .traits = TRAIT_EACH)
FORM(CLOCK_FAST, DOES(CLOCK), "clock NODE fast COUNT", "clock n1 fast 50", "speed them up by COUNT per mille",
     .traits = TRAIT_EACH)
FORM(CLOCK_JUMP, DOES(JUMP), "clock NODE jump TIME", "clock n1 jump 200ms", "move the node's clock forward",
     .traits = TRAIT_EACH)
FORM(SUSPEND, DOES(SUSPEND), "suspend TIME", "suspend 120s",
     "suspend all machines: their timeouts expire, but the scenario's own clock stands still", .effect = EFFECT_LASTING)
FORM(WALL_FORWARD, DOES(WALL), "clock NODE wall forward TIME", "clock n1 wall forward 2s",
     "move only its wall clock forward", .traits = TRAIT_EACH)
FORM(WALL_BACK, DOES(WALL), "clock NODE wall back TIME", "clock n1 wall back 900ms", "move only its wall clock back",
     .traits = TRAIT_EACH)
FORM(END_FAULTS, DOES(END_FAULTS), "end faults", "end faults",
     "restore links and disks, resume paused nodes, cancel planned crashes", .effect = EFFECT_LASTING)
FORM(RUN, ACTION, "run TIME", "run 2s", "run the cluster for this time", .traits = TRAIT_TIMED)
FORM(SETUP, ACTION, "setup QUOTED", "setup \"n1 as the leader\"",
     "begin lines that only prepare the test; a node that does not get through them skips it",
     .traits = TRAIT_SETUP_MARK)
FORM(SETUP_END, ACTION, "end setup", "end setup", "end those lines", .traits = TRAIT_SETUP_MARK)
FORM(OUTSIDE_LINKED, ACTION, "outside NODE link SOURCE", "outside n1 link n2",
     "in the liveness phase, the node keeps only this link", .traits = TRAIT_LIVENESS)
FORM(OUTSIDE_HUNG, ACTION, "outside NODE hung", "outside n1 hung",
     "in the liveness phase, the node's disk hangs forever", .traits = TRAIT_LIVENESS)
FORM(OUTSIDE, ACTION, "outside NODE", "outside n1", "in the liveness phase, the node is isolated",
     .traits = TRAIT_LIVENESS)
FORM(FINALLY_SLOW, ACTION, "finally slow NODE", "finally slow n2",
     "in the liveness phase, the leader must stay while the disk of that node is slow",
     .traits = TRAIT_LIVENESS | TRAIT_STAGE, .level = LEVEL_ROLE)
FORM(FINALLY_REMOVE, ACTION, "finally remove leader", "finally remove leader",
     "in the liveness phase, the leader is asked to remove itself", .capability = HOST_MEMBERSHIP,
     .traits = TRAIT_LIVENESS | TRAIT_STAGE, .level = LEVEL_LOG)
FORM(FINALLY_ROUND, ACTION, "finally round ROUND", "finally round isolation",
     "the liveness phase ends with a further round, in which the leader gets a burst of requests, and is isolated, "
     "cut off briefly, restarted, asked to transfer or left calm", .traits = TRAIT_LIVENESS | TRAIT_STAGE,
     .level = LEVEL_ROLE)
FORM(FINALLY_AWAY, ACTION, "finally away NODE", "finally away n3",
     "the member misses these rounds, and must then catch up", .traits = TRAIT_LIVENESS | TRAIT_STAGE)
FORM(FINALLY_BURSTS, ACTION, "finally bursts", "finally bursts",
     "in these rounds, all nodes get commands, reads, transfers and membership changes",
     .traits = TRAIT_LIVENESS | TRAIT_STAGE)
FORM(FINALLY_WORKLOAD, ACTION, "finally workload", "finally workload",
     "the workload begins only with the liveness phase, as it does in mode manual", .traits = TRAIT_LIVENESS)
FORM(FINALLY_IDLE, ACTION, "finally idle", "finally idle",
     "in the liveness phase, the workload writes only if the leader needs an entry", .traits = TRAIT_LIVENESS)
FORM(DUE_PACKET, ACTION, "finally due SOURCE -> NODE nth NTH [in TIME]", "finally due n1 -> n2 nth 1 in 3ms",
     "in mode manual, the packet arrives this long after the liveness phase begins",
     .traits = TRAIT_LIVENESS | TRAIT_PENDING)
FORM(DUE, ACTION, "finally due EVENT NODE [in TIME]", "finally due timer n1 in 40ms",
     "the same for the node's pending timer, sync, snapshot, continue or disconnect",
     .traits = TRAIT_LIVENESS | TRAIT_PENDING)
FORM(DUE_CLIENT, ACTION, "finally due client COUNT to NODE [after SOURCE] [REDIRECTED] [in TIME]",
     "finally due client 0 to n2 in 5ms", "the same for the next request of a client of the workload",
     .traits = TRAIT_LIVENESS | TRAIT_PENDING)
FORM(CLIENT, ACTION, "finally client next COMMAND [session SESSION] [serial COUNT] [awaits WAIT] [until TIME]",
     "finally client next c0.7 until 2s",
     "the state of that client in a recorded run: its next operation, and the reply that it awaits",
     .traits = TRAIT_LIVENESS | TRAIT_PENDING)
FORM(LIVENESS, ACTION, "liveness [quorum SET] [STEADY] [restart SOURCE] [transfer NODE] [remove COUNT] [within TIME]",
     "liveness steady within 20s",
     "run the liveness phase: the live quorum must converge; with `steady` it must keep its leader, with `restart` "
     "also while that follower restarts, with `transfer` transfer leadership, and with `remove` remove up to that "
     "many voters", .traits = TRAIT_LIVENESS)

FORM(LEADER_ANY, CONDITION, "leader [ANY]", "expect leader any", "some node is leader")
FORM(LEADER_NONE, CONDITION, "no leader", "expect no leader", "no live node is leader")
FORM(LEADER, CONDITION, "leader NODE", "expect leader n1", "the node is the live leader of the highest term",
     .traits = TRAIT_ALSO_DOWN)
FORM(LEADER_OTHER, CONDITION, "leader != NODE", "expect leader != n1", "another node is that leader",
     .traits = TRAIT_ALSO_DOWN)
FORM(ROLE, CONDITION, "role NODE ROLE", "expect role n2 candidate", "the role that it reports", .level = LEVEL_ROLE)
FORM(TERM_SAME, CONDITION, "term NODE RELATION SOURCE", "expect term n1 == n2", "compare their terms",
     .level = LEVEL_ROLE)
FORM(TERM_LEAST, CONDITION, "term NODE RELATION COUNT", "expect term n1 >= 2", "compare its term with a number",
     .level = LEVEL_ROLE)
FORM(TERM, CONDITION, "term NODE COUNT", "expect term n1 3", "its current term", .level = LEVEL_ROLE)
FORM(VOTE_NONE, CONDITION, "vote NODE none", "expect vote n2 none", "it has not voted", .level = LEVEL_ROLE)
FORM(VOTE, CONDITION, "vote NODE SOURCE", "expect vote n2 n1", "its vote in its term", .level = LEVEL_ROLE)
FORM(COMMIT_SAME, CONDITION, "commit NODE RELATION SOURCE", "expect commit n1 == n2", "compare their commit indexes",
     .level = LEVEL_LOG)
FORM(COMMIT_LEAST, CONDITION, "commit NODE RELATION COUNT", "expect commit n1 >= 5",
     "compare its commit index with a number", .level = LEVEL_LOG)
FORM(COMMIT, CONDITION, "commit NODE COUNT", "expect commit n1 5", "its commit index", .level = LEVEL_LOG)
FORM(LAST_SAME, CONDITION, "last NODE RELATION SOURCE", "expect last n1 >= n2",
     "compare their last entries, first by term and then by index", .level = LEVEL_LOG)
FORM(LAST, CONDITION, "last NODE [RELATION] ENTRY", "expect last n1 2/4", "its last entry", .level = LEVEL_LOG)
FORM(LOG_SAME, CONDITION, "log NODE == SOURCE", "expect log n1 == n2", "equal logs", .level = LEVEL_LOG)
FORM(LOG_HAS, CONDITION, "log NODE has COMMANDS", "expect log n1 has \"x=1\"",
     "an entry above its snapshot holds the command", .traits = TRAIT_EACH_COMMAND, .level = LEVEL_LOG)
FORM(LOG_EMPTY, CONDITION, "log NODE empty", "expect log n1 empty", "it has no entry above its snapshot",
     .level = LEVEL_LOG)
FORM(LOG, CONDITION, "log NODE ENTRIES", "expect log n1 1/1..1/3 3/4", "the entries above its snapshot",
     .level = LEVEL_LOG)
FORM(SNAPSHOT_SAME, CONDITION, "snapshot NODE RELATION SOURCE", "expect snapshot n1 == n2",
     "compare the last indexes in their snapshots", .level = LEVEL_LOG)
FORM(SNAPSHOT_AT, CONDITION, "snapshot NODE [RELATION] COUNT", "expect snapshot n1 8", "the last index in its snapshot",
     .level = LEVEL_LOG)
FORM(WRITES_SAME, CONDITION, "writes NODE RELATION SOURCE", "expect writes n1 <= n2",
     "compare their numbers of pending writes")
FORM(WRITES, CONDITION, "writes NODE [RELATION] COUNT", "expect writes n1 2", "its number of pending writes")
FORM(APPLIED_NONE, CONDITION, "applied NODE nothing", "expect applied n1 nothing", "it has executed no named command")
FORM(APPLIED_HAS, CONDITION, "applied NODE has COMMANDS", "expect applied n1 has \"x=1\"",
     "it has executed the command, whatever else it has executed", .traits = TRAIT_AS_KV | TRAIT_EACH_COMMAND)
FORM(APPLIED, CONDITION, "applied NODE COMMANDS", "expect applied n1 \"x=1\" \"y=2\"",
     "the whole history: it has executed exactly these named commands, in this order", .traits = TRAIT_AS_KV)
FORM(COMMITTED, CONDITION, "committed COMMANDS", "expect committed \"x=1\"",
     "a node has applied or acknowledged the command or, from level 2, committed its entry",
     .traits = TRAIT_AS_KV | TRAIT_EACH_COMMAND)
FORM(ACKNOWLEDGED, CONDITION, "acknowledged COMMANDS", "expect acknowledged \"x=1\"",
     "the client got an acknowledgement", .traits = TRAIT_AS_KV | TRAIT_EACH_COMMAND)
FORM(REFUSED_CHANGE, CONDITION, "refused change", "expect refused change", "the last membership change was refused",
     .capability = HOST_MEMBERSHIP)
FORM(REFUSED_TRANSFER, CONDITION, "refused transfer", "expect refused transfer",
     "the last leadership transfer was refused", .capability = HOST_TRANSFERS)
FORM(REFUSED, CONDITION, "refused COMMANDS", "expect refused \"x=1\"", "the last proposal of the command was refused",
     .traits = TRAIT_AS_KV | TRAIT_EACH_COMMAND)
FORM(EXPIRED, CONDITION, "expired COMMANDS", "expect expired \"x=1\"", "its session had expired when it was applied",
     .capability = HOST_SESSIONS, .traits = TRAIT_EACH_COMMAND)
FORM(LOST_DISK, CONDITION, "lost disk NODE", "expect lost disk n3",
     "a leader has reported that the node lacks entries that it acknowledged", .traits = TRAIT_ALSO_DOWN,
     .level = LEVEL_NODE_H)
FORM(LOST, CONDITION, "lost COMMANDS", "expect lost \"x=1\"", "another entry was committed in its place",
     .traits = TRAIT_EACH_COMMAND, .level = LEVEL_LOG)
FORM(CONFIG_JOINT, CONDITION, "config NODE SET + OTHER", "expect config n1 {n1 n2} + {n2 n3}",
     "a joint configuration: the outgoing voters, then the new ones", .level = LEVEL_LOG)
FORM(CONFIG, CONDITION, "config NODE SET", "expect config n1 {n1 n2 n3}", "the voters of its current configuration",
     .level = LEVEL_LOG)
FORM(LEARNERS, CONDITION, "learners NODE SET", "expect learners n1 {n4}", "the learners of its current configuration",
     .level = LEVEL_LOG)
FORM(WAITING, CONDITION, "waiting SOURCE -> NODE [TYPE] [RELATION] COUNT", "expect waiting n1 -> n2 append 2",
     "the number of such packets in flight", .traits = TRAIT_ALSO_DOWN)
FORM(REPLY, CONDITION, "reply COMMAND ANSWER", "expect reply \"x=1\" \"ok\"",
     "the state machine's reply to the command")
FORM(REPLY_READ, CONDITION, "reply READ QUOTED", "expect reply r1 \"2\"",
     "the state machine's reply to the query of the read")
FORM(READ_PENDING, CONDITION, "read READ pending", "expect read r1 pending", "no answer yet", .traits = TRAIT_AS_KV)
FORM(READ_REFUSED, CONDITION, "read READ refused", "expect read r1 refused", "the node has refused the read",
     .traits = TRAIT_AS_KV)
FORM(READ_SERVED, CONDITION, "read READ served", "expect read r1 served", "the read has returned a result",
     .traits = TRAIT_AS_KV)
FORM(READ_NOTHING, CONDITION, "read READ nothing", "expect read r1 nothing", "served before any command was executed",
     .traits = TRAIT_AS_KV)
FORM(READ_VALUE, CONDITION, "read READ COMMAND", "expect read r1 \"x=1\"",
     "served, with this as the last executed command", .traits = TRAIT_AS_KV)
FORM(KV_RESULT, CONDITION, "result NODE KEY RESULT", "expect result n1 k1 ok",
     "the result of the node's last request for the key", .traits = TRAIT_KV_CONDITION | TRAIT_ALSO_DOWN)
FORM(KV_RETURNED, CONDITION, "result NODE KEY STORED", "expect result n2 k1 v1", "that request has read this value",
     .traits = TRAIT_KV_CONDITION | TRAIT_ALSO_DOWN)
FORM(KV_WATCHED, CONDITION, "watched WATCH STORED", "expect watched w1 v1",
     "the watch has reported this value, or with `absent` a delete", .traits = TRAIT_KV_CONDITION)
FORM(MATCH, CONDITION, "match NODE -> SOURCE [RELATION] COUNT", "expect match n1 -> n2 3",
     "the leader n1 knows that n2 holds its log up to this index", .level = LEVEL_REPLICATION)
FORM(NEXT, CONDITION, "next NODE -> SOURCE [RELATION] COUNT", "expect next n1 -> n2 4",
     "the index that the leader n1 sends to n2 next", .level = LEVEL_REPLICATION)
FORM(ALIVE, CONDITION, "alive NODE", "expect alive n1", "the node is up", .traits = TRAIT_ALSO_DOWN)
FORM(DOWN, CONDITION, "down NODE", "expect down n1", "the node has crashed or exited", .traits = TRAIT_ALSO_DOWN)
FORM(CONVERGED, CONDITION, "converged", "expect converged",
     "all live members have the same log, commit index and state machine", .traits = TRAIT_AS_KV)
FORM(NO_GROWTH, CONDITION, "no growth", "expect no growth within 2s",
     "without requests, no node uses ever more descriptors, threads, memory, disk space or traffic",
     .traits = TRAIT_TIMED)
FORM(VIOLATION, CONDITION, "violation CHECK", "expect violation election-safety",
     "as the last line: the run ends with a violation of this check", .traits = TRAIT_ENDING)
FORM(DEATH, CONDITION, "death", "expect death",
     "as the last line: a node kills the process with an assertion or a signal", .traits = TRAIT_ENDING)
FORM(NO_VIOLATION, CONDITION, "no violation", "expect no violation",
     "as the last line of a regression test: no check fails, and impossible actions are skipped",
     .traits = TRAIT_ENDING)

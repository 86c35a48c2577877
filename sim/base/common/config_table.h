/* config_table.h - one row for each setting. The rows generate the members of struct cluster_config
 * and the table behind --set, the scenario statement `set`, saved runs and `raftsim list config`.
 *
 *     ROW(name, member, values, default in scenarios, description)
 *
 * Every member is a uint32_t: times are in microseconds, and sizes in bytes. A campaign draws its
 * values in sim/run/plan and leaves the others 0. A saved run that predates a setting gets its
 * minimum, so the minimum of a new setting must mean the behaviour before it. Saved runs list the
 * settings in this order. */
#ifndef CONFIG_TABLE_H
#define CONFIG_TABLE_H

/* clang-format off */
#define CONFIG_TABLE(ROW) \
    ROW("nodes", nodes, NUMBER(1, CONFIG_NODES_MAX), 3, \
        "Number of voters at the start") \
    ROW("steps", steps, NUMBER(0, UINT32_MAX), 0, \
        "Node steps before the liveness phase; a scenario ignores it") \
    ROW("batch-max", batch_max, NUMBER(1, 8), 8, \
        "Maximum number of entries in one message") \
    ROW("compact-after", compact_after, NUMBER(1, 512), 512, \
        "Applied entries that trigger a snapshot, at most half the log; not in manual mode") \
    ROW("slack", slack_us, TIME(0, UINT32_MAX), 0, \
        "Events due within this time of the earliest one may be reordered") \
    ROW("latency-min", latency_us_min, TIME(0, CONFIG_TIME_MAX_US), 1 * MS, \
        "Minimum latency of a packet") \
    ROW("latency-max", latency_us_max, TIME(0, CONFIG_TIME_MAX_US), 10 * MS, \
        "Maximum latency of a packet that is not delayed") \
    ROW("delay-max", delay_us_max, TIME(0, CONFIG_TIME_MAX_US), 300 * MS, \
        "Maximum extra latency of a packet that the fault `delay` hits") \
    ROW("sync-min", sync_us_min, TIME(0, CONFIG_TIME_MAX_US), 100, \
        "Minimum time until a write is durable") \
    ROW("sync-max", sync_us_max, TIME(0, CONFIG_TIME_MAX_US), 2 * MS, \
        "Maximum time until a write is durable") \
    ROW("election-min", election_us_min, TIME(1 * MS, CONFIG_TIME_MAX_US), 150 * MS, \
        "Minimum election timeout") \
    ROW("election-max", election_us_max, TIME(1 * MS, CONFIG_TIME_MAX_US), 300 * MS, \
        "Maximum election timeout") \
    ROW("heartbeat", heartbeat_us, TIME(100, CONFIG_TIME_MAX_US), 50 * MS, \
        "Interval between a leader's heartbeats") \
    ROW("client", client_us, TIME(0, CONFIG_TIME_MAX_US), 0, \
        "Minimum interval between a client's commands; 0 disables all clients") \
    ROW("fault", fault_us, TIME(100, CONFIG_TIME_MAX_US), 50 * MS, \
        "Interval between the ticks at which a random fault may be injected") \
    ROW("down-max", down_us_max, TIME(1, CONFIG_TIME_MAX_US), 300 * MS, \
        "Maximum time until a node restarts after a random crash") \
    ROW("pause-max", pause_us_max, TIME(1, CONFIG_TIME_MAX_US), 400 * MS, \
        "Maximum length of a random pause of a node") \
    ROW("spares", spares, NUMBER(0, CONFIG_NODES_MAX - 1), 0, \
        "Nodes with empty disks, numbered after the voters, that membership changes may add") \
    ROW("window", window, NUMBER(1, 512), 32, \
        "Maximum number of entries in flight to one peer") \
    ROW("chunk", chunk, SIZE(1, CONFIG_BYTES_MAX), 1000, \
        "Maximum amount of snapshot data in one message") \
    ROW("snapshot", snapshot, SIZE(1, CONFIG_SNAPSHOT_MAX), 1000, \
        "Size of a snapshot of the state machine") \
    ROW("clients", clients, NUMBER(0, CONFIG_CLIENTS_MAX), 0, \
        "Number of clients with a session, in addition to one client without") \
    ROW("retry", retry_us, TIME(100, CONFIG_TIME_MAX_US), 300 * MS, \
        "Time after which a client retries an unanswered request") \
    ROW("operator", operator_us, TIME(0, CONFIG_TIME_MAX_US), 0, \
        "Interval between chances of a membership change or leadership transfer; 0 disables them") \
    ROW("pre-vote", pre_vote, NODES, 0, \
        "Nodes that ask for pre-votes before they start an election") \
    ROW("check-quorum", check_quorum, NODES, 0, \
        "Nodes that step down as leader when they lose contact with a quorum") \
    ROW("drift", drift, PER_MILLE(0, 100), 0, \
        "Maximum rate by which a node's clock and timers run slow") \
    ROW("lease", lease_us, TIME(0, CONFIG_TIME_MAX_US), 0, \
        "Length of the lease under which a leader serves reads locally; 0 disables lease reads") \
    ROW("hang-max", hang_us_max, TIME(0, CONFIG_TIME_MAX_US), 0, \
        "Maximum length of a random disk hang") \
    ROW("reserve", reserve, NUMBER(0, 56), 0, \
        "Number of spares, the last ones, that start only when a removed machine returns") \
    ROW("wipe-same-id", wipe_same_id, WORDS(switch_words), 0, \
        "Let crashes wipe disks, and wiped nodes keep their ids, which Raft forbids") \
    ROW("excess-corruption", excess_corruption, WORDS(switch_words), 0, \
        "Let disks lose more data than Raft tolerates") \
    ROW("node-seed", node_seed, NUMBER(0, UINT32_MAX), 0, \
        "Seed for nodes and state machines that draw their own random numbers") \
    ROW("links", links, WORDS(links_words), LINKS_DATAGRAMS, \
        "Network model; tcp neither reorders nor duplicates packets") \
    ROW("ids", ids, WORDS(ids_words), IDS_AGAIN, \
        "Reuse of node ids; with once, a removed node is never added again") \
    ROW("voters-min", voters_min, NUMBER(0, CONFIG_NODES_MAX), 0, \
        "Minimum number of voters that random membership changes leave") \
    ROW("disk", disk, DISK(disk_words), DISK_RECORDS, \
        "Disk model; files and sectors run real storage code; in manual mode, auto syncs at once and manual waits for `sync`") \
    ROW("liveness-load", liveness_load, WORDS(switch_words), 0, \
        "Keep writing in the liveness phase until every member advances") \
    ROW("observe", observe, WORDS(observe_words), OBSERVE_ALL, \
        "What the checks see of a node: all, or only its calls, role or log (levels 0, 1 and 2)") \
    ROW("command-size", command_size, SIZE(0, CONFIG_BYTES_MAX), 0, \
        "Size of each command for a node of host.h, raised to 24 if smaller; 0 varies it") \
    ROW("wall-jump", wall_jump_us, TIME(0, CONFIG_TIME_MAX_US), 0, \
        "Maximum size of a random jump of a wall clock, forward or back; 0 disables them") \
    ROW("strict-names", strict_names, WORDS(switch_words), 0, \
        "Make the name of a file durable only by a sync of its directory") \
    ROW("garbage", garbage, WORDS(switch_words), 0, \
        "Let a power loss leave garbage in the unsynced bytes of files") \
    ROW("file-errors", file_errors, WORDS(switch_words), 0, \
        "Report failed file calls and a full disk to a node of host.h instead of ending it") \
    ROW("file-corruption", file_corruption, WORDS(switch_words), 0, \
        "Let the fault `corrupt` hit single sectors in the files of a node of host.h") \
    ROW("compact-late", compact_late, NODES, 0, \
        "Nodes whose compact-after is at least 128, so that others compact ahead of them") \
    ROW("install-time", install_us, TIME(0, CONFIG_TIME_MAX_US), 0, \
        "Time for which a node of host.h is blocked when it restores a snapshot that it has received") \
    ROW("schedules", schedules, WORDS(schedules_words), SCHEDULES_ON, \
        "Shuffle and delay the tasks of a node at random; with off, they run first in, first out") \
    ROW("warm-up", warm_up, NUMBER(0, 20000), 0, \
        "Entries that the cluster applies before or after the fault phase; a scenario ignores it") \
    ROW("byte-time", byte_us, TIME(0, CONFIG_TIME_MAX_US), 0, \
        "Time for which each byte of snapshot(), or of a long pread(), blocks a node of host.h") \
    ROW("large-sectors", large_sectors, WORDS(switch_words), 0, \
        "Give the files of a node of host.h, and of a store, sectors of 4,096 bytes instead of 512") \
    ROW("stall-limit", stall_limit, NUMBER(0, 6000), 0, \
        "Election timeouts without progress that are a stall under a stable leader; 0 means 60. Elections get six times as many") \
    ROW("creation-crash", creation_crash, NODES, 0, \
        "Nodes of host.h whose first start takes steps like a restart, so that a crash can interrupt it. With any, a key-value store gets faults before its first write") \
    ROW("range-syncs", range_syncs, WORDS(switch_words), 0, \
        "Make only the given pages durable in a sync of a memory mapping, instead of the whole file") \
    ROW("directory-order", directory_order, NUMBER(0, 999), 0, \
        "Seed of the order in which code with threads or goroutines lists a directory; 0 sorts the names") \
    ROW("split-writes", split_writes, WORDS(switch_words), 0, \
        "Deliver each write to a connection of a node with goroutines in two parts") \
    ROW("final-requests", final_requests, WORDS(switch_words), 0, \
        "End the liveness phase only after a new write, and then a new read, have succeeded") \
    ROW("tcp-model", tcp_model, WORDS(tcp_words), TCP_SIMPLE, \
        "What a crash does to a server's connections: simple resets them; linux closes them, or silences them if it loses writes; silent always silences them") \
    ROW("rare-stalls", rare_stalls, NUMBER(0, 1000), 0, \
        "Delay a goroutine at one in so many places that the run reaches for the first time, and at fewer of the others; 0 disables that") \
    ROW("socket-buffer", socket_buffer, NUMBER(0, 4 << 20), 0, \
        "Bytes that an executable can send to another node before that reads any; the buffer grows as it does; 0 means 4 MiB") \
    ROW("tcp-timers", tcp_timers, WORDS(timers_words), 0, \
        "With linux, an executable's TCP has the backoff, keep-alive, handshake and TIME_WAIT of Linux; with short, it soon repairs a connection") \
    ROW("pause-model", pause_model, WORDS(pause_words), 0, \
        "What a pause of an executable stops: its machine, or only its process, so that its kernel still answers") \
    ROW("stall-calls", stall_calls, WORDS(calls_words), 0, \
        "The calls at which a thread of an executable can be stalled: its writes, or all that touch a file or a socket") \
    ROW("dial-model", dial_model, WORDS(model_words), 0, \
        "With linux, a connection of an executable takes none of the program's random numbers, and a refused dial within a node fails at once") \
    ROW("kernel-model", kernel_model, WORDS(model_words), 0, \
        "With linux, a power loss empties an executable's /run and /dev/shm, and a stripped Go program can be stalled at its locks") \
    ROW("space-model", space_model, WORDS(model_words), 0, \
        "With linux, a full disk counts blocks instead of the sizes of files, and an executable sees its holes and its free space") \
    ROW("fast-links", fast_links, NODES, 0, \
        "Nodes whose links have a sixteenth of the latency, so that only the other links are slow")
/* clang-format on */

#endif

package org.apache.kafka.raft;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.internals.BatchMemoryPool;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.common.serialization.RecordSerde;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The two members of KafkaRaftClient that only its package can use. */
public final class Internals {
    /** The library's constant for the time for which a leader holds a fetch. */
    public static final int FETCH_WAIT_MS = 500;

    /** The library's own loggers format a message even if its level is off. */
    private static final LogContext LOGGERS = new LogContext() {
        @Override
        public Logger logger(Class<?> owner) {
            return LoggerFactory.getLogger(owner);
        }
    };

    private Internals() {}

    /** Unlike the public constructor, this one takes the queue and the random source. */
    public static <T, L extends RaftMessageQueue & Time & ExpirationService>
            KafkaRaftClient<T> newClient(ReplicaKey key, Endpoints listeners,
            String cluster, List<InetSocketAddress> bootstrapServers, NetworkChannel channel,
            RaftLog log, RecordSerde<T> serde, L loop, Random random, QuorumConfig config) {
        // Nodes must not share buffers. A leader reads a batch after it has released its buffer,
        // and what it finds there decides when the listener gets the batch (KAFKA-20913).
        MemoryPool buffers = new BatchMemoryPool(5, KafkaRaftClient.MAX_BATCH_SIZE_BYTES);
        return new KafkaRaftClient<>(OptionalInt.of(key.id()), key.directoryId().orElseThrow(),
                serde, channel, loop, log, buffers, loop, loop, FETCH_WAIT_MS,
                true, cluster, bootstrapServers, listeners,
                Feature.KRAFT_VERSION.supportedVersionRange(), LOGGERS, random, config);
    }

    /** Returns the role, the epoch and the vote. */
    public static QuorumState quorum(KafkaRaftClient<?> client) {
        return client.quorum();
    }
}

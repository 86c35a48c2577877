package adapter;

import io.microraft.RaftEndpoint;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import io.microraft.transport.Transport;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;
import raftsim.Codec;
import raftsim.Host;
import raftsim.Promise;

/** Sends messages with their promises. termAt returns the term of an entry, or 0 if it is gone. */
record Network(Host host, boolean isTracing, LongUnaryOperator termAt, BooleanSupplier isConnected,
        Set<Integer> unreachable) implements Transport {
    private static final Map<String, String> TYPES = Map.of(
            "PreVoteRequest", "pre-vote", "PreVoteResponse", "pre-vote-reply",
            "VoteRequest", "vote", "VoteResponse", "vote-reply",
            "AppendEntriesRequest", "append", "TriggerLeaderElectionRequest", "timeout-now",
            "AppendEntriesSuccessResponse", "append-reply ok",
            "AppendEntriesFailureResponse", "append-reply refused",
            "InstallSnapshotRequest", "snapshot", "InstallSnapshotResponse", "snapshot-reply");

    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
        int to = Endpoint.id(target);
        Promise promise = null;
        if (message instanceof VoteRequest) {
            promise = Promise.vote(message.getTerm(), Endpoint.id(message.getSender()));
        } else if (message instanceof VoteResponse vote && vote.isGranted()) {
            promise = Promise.vote(vote.getTerm(), to);
        } else if (message instanceof AppendEntriesSuccessResponse ack) {
            long term = termAt.applyAsLong(ack.getLastLogIndex());
            promise = term == 0 ? null : Promise.append(ack.getTerm(), ack.getLastLogIndex(), term);
        }
        if (isConnected.getAsBoolean()) {
            host.send(to, Codec.encode(message), isTracing ? describe(message) : null, promise);
        }
    }

    /** Leaves out operations, whose text has an address. */
    private static String describe(RaftMessage message) {
        String[] parts = message.toString().split("\\{", 2);
        return TYPES.get(parts[0]) + parts[1].replaceAll(
                "groupId=0, sender=\\w+|, operation=\\[B@\\w+|, flowControl\\w+=\\d+|,|}$", "");
    }

    /** The leader asks this of the followers that could send its snapshot. */
    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
        return isConnected.getAsBoolean() && !unreachable.contains(Endpoint.id(endpoint));
    }
}

package adapter;

import java.util.Locale;
import org.apache.kafka.common.message.BeginQuorumEpochRequestData;
import org.apache.kafka.common.message.BeginQuorumEpochResponseData;
import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.message.EndQuorumEpochResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchSnapshotRequestData;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.message.UpdateRaftVoterRequestData;
import org.apache.kafka.common.message.UpdateRaftVoterResponseData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchResponse;

/**
 * Describes a request, or its response if that is not null. Kafka's end offset of an entry is
 * raftsim's index, so positions are written as entries: epoch/index.
 */
record Label(ApiMessage request, ApiMessage response) {
    @Override
    public String toString() {
        boolean isPreVote = request instanceof VoteRequestData vote
                && vote.topics().get(0).partitions().get(0).preVote();
        String type = isPreVote ? "pre-vote" : word(ApiKeys.forId(request.apiKey()));
        return response == null ? type + requestFields() : type + "-reply" + responseFields();
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private String requestFields() {
        if (request instanceof VoteRequestData data) {
            var vote = data.topics().get(0).partitions().get(0);
            return entry("last", vote.lastOffsetEpoch(), vote.lastOffset())
                    + " epoch " + vote.replicaEpoch();
        } else if (request instanceof FetchRequestData data) {
            var fetch = data.topics().get(0).partitions().get(0);
            return entry("after", fetch.lastFetchedEpoch(), fetch.fetchOffset())
                    + commit(fetch.highWatermark()) + " epoch " + fetch.currentLeaderEpoch();
        } else if (request instanceof FetchSnapshotRequestData data) {
            var fetch = data.topics().get(0).partitions().get(0);
            return entry("snapshot", fetch.snapshotId().epoch(), fetch.snapshotId().endOffset())
                    + " from byte " + fetch.position() + " epoch " + fetch.currentLeaderEpoch();
        } else if (request instanceof BeginQuorumEpochRequestData data) {
            return " epoch " + data.topics().get(0).partitions().get(0).leaderEpoch();
        } else if (request instanceof EndQuorumEpochRequestData data) {
            var end = data.topics().get(0).partitions().get(0);
            return " successors " + end.preferredCandidates().stream()
                    .map(voter -> "n" + voter.candidateId()).toList()
                    + " epoch " + end.leaderEpoch();
        } else if (request instanceof UpdateRaftVoterRequestData data) {
            return " epoch " + data.currentLeaderEpoch();
        }
        return "";
    }

    /** A response without topics has only an error. */
    private String responseFields() {
        if (response instanceof VoteResponseData data && !data.topics().isEmpty()) {
            var vote = data.topics().get(0).partitions().get(0);
            return (vote.voteGranted() ? " granted" : " refused")
                    + state(vote.errorCode(), vote.leaderId(), vote.leaderEpoch());
        } else if (response instanceof FetchResponseData data && !data.responses().isEmpty()) {
            var fetch = data.responses().get(0).partitions().get(0);
            var leader = fetch.currentLeader();
            return fetched(fetch) + commit(fetch.highWatermark())
                    + state(fetch.errorCode(), leader.leaderId(), leader.leaderEpoch());
        } else if (response instanceof FetchSnapshotResponseData data && !data.topics().isEmpty()) {
            var chunk = data.topics().get(0).partitions().get(0);
            var leader = chunk.currentLeader();
            long end = chunk.position() + chunk.unalignedRecords().sizeInBytes();
            return " bytes " + chunk.position() + ".." + end + " of " + chunk.size()
                    + state(chunk.errorCode(), leader.leaderId(), leader.leaderEpoch());
        } else if (response instanceof BeginQuorumEpochResponseData data
                && !data.topics().isEmpty()) {
            var begin = data.topics().get(0).partitions().get(0);
            return state(begin.errorCode(), begin.leaderId(), begin.leaderEpoch());
        } else if (response instanceof EndQuorumEpochResponseData data
                && !data.topics().isEmpty()) {
            var end = data.topics().get(0).partitions().get(0);
            return state(end.errorCode(), end.leaderId(), end.leaderEpoch());
        } else if (response instanceof UpdateRaftVoterResponseData data) {
            var leader = data.currentLeader();
            return state(data.errorCode(), leader.leaderId(), leader.leaderEpoch());
        }
        return request.apiKey() == ApiKeys.API_VERSIONS.id ? "" : " " + response;
    }

    private static String fetched(FetchResponseData.PartitionData fetch) {
        if (fetch.divergingEpoch().epoch() >= 0) {
            return entry("diverges after", fetch.divergingEpoch().epoch(),
                    fetch.divergingEpoch().endOffset());
        }
        if (fetch.snapshotId().epoch() >= 0) {
            return entry("snapshot", fetch.snapshotId().epoch(), fetch.snapshotId().endOffset());
        }
        String first = null;
        String last = null;
        for (RecordBatch batch : FetchResponse.recordsOrFail(fetch).batches()) {
            int epoch = batch.partitionLeaderEpoch();
            first = first == null ? entry("entries", epoch, batch.baseOffset() + 1) : first;
            last = ".." + epoch + "/" + batch.nextOffset();
        }
        return first == null ? "" : first + last;
    }

    private static String entry(String name, int epoch, long index) {
        return " " + name + " " + epoch + "/" + index;
    }

    private static String commit(long highWatermark) {
        return highWatermark < 0 ? "" : " commit " + highWatermark;
    }

    private static String state(short error, int leader, int epoch) {
        return (error == 0 ? "" : " " + word(Errors.forCode(error)))
                + (leader < 0 ? "" : " leader n" + leader) + " epoch " + epoch;
    }
}

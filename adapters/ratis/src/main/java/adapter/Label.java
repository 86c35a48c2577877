package adapter;

import java.util.Locale;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;

/**
 * Describes a request, or its reply if that is not null. The library's first index is 0, so each
 * index is written as raftsim's, which is one higher.
 */
record Label(Object request, Object reply) {
    @Override
    public String toString() {
        return reply == null ? type() + requestFields() : type() + "-reply" + replyFields();
    }

    private String type() {
        if (request instanceof RequestVoteRequestProto vote) {
            return vote.getPreVote() ? "pre-vote" : "vote";
        }
        return request instanceof AppendEntriesRequestProto ? "append"
                : request instanceof InstallSnapshotRequestProto ? "snapshot"
                : request instanceof StartLeaderElectionRequestProto ? "timeout-now" : "read-index";
    }

    private String requestFields() {
        if (request instanceof RequestVoteRequestProto vote) {
            return " term " + vote.getCandidateTerm() + " last "
                    + entry(vote.getCandidateLastEntry());
        } else if (request instanceof AppendEntriesRequestProto append) {
            return " term " + append.getLeaderTerm() + " prev " + entry(append.getPreviousLog())
                    + " entries " + append.getEntriesCount()
                    + " commit " + (append.getLeaderCommit() + 1);
        } else if (request instanceof InstallSnapshotRequestProto install) {
            var chunk = install.getSnapshotChunk();
            return " term " + install.getLeaderTerm() + " last " + entry(chunk.getTermIndex())
                    + " chunk " + chunk.getRequestIndex() + (chunk.getDone() ? " done" : "");
        } else if (request instanceof StartLeaderElectionRequestProto start) {
            return " last " + entry(start.getLeaderLastEntry());
        }
        return "";
    }

    private String replyFields() {
        if (reply instanceof RequestVoteReplyProto vote) {
            return " term " + vote.getTerm() + (vote.getServerReply().getSuccess() ? " granted"
                    : vote.getShouldShutdown() ? " refused, shut down" : " refused");
        } else if (reply instanceof AppendEntriesReplyProto append) {
            return " term " + append.getTerm() + word(append.getResult())
                    + " next " + (append.getNextIndex() + 1);
        } else if (reply instanceof InstallSnapshotReplyProto install) {
            return " term " + install.getTerm() + word(install.getResult());
        } else if (reply instanceof ReadIndexReplyProto read) {
            return read.getServerReply().getSuccess() ? " index " + (read.getReadIndex() + 1)
                    : " refused";
        }
        return reply instanceof Throwable error ? " " + error.getClass().getSimpleName() : "";
    }

    private static String entry(TermIndexProto entry) {
        return entry.getTerm() + "/" + (entry.getTerm() == 0 ? 0 : entry.getIndex() + 1);
    }

    private static String word(Enum<?> result) {
        return " " + result.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

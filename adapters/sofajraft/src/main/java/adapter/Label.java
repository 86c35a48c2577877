package adapter;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;

/** Describes a request, or its reply if that is not null. */
record Label(Object request, Object reply) {
    @Override
    public String toString() {
        return reply == null ? type() + requestFields() : type() + "-reply" + replyFields();
    }

    private String type() {
        if (request instanceof RequestVoteRequest vote) {
            return vote.getPreVote() ? "pre-vote" : "vote";
        }
        return request instanceof AppendEntriesRequest ? "append"
                : request instanceof InstallSnapshotRequest ? "snapshot"
                : request instanceof GetFileRequest ? "get-file"
                : request instanceof TimeoutNowRequest ? "timeout-now" : "read-index";
    }

    private String requestFields() {
        if (request instanceof RequestVoteRequest vote) {
            return " term " + vote.getTerm()
                    + " last " + vote.getLastLogTerm() + "/" + vote.getLastLogIndex();
        } else if (request instanceof AppendEntriesRequest append) {
            return " term " + append.getTerm()
                    + " prev " + append.getPrevLogTerm() + "/" + append.getPrevLogIndex()
                    + " entries " + append.getEntriesCount()
                    + " commit " + append.getCommittedIndex();
        } else if (request instanceof InstallSnapshotRequest install) {
            return " term " + install.getTerm() + " last " + install.getMeta().getLastIncludedTerm()
                    + "/" + install.getMeta().getLastIncludedIndex();
        } else if (request instanceof GetFileRequest get) {
            return " " + get.getFilename() + " offset " + get.getOffset();
        }
        return request instanceof TimeoutNowRequest now ? " term " + now.getTerm() : "";
    }

    private String replyFields() {
        if (reply instanceof RequestVoteResponse vote) {
            return " term " + vote.getTerm() + (vote.getGranted() ? " granted" : " refused");
        } else if (reply instanceof AppendEntriesResponse append) {
            return " term " + append.getTerm() + (append.getSuccess() ? " ok" : " refused")
                    + (append.hasLastLogIndex() ? " last " + append.getLastLogIndex() : "");
        } else if (reply instanceof InstallSnapshotResponse install) {
            return " term " + install.getTerm() + (install.getSuccess() ? " ok" : " refused");
        } else if (reply instanceof ReadIndexResponse read) {
            return read.getSuccess() ? " index " + read.getIndex() : " refused";
        }
        return reply instanceof ErrorResponse error
                ? " " + RaftError.forNumber(error.getErrorCode()) : "";
    }
}

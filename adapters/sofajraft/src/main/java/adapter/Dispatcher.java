package adapter;

import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequestHeader;
import com.alipay.sofa.jraft.rpc.impl.core.AppendEntriesRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.GetFileRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.InstallSnapshotRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.ReadIndexRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.TimeoutNowRequestProcessor;
import com.google.protobuf.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import raftsim.Host;

/** Passes requests to the library's processors, in the threads that its Bolt server would use. */
final class Dispatcher {
    /** The library uses a connection only to clean up when it is closed, which never happens. */
    private record Call(Host host, int from, Packet request) implements RpcContext, Connection {
        @Override
        public void sendResponse(Object reply) {
            host.send(from, new Packet(true, request.call(), (Message) reply).encode(),
                    new Label(request.message(), reply));
        }

        @Override
        public Connection getConnection() {
            return this;
        }

        @Override
        public String getRemoteAddress() {
            return Peers.of(from).toString();
        }

        @Override
        public Object getAttribute(String key) {
            return null;
        }

        @Override
        public void setAttribute(String key, Object value) {}

        @Override
        public Object setAttributeIfAbsent(String key, Object value) {
            return null;
        }

        @Override
        public void close() {}
    }

    private final Host host;
    private final Map<String, RpcProcessor<?>> processors = new HashMap<>();

    Dispatcher(Host host) {
        this.host = host;
        Executor direct = Runnable::run; // Each event has its own thread.
        for (RpcProcessor<?> processor : List.of(new AppendEntriesRequestProcessor(direct),
                new RequestVoteRequestProcessor(direct), new TimeoutNowRequestProcessor(direct),
                new InstallSnapshotRequestProcessor(direct), new GetFileRequestProcessor(direct),
                new ReadIndexRequestProcessor(direct))) {
            processors.put(processor.interest(), processor);
        }
    }

    @SuppressWarnings("unchecked")
    void receive(int from, Packet request) {
        Message message = request.message();
        var processor = (RpcProcessor<Message>) processors.get(message.getClass().getName());
        Executor executor = processor.executor();
        if (message instanceof AppendEntriesRequest append) {
            executor = processor.executorSelector().select(processor.interest(),
                    AppendEntriesRequestHeader.newBuilder().setGroupId(append.getGroupId())
                            .setServerId(append.getServerId()).setPeerId(append.getPeerId())
                            .build());
        }
        executor.execute(() -> processor.handleRequest(new Call(host, from, request), message));
    }
}

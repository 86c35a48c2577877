package adapter;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RaftRpcFactory;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.SPI;
import com.google.protobuf.Message;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import raftsim.Host;

/** Sends the library's requests, and ends each with its reply or a timeout. */
final class Transport implements RpcClient {
    /** The library finds this class as a service, in place of its Bolt transport. */
    @SPI(priority = 1)
    public static final class Factory implements RaftRpcFactory {
        @Override
        public RpcClient createRpcClient(ConfigHelper<RpcClient> helper) {
            return instance;
        }

        @Override
        public RpcServer createRpcServer(Endpoint endpoint, ConfigHelper<RpcServer> helper) {
            throw new UnsupportedOperationException("the adapter creates its server itself");
        }

        @Override
        public void registerProtobufSerializer(String className, Object... arguments) {}
    }

    private static Transport instance; // Each node has its own static fields.

    private final Host host;
    private final Map<Long, CompletableFuture<Message>> calls = new HashMap<>();
    private long lastCall;

    Transport(Host host) {
        this.host = host;
        lastCall = host.random().nextLong(); // A reply may outlive a restart.
        instance = this;
    }

    @Override
    public void invokeAsync(Endpoint peer, Object request, InvokeContext context,
            InvokeCallback callback, long timeoutMs) {
        long call = ++lastCall;
        CompletableFuture<Message> result = new CompletableFuture<>();
        calls.put(call, result);
        result.orTimeout(timeoutMs, TimeUnit.MILLISECONDS).whenComplete((reply, timeout) -> {
            calls.remove(call);
            callback.executor().execute(() -> callback.complete(
                    reply, timeout == null ? null : new InvokeTimeoutException("no reply")));
        });
        host.send(peer.getPort(), new Packet(false, call, (Message) request).encode(),
                new Label(request, null));
    }

    void receive(Packet reply) {
        if (calls.containsKey(reply.call())) {
            calls.get(reply.call()).complete(reply.message());
        }
    }

    /** Every peer counts as connected, so the library never pings one. */
    @Override
    public boolean checkConnection(Endpoint peer) {
        return true;
    }

    @Override
    public boolean checkConnection(Endpoint peer, boolean connects) {
        return true;
    }

    @Override
    public Object invokeSync(Endpoint peer, Object ping, InvokeContext context, long timeoutMs) {
        throw new UnsupportedOperationException("a ping");
    }

    @Override
    public void closeConnection(Endpoint peer) {}

    @Override
    public void registerConnectEventListener(ReplicatorGroup replicators) {}

    @Override
    public boolean init(RpcOptions options) {
        return true;
    }

    @Override
    public void shutdown() {}
}

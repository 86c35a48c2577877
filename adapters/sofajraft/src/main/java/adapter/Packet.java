package adapter;

import com.alipay.sofa.jraft.rpc.ProtobufMsgFactory;
import com.google.protobuf.Message;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A request or a reply, with the number of its call. Its bytes also name the message's type. */
record Packet(boolean isReply, long call, Message message) {
    byte[] encode() {
        byte[] type = message.getDescriptorForType().getFullName().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(2 + Long.BYTES + type.length + message.getSerializedSize())
                .put((byte) (isReply ? 1 : 0)).putLong(call).put((byte) type.length).put(type)
                .put(message.toByteArray()).array();
    }

    static Packet decode(byte[] packet) {
        ByteBuffer bytes = ByteBuffer.wrap(packet);
        boolean isReply = bytes.get() == 1;
        long call = bytes.getLong();
        byte[] type = new byte[bytes.get()];
        byte[] body = new byte[bytes.get(type).remaining()];
        bytes.get(body);
        return new Packet(isReply, call, ProtobufMsgFactory.newMessageByProtoClassName(
                new String(type, StandardCharsets.UTF_8), body));
    }
}

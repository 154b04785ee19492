package io.evenkeel.internal.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The first bytes of a connection: both sides prove that they know the secret, without revealing it, before anything
 * else is read. Each step has a fixed length but for the name, which has at most {@value #MOST_NAME} bytes.
 *
 * <pre>
 * client: magic, version, nonce, name
 * server: nonce, name, proof
 * client: proof
 * </pre>
 *
 * Both proofs cover both names and nonces, and a client proves nothing to another server than the one that it expects.
 * So a process that takes the port of a dead process cannot relay a handshake to a live one. Confined to the
 * connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failure closes the channel, and is reported there
final class Handshake extends ByteToMessageDecoder {

    private static final byte[] MAGIC = "EVENKEEL".getBytes(StandardCharsets.US_ASCII);

    private static final int MOST_NAME = 100;
    private static final int SECONDS = 10;
    private static final byte[] SERVER = {'s'};
    private static final byte[] CLIENT = {'c'};

    private final Peer self;
    private final Secret secret;
    private final int version;
    /** The server that a client wants; null in a server. */
    private final @Nullable Peer expected;

    private final BiConsumer<ChannelHandlerContext, Peer> success;
    private final byte[] ownNonce = Secret.nonce();
    private @Nullable Peer other;
    private byte[] otherNonce = {};
    private boolean isRefused;

    /**
     * @param success takes the connection over: handlers that it adds get the bytes after the handshake
     */
    Handshake(
            Peer self,
            Secret secret,
            int version,
            @Nullable Peer expected,
            BiConsumer<ChannelHandlerContext, Peer> success) {
        this.self = self;
        this.secret = secret;
        this.version = version;
        this.expected = expected;
        this.success = success;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        var unused = context.executor()
                .schedule(
                        () -> {
                            if (!context.isRemoved()) {
                                refuse(context, "it did not prove in time that it belongs to the application");
                            }
                        },
                        SECONDS,
                        TimeUnit.SECONDS);
        if (expected != null) {
            ByteBuf hello =
                    Unpooled.buffer().writeBytes(MAGIC).writeInt(version).writeBytes(ownNonce);
            context.writeAndFlush(writeName(hello));
        }
    }

    private ByteBuf writeName(ByteBuf out) {
        byte[] name = self.toString().getBytes(StandardCharsets.US_ASCII);
        return out.writeByte(name.length).writeBytes(name);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws IOException {
        if (isRefused) {
            in.skipBytes(in.readableBytes());
        } else if (expected != null) {
            greeted(context, in);
        } else if (other == null) {
            hello(context, in);
        } else if (in.readableBytes() >= Secret.BYTES) {
            byte[] proof = bytes(in, Secret.BYTES);
            if (!secret.proves(proof, CLIENT, ownNonce, otherNonce, other(), name(self))) {
                throw new IOException("it does not know the application's secret");
            }
            success.accept(context, other);
            context.pipeline().remove(this);
        }
    }

    /** Reads the client's first message. */
    private void hello(ChannelHandlerContext context, ByteBuf in) throws IOException {
        int known = Math.min(MAGIC.length, in.readableBytes());
        for (int i = 0; i < known; i++) {
            if (in.getByte(in.readerIndex() + i) != MAGIC[i]) {
                throw new IOException("it uses another protocol");
            }
        }
        int fixed = MAGIC.length + Integer.BYTES + Secret.BYTES;
        if (!hasName(in, fixed)) {
            return;
        }
        in.skipBytes(MAGIC.length);
        int otherVersion = in.readInt();
        if (otherVersion != version) {
            throw new IOException("it uses protocol version " + otherVersion + " instead of " + version);
        }
        otherNonce = bytes(in, Secret.BYTES);
        other = readName(in);
        ByteBuf answer = writeName(Unpooled.buffer().writeBytes(ownNonce))
                .writeBytes(secret.proof(SERVER, otherNonce, ownNonce, name(self), other()));
        context.writeAndFlush(answer);
    }

    /** Reads the server's reply. */
    private void greeted(ChannelHandlerContext context, ByteBuf in) throws IOException {
        if (!hasName(in, Secret.BYTES)
                || in.readableBytes() < Secret.BYTES + 1 + in.getByte(in.readerIndex() + Secret.BYTES) + Secret.BYTES) {
            return;
        }
        byte[] nonce = bytes(in, Secret.BYTES);
        Peer server = readName(in);
        if (!secret.proves(bytes(in, Secret.BYTES), SERVER, ownNonce, nonce, name(server), name(self))) {
            throw new IOException("it does not know the application's secret");
        }
        if (!server.equals(expected)) {
            throw new IOException("it is " + server + " instead of " + expected);
        }
        context.writeAndFlush(Unpooled.wrappedBuffer(secret.proof(CLIENT, nonce, ownNonce, name(self), name(server))));
        success.accept(context, server);
        context.pipeline().remove(this);
    }

    private byte[] other() {
        return name(Objects.requireNonNull(other));
    }

    private static byte[] name(Peer peer) {
        return peer.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns whether a complete name has arrived at this offset. */
    private static boolean hasName(ByteBuf in, int from) throws IOException {
        if (in.readableBytes() <= from) {
            return false;
        }
        int length = in.getByte(in.readerIndex() + from);
        if (length < 1 || length > MOST_NAME) {
            throw new IOException("it has no name");
        }
        return in.readableBytes() >= from + 1 + length;
    }

    private static Peer readName(ByteBuf in) throws IOException {
        try {
            return Peer.parse(new String(bytes(in, in.readByte()), StandardCharsets.US_ASCII));
        } catch (IllegalArgumentException e) {
            throw new IOException("it has no name", e);
        }
    }

    private static byte[] bytes(ByteBuf in, int length) {
        byte[] bytes = new byte[length];
        in.readBytes(bytes);
        return bytes;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable problem) {
        Throwable cause = problem.getCause() == null ? problem : problem.getCause();
        refuse(context, String.valueOf(cause.getMessage()));
    }

    private void refuse(ChannelHandlerContext context, String reason) {
        if (isRefused) {
            return; // closing decodes the remaining bytes again
        }
        isRefused = true;
        LoggerFactory.getLogger(Handshake.class)
                .warn("rejected a connection from {}: {}", context.channel().remoteAddress(), reason);
        context.close();
    }
}

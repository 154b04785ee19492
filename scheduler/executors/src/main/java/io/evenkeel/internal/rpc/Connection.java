package io.evenkeel.internal.rpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.io.IOException;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A connection to an authenticated process. A message is a kind, a number, the name of an endpoint, and its bytes; it
 * is sent in frames of at most {@link #FRAME_BYTES}, each prefixed with its length and a last-frame flag.
 *
 * <p>Thread-safe for senders; the event loop handles incoming messages.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failure closes the channel, and is reported there
final class Connection extends SimpleChannelInboundHandler<ByteBuf> {

    static final int FRAME_BYTES = 1 << 20;

    /** The unsent bytes above which a sender that may block waits. */
    private static final long MOST_UNSENT = 64 << 20;

    /** Up to this size, copying is faster than composing buffers. */
    private static final int SMALL = 4096;

    private static final byte SENT = 0;
    private static final byte ASKED = 1;
    private static final byte ANSWERED = 2;
    private static final byte FAILED = 3;

    /** Kind, number and length of the name. */
    private static final int HEAD_BYTES = 1 + Long.BYTES + 1;

    private final Peer peer;
    private final Channel channel;
    private final RpcEnvironment environment;
    private final Map<Long, CompletableFuture<@Nullable Object>> asked = new ConcurrentHashMap<>();
    private final AtomicLong nextNumber = new AtomicLong();

    /** The frames of a message whose last one has not come. A growing buffer would take up to twice their size. */
    private final List<byte[]> begun = new ArrayList<>();

    private int begunBytes;

    @GuardedBy("this")
    private long unsent;

    Connection(Peer peer, Channel channel, RpcEnvironment environment) {
        this.peer = peer;
        this.channel = channel;
        this.environment = environment;
    }

    Peer peer() {
        return peer;
    }

    boolean isOpen() {
        return channel.isActive();
    }

    void close() {
        channel.close();
    }

    void send(String endpoint, Object message) {
        write(SENT, 0, endpoint, environment.bytes().write(message));
    }

    /** Sends once the peer has read enough of the earlier messages. */
    void sendInTurn(String endpoint, Object message) throws InterruptedException {
        byte[] bytes = environment.bytes().write(message);
        synchronized (this) {
            while (unsent > MOST_UNSENT && isOpen()) {
                wait(1000);
            }
        }
        write(SENT, 0, endpoint, bytes);
    }

    CompletableFuture<@Nullable Object> ask(String endpoint, Object question) {
        CompletableFuture<@Nullable Object> answer = new CompletableFuture<>();
        long number = nextNumber.getAndIncrement();
        asked.put(number, answer);
        write(ASKED, number, endpoint, environment.bytes().write(question));
        if (!isOpen()) {
            failAsked();
        }
        return answer.whenComplete((given, problem) -> asked.remove(number));
    }

    private void write(byte kind, long number, String endpoint, byte[] body) {
        byte[] name = endpoint.getBytes(StandardCharsets.US_ASCII);
        ByteBuf head = Unpooled.buffer(HEAD_BYTES + name.length)
                .writeByte(kind)
                .writeLong(number)
                .writeByte(name.length)
                .writeBytes(name);
        count(body.length);
        channel.writeAndFlush(body.length <= SMALL ? frame(head, body) : frames(head, body))
                .addListener(written -> count(-body.length));
    }

    /** Returns a small message copied into one frame. */
    private static ByteBuf frame(ByteBuf head, byte[] body) {
        int length = 1 + head.readableBytes() + body.length;
        return Unpooled.buffer(Integer.BYTES + length)
                .writeInt(length)
                .writeByte(1)
                .writeBytes(head)
                .writeBytes(body);
    }

    private static ByteBuf frames(ByteBuf first, byte[] body) {
        ByteBuf head = first;
        // One buffer for all frames: another thread's writes can't come between them.
        List<ByteBuf> parts = new ArrayList<>();
        int at = 0;
        do {
            int length = Math.min(FRAME_BYTES - head.readableBytes(), body.length - at);
            boolean isLast = at + length == body.length;
            parts.add(Unpooled.buffer(Integer.BYTES + 1)
                    .writeInt(1 + head.readableBytes() + length)
                    .writeByte(isLast ? 1 : 0));
            parts.add(head);
            parts.add(Unpooled.wrappedBuffer(body, at, length));
            head = Unpooled.EMPTY_BUFFER;
            at += length;
        } while (at < body.length);
        return Unpooled.wrappedBuffer(parts.size(), parts.toArray(ByteBuf[]::new));
    }

    private synchronized void count(long bytes) {
        unsent += bytes;
        notifyAll();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) throws IOException {
        boolean isLast = frame.readByte() == 1;
        if (begunBytes + (long) frame.readableBytes() > Integer.MAX_VALUE - Long.BYTES) {
            throw new IOException("a message of more than 2 GB");
        }
        begunBytes += frame.readableBytes();
        begun.add(ByteBufUtil.getBytes(frame));
        if (isLast) {
            take(joinFrames());
        }
    }

    private byte[] joinFrames() {
        try {
            if (begun.size() == 1) {
                return begun.get(0);
            }
            ByteBuffer message = ByteBuffer.allocate(begunBytes);
            begun.forEach(message::put);
            return message.array();
        } finally {
            begun.clear();
            begunBytes = 0;
        }
    }

    private void take(byte[] message) throws IOException {
        ByteBuf head = Unpooled.wrappedBuffer(message);
        if (message.length < HEAD_BYTES || message.length < HEAD_BYTES + message[HEAD_BYTES - 1]) {
            throw new IOException("a message without a head");
        }
        byte kind = head.readByte();
        long number = head.readLong();
        String endpoint = head.readCharSequence(head.readByte(), StandardCharsets.US_ASCII)
                .toString();
        if (kind == ANSWERED || kind == FAILED) {
            CompletableFuture<@Nullable Object> answer = asked.get(number);
            if (answer != null) { // otherwise the caller has stopped waiting
                environment.answers().execute(() -> settle(answer, kind, message, head.readerIndex()));
            }
            return;
        }
        Received received = new Received(message, head.readerIndex(), kind == ASKED, number);
        Inbox inbox = environment.inbox(endpoint);
        if (inbox == null || !inbox.put(received)) {
            received.fail(
                    new EngineException(ErrorCode.EXECUTOR_LOST, "the endpoint " + endpoint + " no longer exists"));
        } else if (inbox.isFull()) {
            channel.config().setAutoRead(false);
            inbox.whenThereIsRoom(() -> channel.config().setAutoRead(true));
        }
    }

    private void settle(CompletableFuture<@Nullable Object> answer, byte kind, byte[] message, int offset) {
        try {
            Object given = environment.bytes().read(message, offset);
            if (kind == FAILED && given instanceof Failure failure) {
                answer.completeExceptionally(new EngineException(failure.code(), failure.message()));
            } else {
                answer.complete(given);
            }
        } catch (Throwable e) { // an Error too: the caller waits for the reply
            answer.completeExceptionally(e);
        }
    }

    /** The failure of a request, as text: the caller may lack the exception's classes. */
    private record Failure(ErrorCode code, String message) implements Serializable {}

    /** A message in an inbox, and the reply path to its sender. */
    private final class Received implements Inbox.Delivery, Endpoint.Answer {

        private final byte[] message;
        private final int offset;
        private final boolean isAsked;
        private final long number;

        Received(byte[] message, int offset, boolean isAsked, long number) {
            this.message = message;
            this.offset = offset;
            this.isAsked = isAsked;
            this.number = number;
        }

        @Override
        public long bytes() {
            return message.length;
        }

        @Override
        public void to(Endpoint endpoint) throws Exception {
            try {
                Object body = environment.bytes().read(message, offset);
                if (body == null || !environment.protocol().allows(body.getClass(), peer)) {
                    String what = body == null ? "nothing" : body.getClass().getSimpleName();
                    throw new IOException(peer + " may not send " + what);
                }
                endpoint.receive(body, peer, this);
            } catch (Throwable e) { // an Error too: the sender waits for the reply
                if (!isAsked) {
                    throw e;
                }
                fail(e);
            }
        }

        @Override
        public void give(@Nullable Object answer) {
            if (isAsked) {
                write(ANSWERED, number, "", environment.bytes().write(answer));
            }
        }

        @Override
        public void fail(Throwable problem) {
            if (isAsked) {
                ErrorCode code = problem instanceof EngineException known ? known.code() : ErrorCode.INTERNAL;
                String text = problem instanceof EngineException ? problem.getMessage() : problem.toString();
                write(FAILED, number, "", environment.bytes().write(new Failure(code, String.valueOf(text))));
            }
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        failAsked();
        count(0);
        environment.disconnected(this);
    }

    private void failAsked() {
        EngineException gone = new EngineException(ErrorCode.EXECUTOR_LOST, "the connection to " + peer + " has ended");
        List.copyOf(asked.values())
                .forEach(answer -> environment.answers().execute(() -> answer.completeExceptionally(gone)));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable problem) {
        environment.failed(this, problem);
        context.close();
    }
}

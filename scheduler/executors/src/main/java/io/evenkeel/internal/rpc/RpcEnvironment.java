package io.evenkeel.internal.rpc;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The RPC environment of one process: its endpoints, and its connections to others. Listens on the loopback address
 * alone. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failure closes the channel, and is reported there
public final class RpcEnvironment implements AutoCloseable {

    private static final int CONNECT_SECONDS = 15;

    private final Peer self;
    private final Secret secret;
    private final Protocol protocol;
    private final MessageBytes bytes;
    private final EventLoopGroup network;
    private final Executor dispatcher;
    private final Executor answers;
    private final Map<String, Inbox> inboxes = new ConcurrentHashMap<>();
    private final Map<Peer, Connection> connections = new ConcurrentHashMap<>();
    private final Map<Address, CompletableFuture<Connection>> opened = new ConcurrentHashMap<>();
    private @Nullable Channel server;

    /** A port alone does not identify a process: another one may take it over. */
    private record Address(Peer peer, int port) {}

    /**
     * Creates an environment without endpoints.
     *
     * @param self this process's identity
     * @param threads how many endpoints may be busy at a time
     */
    public RpcEnvironment(Peer self, Secret secret, Protocol protocol, int threads) {
        this.self = self;
        this.secret = secret;
        this.protocol = protocol;
        this.bytes = new MessageBytes(protocol.forms());
        this.network =
                new MultiThreadIoEventLoopGroup(1, new DaemonThreads("evenkeel-network"), NioIoHandler.newFactory());
        this.dispatcher = threads("evenkeel-messages", threads);
        this.answers = threads("evenkeel-answers", 1);
    }

    /** Returns a pool of this many threads, which end when they are idle for a while. */
    private static Executor threads(String name, int count) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                count, count, 5, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new DaemonThreads(name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Listens for connections, and returns the port. */
    public synchronized int listen() throws IOException {
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(network)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline()
                                .addLast(new Handshake(self, secret, protocol.version(), null, (context, peer) -> {
                                    Connection unused = takeOver(context, peer);
                                }));
                    }
                });
        Channel bound = wait(bootstrap.bind(InetAddress.getLoopbackAddress(), 0));
        server = bound;
        return ((InetSocketAddress) bound.localAddress()).getPort();
    }

    private static Channel wait(ChannelFuture future) throws IOException {
        if (!future.awaitUninterruptibly(CONNECT_SECONDS, TimeUnit.SECONDS) || !future.isSuccess()) {
            throw new IOException("no connection: " + future.cause(), future.cause());
        }
        return future.channel();
    }

    private Connection takeOver(ChannelHandlerContext context, Peer peer) {
        Connection connection = new Connection(peer, context.channel(), this);
        context.pipeline()
                .addLast(new LengthFieldBasedFrameDecoder(
                        Integer.BYTES + 1 + Connection.FRAME_BYTES, 0, Integer.BYTES, 0, Integer.BYTES))
                .addLast(connection);
        connections.put(peer, connection);
        inboxes.values().forEach(inbox -> inbox.put(endpoint -> endpoint.onConnected(peer)));
        return connection;
    }

    /** Registers an endpoint under a name. */
    public EndpointRef register(String name, Endpoint endpoint) {
        Inbox inbox = new Inbox(endpoint, dispatcher);
        if (inboxes.putIfAbsent(name, inbox) != null) {
            throw new IllegalStateException("there is an endpoint " + name + " already");
        }
        return new LocalRef(inbox, self);
    }

    /** Stops an endpoint after it has handled its queued messages. */
    public void unregister(String name) {
        Inbox inbox = inboxes.remove(name);
        if (inbox != null) {
            inbox.stop();
        }
    }

    /**
     * Returns an endpoint of a process on this machine, and connects to the process if necessary.
     *
     * @throws IOException if that process does not answer at the port
     */
    public EndpointRef connect(Peer peer, int port, String endpoint) throws IOException {
        Address address = new Address(peer, port);
        CompletableFuture<Connection> mine = new CompletableFuture<>();
        CompletableFuture<Connection> ended = opened.get(address);
        if (ended != null && ended.isDone() && !isOpen(ended)) {
            opened.remove(address, ended);
        }
        CompletableFuture<Connection> known = opened.putIfAbsent(address, mine);
        if (known == null) {
            open(address, mine);
            known = mine;
        }
        try {
            return new RemoteRef(known.get(CONNECT_SECONDS, TimeUnit.SECONDS), endpoint);
        } catch (ExecutionException | TimeoutException e) {
            opened.remove(address, known);
            throw new IOException(peer + " does not answer at port " + port, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while it connected to port " + port, e);
        }
    }

    private static boolean isOpen(CompletableFuture<Connection> made) {
        return !made.isCompletedExceptionally() && made.join().isOpen();
    }

    private void open(Address address, CompletableFuture<Connection> result) {
        int port = address.port();
        new Bootstrap()
                .group(network)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline()
                                .addLast(new Handshake(
                                        self,
                                        secret,
                                        protocol.version(),
                                        address.peer(),
                                        (context, peer) -> result.complete(takeOver(context, peer))));
                        channel.closeFuture()
                                .addListener(closed -> result.completeExceptionally(
                                        new IOException("the connection to port " + port + " was closed")));
                    }
                })
                .connect(InetAddress.getLoopbackAddress(), port)
                .addListener(connected -> {
                    if (!connected.isSuccess()) {
                        result.completeExceptionally(Objects.requireNonNull(connected.cause()));
                    }
                });
    }

    /**
     * Returns an endpoint of a process that has connected to this one.
     *
     * @throws EngineException with {@link ErrorCode#EXECUTOR_LOST} if it is gone
     */
    public EndpointRef ref(Peer peer, String endpoint) {
        Connection connection = connections.get(peer);
        if (connection == null) {
            throw new EngineException(ErrorCode.EXECUTOR_LOST, peer + " was lost");
        }
        return new RemoteRef(connection, endpoint);
    }

    private record RemoteRef(Connection connection, String endpoint) implements EndpointRef {

        @Override
        public void send(Object message) {
            connection.send(endpoint, message);
        }

        @Override
        public void sendInTurn(Object message) throws InterruptedException {
            connection.sendInTurn(endpoint, message);
        }

        @Override
        public CompletableFuture<@Nullable Object> ask(Object question) {
            return connection.ask(endpoint, question);
        }
    }

    /** Messages within the process are handed over as they are. */
    private record LocalRef(Inbox inbox, Peer self) implements EndpointRef {

        @Override
        public void send(Object message) {
            inbox.put(endpoint -> endpoint.receive(message, self, new LocalAnswer(new CompletableFuture<>())));
        }

        @Override
        public void sendInTurn(Object message) {
            send(message);
        }

        @Override
        public CompletableFuture<@Nullable Object> ask(Object question) {
            LocalAnswer answer = new LocalAnswer(new CompletableFuture<>());
            boolean isTaken = inbox.put(endpoint -> {
                try {
                    endpoint.receive(question, self, answer);
                } catch (Throwable e) { // an Error too: the sender waits for the reply
                    answer.fail(e);
                }
            });
            if (!isTaken) {
                answer.fail(new EngineException(ErrorCode.EXECUTOR_LOST, "the endpoint has stopped"));
            }
            return answer.future();
        }
    }

    private record LocalAnswer(CompletableFuture<@Nullable Object> future) implements Endpoint.Answer {

        @Override
        public void give(@Nullable Object answer) {
            future.complete(answer);
        }

        @Override
        public void fail(Throwable problem) {
            future.completeExceptionally(problem);
        }
    }

    Protocol protocol() {
        return protocol;
    }

    MessageBytes bytes() {
        return bytes;
    }

    /** Returns the executor that runs the callbacks of replies. */
    Executor answers() {
        return answers;
    }

    @Nullable
    Inbox inbox(String endpoint) {
        return inboxes.get(endpoint);
    }

    void disconnected(Connection connection) {
        if (connections.remove(connection.peer(), connection)) {
            inboxes.values().forEach(inbox -> inbox.put(endpoint -> endpoint.onDisconnected(connection.peer())));
        }
    }

    void failed(Connection connection, Throwable problem) {
        inboxes.values().forEach(inbox -> inbox.put(endpoint -> endpoint.onNetworkError(connection.peer(), problem)));
    }

    /** Ends all connections and endpoints. Idempotent. */
    @Override
    public synchronized void close() {
        if (server != null) {
            server.close();
        }
        List.copyOf(connections.values()).forEach(Connection::close);
        List.copyOf(inboxes.keySet()).forEach(this::unregister);
        var unused = network.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}

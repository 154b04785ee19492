package io.evenkeel.internal.scheduler.process;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.NodeId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.cache.BlockId;
import io.evenkeel.internal.cache.BlockStore;
import io.evenkeel.internal.cache.BlockTransfer;
import io.evenkeel.internal.cache.SerializedBatch;
import io.evenkeel.internal.cache.SerializedBatches;
import io.evenkeel.internal.rpc.DaemonThreads;
import io.evenkeel.internal.rpc.Endpoint;
import io.evenkeel.internal.rpc.EndpointRef;
import io.evenkeel.internal.rpc.Peer;
import io.evenkeel.internal.rpc.RpcEnvironment;
import io.evenkeel.storage.StorageLevel;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Transfers cached blocks between executors. A reader requests chunks one by one and prefetches the next, so that at
 * most two are in flight.
 *
 * <p>Thread-safe: concurrent maps; a stream belongs to the peer that opened it.
 */
final class BlockExchange implements BlockTransfer, Endpoint {

    private final RpcEnvironment environment;
    private final EndpointRef driver;
    private final int port;

    /** The addresses of the other executors, as the driver last reported them. */
    private final Map<ExecutorId, BetweenExecutors.Place> places = new ConcurrentHashMap<>();

    /** A block that another executor reads from here; the reader is null if it is unknown. */
    private record Stream(@Nullable Peer reader, SerializedBatches chunks) {}

    private final Map<Integer, Stream> streams = new ConcurrentHashMap<>();
    private final AtomicInteger nextStream = new AtomicInteger();

    /** Replicas are received on these threads, because their chunks arrive through the endpoint. */
    private final ExecutorService copies = Executors.newCachedThreadPool(new DaemonThreads("evenkeel-copies"));

    private @Nullable BlockStore store;

    /** @param port where others reach this executor */
    BlockExchange(RpcEnvironment environment, EndpointRef driver, int port) {
        this.environment = environment;
        this.driver = driver;
        this.port = port;
    }

    /** Starts serving the blocks of a store. */
    void serve(BlockStore blocks) {
        store = blocks;
        environment.register(ExecutorProtocol.BLOCKS, this);
    }

    @Override
    public boolean isKept(NodeId dataset) {
        return Boolean.TRUE.equals(ExecutorProtocol.awaitHere(driver.ask(new ToDriver.IsKept(dataset)), Boolean.class));
    }

    @Override
    public boolean canRepeat(NodeId dataset) {
        return Boolean.TRUE.equals(
                ExecutorProtocol.awaitHere(driver.ask(new ToDriver.CanRepeat(dataset)), Boolean.class));
    }

    @Override
    public List<ExecutorId> holders(BlockId block) {
        return others(block, true);
    }

    @Override
    public List<ExecutorId> peers(BlockId block) {
        return others(block, false);
    }

    private List<ExecutorId> others(BlockId block, boolean isHeld) {
        List<?> found = ExecutorProtocol.awaitHere(driver.ask(new ToDriver.WhoElse(block, isHeld)), List.class);
        if (found == null) {
            return List.of();
        }
        return found.stream()
                .map(BetweenExecutors.Place.class::cast)
                .map(place -> {
                    places.put(place.executor(), place);
                    return place.executor();
                })
                .toList();
    }

    private EndpointRef other(ExecutorId executor) throws IOException {
        BetweenExecutors.Place place = places.get(executor);
        if (place == null) {
            throw new IOException("the address of " + executor + " is unknown");
        }
        return environment.connect(
                new Peer(ExecutorProtocol.EXECUTOR, executor.value()), place.port(), ExecutorProtocol.BLOCKS);
    }

    @Override
    public Optional<SerializedBatches> fetch(ExecutorId from, BlockId block) throws IOException {
        EndpointRef holder = other(from);
        BetweenExecutors.Place place = places.get(from);
        TaskAttemptId producer = place == null ? null : place.producer();
        Integer stream =
                ExecutorProtocol.awaitHere(holder.ask(new BetweenExecutors.OpenBlock(block, producer)), Integer.class);
        return stream == null ? Optional.empty() : Optional.of(new FetchedChunks(holder, stream));
    }

    @Override
    public boolean replicate(
            ExecutorId to, BlockId block, StorageLevel level, TaskAttemptId owner, SerializedBatches chunks)
            throws IOException {
        int stream = nextStream.getAndIncrement();
        streams.put(stream, new Stream(null, chunks));
        try {
            return Boolean.TRUE.equals(ExecutorProtocol.awaitHere(
                    other(to).ask(new BetweenExecutors.TakeCopy(block, level, owner, port, stream)), Boolean.class));
        } finally {
            streams.remove(stream);
        }
    }

    @Override
    public void lost(BlockId block) {
        driver.send(new ToDriver.LostBlock(block));
    }

    @Override
    public void receive(Object message, Peer sender, Answer answer) throws Exception {
        if (message instanceof BetweenExecutors.OpenBlock open) {
            answer.give(open(open, sender));
        } else if (message instanceof BetweenExecutors.NextChunk next) {
            Stream stream = streams.get(next.stream());
            if (stream == null) {
                throw new IOException("the stream is closed");
            }
            SerializedBatch chunk = stream.chunks().next();
            answer.give(
                    chunk == null
                            ? null
                            : new BetweenExecutors.Chunk(
                                    chunk.codec(), chunk.rows(), Arrays.copyOf(chunk.bytes(), chunk.length())));
        } else if (message instanceof BetweenExecutors.CloseStream close) {
            end(close.stream());
        } else if (message instanceof BetweenExecutors.TakeCopy take) {
            copies.execute(() -> copy(take, sender, answer));
        }
    }

    private void end(int number) throws IOException {
        Stream stream = streams.remove(number);
        if (stream != null) {
            stream.chunks().close();
        }
    }

    /** Closes the streams of a disconnected process, which would otherwise leak. */
    @Override
    public void onDisconnected(Peer peer) {
        streams.forEach((number, stream) -> {
            if (peer.equals(stream.reader())) {
                try {
                    end(number);
                } catch (IOException e) {
                    LoggerFactory.getLogger(BlockExchange.class).warn("a block that {} read stays open", peer, e);
                }
            }
        });
    }

    private BlockStore store() {
        return Objects.requireNonNull(store);
    }

    private @Nullable Integer open(BetweenExecutors.OpenBlock open, Peer reader) throws IOException {
        Optional<SerializedBatches> chunks = store().chunks(open.block(), open.producer());
        if (chunks.isEmpty()) {
            return null;
        }
        int stream = nextStream.getAndIncrement();
        streams.put(stream, new Stream(reader, chunks.get()));
        return stream;
    }

    /** The driver learns of the replica before its creator continues, and so before the creator's end. */
    private void copy(BetweenExecutors.TakeCopy take, Peer sender, Answer answer) {
        try (SerializedBatches chunks =
                new FetchedChunks(environment.connect(sender, take.port(), ExecutorProtocol.BLOCKS), take.stream())) {
            boolean isTaken = store().receive(take.block(), take.level(), take.producer(), chunks);
            if (isTaken) {
                ExecutorProtocol.await(driver.ask(new ToDriver.TookCopy(take.block(), take.producer())), Boolean.class);
            }
            answer.give(isTaken);
        } catch (Throwable e) { // an Error too: the creator waits
            answer.fail(e);
        }
    }

    /** The chunks of another executor's stream. Confined to one thread. */
    private static final class FetchedChunks implements SerializedBatches {

        private final EndpointRef holder;
        private final int stream;
        private @Nullable CompletableFuture<@Nullable Object> next;
        private boolean isClosed;

        FetchedChunks(EndpointRef holder, int stream) {
            this.holder = holder;
            this.stream = stream;
            this.next = ask();
        }

        private CompletableFuture<@Nullable Object> ask() {
            return holder.ask(new BetweenExecutors.NextChunk(stream));
        }

        @Override
        public @Nullable SerializedBatch next() throws IOException {
            if (next == null) {
                return null;
            }
            BetweenExecutors.Chunk chunk = ExecutorProtocol.awaitHere(next, BetweenExecutors.Chunk.class);
            if (chunk == null) {
                next = null;
                return null;
            }
            next = ask();
            return new SerializedBatch(chunk.codec(), chunk.rows(), chunk.bytes(), chunk.bytes().length);
        }

        @Override
        public void close() {
            if (!isClosed) {
                isClosed = true;
                holder.send(new BetweenExecutors.CloseStream(stream));
            }
        }
    }
}

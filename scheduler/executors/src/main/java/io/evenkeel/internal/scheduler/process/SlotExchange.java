package io.evenkeel.internal.scheduler.process;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.internal.rpc.DaemonThreads;
import io.evenkeel.internal.rpc.Endpoint;
import io.evenkeel.internal.rpc.EndpointRef;
import io.evenkeel.internal.rpc.Peer;
import io.evenkeel.internal.rpc.RpcEnvironment;
import io.evenkeel.internal.straggler.RemoteSlots;
import io.evenkeel.internal.task.ExecutorServices;
import io.evenkeel.internal.task.LentSlot;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Borrows idle slots of other executor processes for stragglers, and lends those of this one. The driver reports which
 * executors are idle, and slices go directly from one executor to the other.
 *
 * <p>Thread-safe: concurrent maps; the lent slots belong to the endpoint.
 */
final class SlotExchange implements RemoteSlots, Endpoint {

    private record Loan(Peer borrower, long number) {}

    private final RpcEnvironment environment;
    private final EndpointRef driver;
    private final int count;
    private final Map<ExecutorId, Integer> ports = new ConcurrentHashMap<>();
    private final AtomicLong nextLoan = new AtomicLong();
    private final Map<Loan, LentSlot> lent = new HashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool(new DaemonThreads("evenkeel-subtask"));
    private @Nullable ExecutorServices services;

    /** @param count the slots of all other executors */
    SlotExchange(RpcEnvironment environment, EndpointRef driver, int count) {
        this.environment = environment;
        this.driver = driver;
        this.count = count;
    }

    /** Lends the idle slots of an executor from now on. */
    void serve(ExecutorServices executor) {
        services = executor;
        environment.register(ExecutorProtocol.SLOTS, this);
    }

    @Override
    public int count() {
        return count;
    }

    @Override
    public CompletableFuture<Map<ExecutorId, Integer>> idle() {
        return driver.ask(new ToDriver.WhoIsIdle()).thenApply(answer -> {
            Map<ExecutorId, Integer> slots = new HashMap<>();
            for (Object each : (List<?>) Objects.requireNonNull(answer)) {
                BetweenExecutors.Idle idle = (BetweenExecutors.Idle) each;
                ports.put(idle.executor(), idle.port());
                slots.put(idle.executor(), idle.slots());
            }
            return slots;
        });
    }

    @Override
    public @Nullable Slot borrow(ExecutorId executor, byte[] work) throws IOException, InterruptedException {
        EndpointRef owner = environment.connect(
                new Peer(ExecutorProtocol.EXECUTOR, executor.value()),
                Objects.requireNonNull(ports.get(executor)),
                ExecutorProtocol.SLOTS);
        Borrowed slot = new Borrowed(owner, nextLoan.getAndIncrement());
        try {
            Boolean isLent = ExecutorProtocol.await(
                    owner.ask(new BetweenExecutors.BorrowSlot(slot.loan(), work)), Boolean.class);
            return Boolean.TRUE.equals(isLent) ? slot : null;
        } catch (InterruptedException e) {
            slot.close();
            throw e;
        }
    }

    private record Borrowed(EndpointRef owner, long loan) implements Slot {

        @Override
        public byte[] run(byte[] slice) throws InterruptedException {
            return Objects.requireNonNull(
                    ExecutorProtocol.await(owner.ask(new BetweenExecutors.RunSlice(loan, slice)), byte[].class));
        }

        @Override
        public void close() {
            owner.send(new BetweenExecutors.ReturnSlot(loan));
        }
    }

    @Override
    public void receive(Object message, Peer sender, Answer answer) {
        if (message instanceof BetweenExecutors.BorrowSlot borrow) {
            LentSlot slot = LentSlot.tryOpen(Objects.requireNonNull(services), borrow.work());
            if (slot != null) {
                lent.put(new Loan(sender, borrow.loan()), slot);
            }
            answer.give(slot != null);
        } else if (message instanceof BetweenExecutors.RunSlice run) {
            LentSlot slot = Objects.requireNonNull(lent.get(new Loan(sender, run.loan())), "the slot was returned");
            threads.execute(() -> run(slot, run.slice(), answer));
        } else if (message instanceof BetweenExecutors.ReturnSlot returned) {
            LentSlot slot = lent.remove(new Loan(sender, returned.loan()));
            if (slot != null) {
                slot.close();
            }
        }
    }

    private void run(LentSlot slot, byte[] slice, Answer answer) {
        try {
            Thread.currentThread()
                    .setContextClassLoader(Objects.requireNonNull(services).loader());
            answer.give(slot.run(slice));
        } catch (Throwable e) { // an Error too: the borrower waits
            answer.fail(e);
        }
    }

    @Override
    public void onDisconnected(Peer peer) {
        for (Loan loan : List.copyOf(lent.keySet())) {
            if (loan.borrower().equals(peer)) {
                Objects.requireNonNull(lent.remove(loan)).close();
            }
        }
    }
}

package io.evenkeel.internal.scheduler.process;

import io.evenkeel.internal.exec.broadcast.BroadcastChunk;
import io.evenkeel.internal.exec.broadcast.BroadcastSource;
import io.evenkeel.internal.exec.broadcast.BroadcastValue;
import io.evenkeel.internal.exec.broadcast.DriverBroadcasts;
import io.evenkeel.internal.id.BroadcastId;
import io.evenkeel.internal.rpc.EndpointRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The driver's broadcast values, as an executor fetches them: piece by piece, prefetching the next. So a large value
 * takes little of the driver's heap, however many executors ask for it. Thread-safe.
 */
record AskedBroadcasts(EndpointRef driver) implements BroadcastSource {

    @Override
    public BroadcastValue fetch(BroadcastId id, String createdAt) {
        CompletableFuture<@Nullable Object> next = ask(id, createdAt, 0);
        List<BroadcastChunk> pieces = new ArrayList<>();
        while (true) {
            DriverBroadcasts.Part came =
                    Objects.requireNonNull(ExecutorProtocol.awaitHere(next, DriverBroadcasts.Part.class));
            int following = pieces.size() + 1;
            if (following < came.allPieces()) {
                next = ask(id, createdAt, following);
            }
            pieces.addAll(came.value().pieces());
            if (following >= came.allPieces()) {
                return new BroadcastValue(came.value().codec(), came.value().rawLength(), pieces);
            }
        }
    }

    private CompletableFuture<@Nullable Object> ask(BroadcastId id, String createdAt, int piece) {
        return driver.ask(new ToDriver.AskBroadcast(id, createdAt, piece));
    }
}

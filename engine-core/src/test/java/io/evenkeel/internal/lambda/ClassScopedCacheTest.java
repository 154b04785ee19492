package io.evenkeel.internal.lambda;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class ClassScopedCacheTest {

    private static final List<Object> KEY = List.of(String.class, 1);

    private final ClassScopedCache<String> cache = new ClassScopedCache<>();

    @Test
    void aThreadWaitsForTheValueThatAnotherComputes() throws Exception {
        CompletableFuture<Boolean> computedAgain = new CompletableFuture<>();
        FutureTask<String> second = new FutureTask<>(() -> cache.get(KEY, () -> {
            computedAgain.complete(true);
            return "second";
        }));

        String first = cache.get(KEY, () -> {
            Thread thread = new Thread(second);
            thread.start();
            while (thread.getState() != Thread.State.TIMED_WAITING && !second.isDone()) {
                Thread.onSpinWait();
            }
            return "first";
        });

        assertThat(first).isEqualTo("first");
        assertThat(second.get()).isEqualTo("first");
        assertThat(computedAgain).isNotDone();
    }

    @Test
    void aFailureIsNotCached() {
        assertThatIllegalStateException()
                .isThrownBy(() -> cache.get(KEY, () -> {
                    throw new IllegalStateException();
                }));

        assertThat(cache.get(KEY, () -> "later")).isEqualTo("later");
    }
}

package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.event.EventListener;
import java.io.ObjectOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Functions, exceptions and listeners of the program that fail in ways of their own: a job fails, the session stays. */
@Timeout(120)
class HostileFunctionsTest {

    /** What functions reach by a static field, as programs do, by the name of the test's directory. */
    private static final Map<String, EngineSession> SESSIONS = new ConcurrentHashMap<>();

    @TempDir
    private Path directory;

    private void requireUsable(EngineSession session) {
        assertThat(session.range(0, 100).keyBy(n -> n % 10).groupByKey().count())
                .as("a later job")
                .isEqualTo(10);
    }

    /** What a function throws. */
    enum Hostile {
        SILENT {
            @Override
            Throwable make() {
                return new IllegalStateException() {
                    @Override
                    public String getMessage() {
                        throw new IllegalStateException("nor this");
                    }
                };
            }
        },
        WITHOUT_TEXT {
            @Override
            Throwable make() {
                return new Exception("odd") {
                    @Override
                    @SuppressWarnings("OverrideThrowableToString") // as programs do
                    public String toString() {
                        throw new AssertionError("no text");
                    }
                };
            }
        },
        CAUSED_FOR_EVER {
            @Override
            Throwable make() {
                return new IllegalStateException("and so on") {
                    @Override
                    public synchronized Throwable getCause() {
                        return make();
                    }
                };
            }
        },
        CAUSED_BY_ITSELF {
            @Override
            Throwable make() {
                return new IllegalStateException("again") {
                    @Override
                    public synchronized Throwable getCause() {
                        return this;
                    }
                };
            }
        },
        CAUSED_IN_A_CIRCLE {
            @Override
            Throwable make() {
                RuntimeException circle = new RuntimeException("one");
                return circle.initCause(new RuntimeException("two", circle));
            }
        },
        CAUSED_BY_THOUSANDS {
            @Override
            Throwable make() {
                Throwable deep = new IllegalStateException("root");
                for (int i = 0; i < 50_000; i++) {
                    deep = new IllegalStateException("wrapper", deep);
                }
                return deep;
            }
        },
        SUPPRESSING_IN_A_CIRCLE {
            @Override
            Throwable make() {
                RuntimeException circle = new RuntimeException("one");
                RuntimeException other = new RuntimeException("two");
                circle.addSuppressed(other);
                other.addSuppressed(circle);
                return circle;
            }
        },
        OF_NO_TEXT {
            @Override
            Throwable make() {
                return new RuntimeException() {
                    @Override
                    @SuppressWarnings({"OverrideThrowableToString", "ToStringReturnsNull"}) // as programs do
                    public @Nullable String toString() {
                        return null;
                    }
                };
            }
        },
        OUT_OF_STACK {
            @Override
            Throwable make() {
                return new StackOverflowError();
            }
        },
        OUT_OF_MEMORY {
            @Override
            Throwable make() {
                return new OutOfMemoryError("on purpose");
            }
        },
        WITHOUT_LIBRARY {
            @Override
            Throwable make() {
                return new NoClassDefFoundError("com/acme/Metrics");
            }
        },
        SAYS_IT_WAS_CANCELLED {
            @Override
            Throwable make() {
                return new EngineException(ErrorCode.TASK_CANCELLED, "in another session");
            }
        };

        abstract Throwable make();
    }

    @SuppressWarnings("unchecked")
    private static <E extends Throwable> void sneak(Throwable thrown) throws E {
        throw (E) thrown;
    }

    @ParameterizedTest
    @EnumSource
    void whateverAFunctionThrowsFailsItsJobOnly(Hostile hostile) {
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            Dataset<Long> broken = cluster.session().range(0, 10).map(row -> {
                if (row == 7) {
                    HostileFunctionsTest.<RuntimeException>sneak(hostile.make());
                }
                return row;
            });
            assertThatThrownBy(broken::count)
                    .isInstanceOf(EngineException.class)
                    .hasMessageContaining("current record: 7");
            requireUsable(cluster.session());
        }
    }

    /** A collection that can't be written, by Kryo or by Java serialisation. */
    private static final class Unwritable extends ArrayList<Object> {

        private static final long serialVersionUID = 1;

        private final Hostile hostile;

        Unwritable(Hostile hostile) {
            this.hostile = hostile;
        }

        @Override
        public int size() {
            HostileFunctionsTest.<RuntimeException>sneak(hostile.make());
            return 0;
        }

        private void writeObject(ObjectOutputStream out) {
            HostileFunctionsTest.<RuntimeException>sneak(hostile.make());
        }
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"OUT_OF_MEMORY", "SAYS_IT_WAS_CANCELLED"})
    void whateverAValueThrowsAsItIsWrittenFailsItsJobOnly(Hostile hostile) {
        for (String serializer : List.of("kryo", "java")) {
            try (TestCluster cluster = TestCluster.of(1, 2, directory, "evenkeel.serializer", serializer)) {
                Dataset<Unwritable> rows = cluster.session()
                        .range(0, 10)
                        .map(row -> new Unwritable(hostile))
                        .repartition(2);
                assertThatThrownBy(rows::count).as(serializer).isInstanceOf(EngineException.class);
                requireUsable(cluster.session());
            }
        }
    }

    /** A row that can't be printed. */
    private record Unprintable(long number) {

        @Override
        public String toString() {
            throw new NoClassDefFoundError("com/acme/Printer");
        }
    }

    @Test
    void aRowThatCanNotBePrintedHoldsNoJobUp() {
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            Dataset<Long> broken = cluster.session()
                    .range(0, 10)
                    .map(Unprintable::new)
                    .repartition(2)
                    .map(row -> Long.parseLong("no " + row.number()));
            assertThatThrownBy(broken::count)
                    .hasMessageContaining("NumberFormatException")
                    .hasMessageContaining("a " + Unprintable.class.getName() + " that can't be printed");
            requireUsable(cluster.session());
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {EngineEvent.JobStarted.class, EngineEvent.TaskEnded.class, EngineEvent.JobEnded.class})
    void aListenerMayThrowAnything(Class<?> event) {
        AtomicInteger thrown = new AtomicInteger();
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            cluster.session().addListener(happened -> {
                if (event.isInstance(happened)) {
                    thrown.incrementAndGet();
                    throw new NoClassDefFoundError("com/acme/Metrics");
                }
            });
            requireUsable(cluster.session());
            assertThat(thrown.get()).isPositive();
            requireUsable(cluster.session());
        }
    }

    /** Actions that wait for the caller's own slot, or for the listener that calls them. */
    enum Nested implements Function<Dataset<Long>, Object> {
        COUNT {
            @Override
            public Object apply(Dataset<Long> rows) {
                return rows.count();
            }
        },
        ASYNCHRONOUS {
            @Override
            public Object apply(Dataset<Long> rows) {
                return rows.countAsync().join();
            }
        },
        APPROXIMATE {
            @Override
            public Object apply(Dataset<Long> rows) {
                return rows.countApprox(java.time.Duration.ofMinutes(10));
            }
        },
        SORTED {
            @Override
            public Object apply(Dataset<Long> rows) {
                return rows.sortBy(row -> row).collect();
            }
        };
    }

    @ParameterizedTest
    @EnumSource
    void anActionWithinATaskIsRefused(Nested nested) {
        String name = directory.toString();
        try (TestCluster cluster = TestCluster.of(1, 1, directory)) {
            SESSIONS.put(name, cluster.session());
            Dataset<Object> rows = cluster.session()
                    .range(0, 8)
                    .map(row -> nested.apply(SESSIONS.get(name).range(0, 10)));
            EngineException refused = catchThrowableOfType(EngineException.class, rows::collect);
            assertThat(refused.code()).isEqualTo(ErrorCode.INVALID_ARGUMENT);
            assertThat(refused).hasMessageContaining("is called by a function in a task");
            requireUsable(cluster.session());
        } finally {
            SESSIONS.remove(name);
        }
    }

    /** Looks something up for its message. */
    private static final class Counting extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final String session;

        Counting(String session) {
            this.session = session;
        }

        @Override
        public String getMessage() {
            return "one of "
                    + Objects.requireNonNull(SESSIONS.get(session)).range(0, 10).count();
        }
    }

    @Test
    void anActionWithinAnExceptionIsRefused() {
        String name = directory.toString();
        try (TestCluster cluster = TestCluster.of(1, 1, directory)) {
            SESSIONS.put(name, cluster.session());
            Dataset<Long> failing = cluster.session().range(0, 8).filter(row -> {
                throw new IllegalStateException("a row", new Counting(name));
            });
            assertThatThrownBy(failing::count)
                    .hasMessageContaining("a row")
                    .hasStackTraceContaining("is called by a function in a task");
            requireUsable(cluster.session());
        } finally {
            SESSIONS.remove(name);
        }
    }

    @Test
    void anotherSessionsActionMayRunWithinATask() {
        String name = directory.toString();
        try (TestCluster cluster = TestCluster.of(1, 1, directory);
                TestCluster other = TestCluster.of(1, 1, directory)) {
            SESSIONS.put(name, other.session());
            assertThat(cluster.session()
                            .range(0, 3)
                            .map(row -> SESSIONS.get(name).range(0, row).count())
                            .collect())
                    .containsExactly(0L, 1L, 2L);
        } finally {
            SESSIONS.remove(name);
        }
    }

    @ParameterizedTest
    @EnumSource
    void anActionWithinAListenerIsRefused(Nested nested) {
        List<Throwable> refused = new java.util.concurrent.CopyOnWriteArrayList<>();
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            EngineSession session = cluster.session();
            session.addListener(event -> {
                if (event instanceof EngineEvent.JobEnded) {
                    refused.add(catchThrowableOfType(EngineException.class, () -> nested.apply(session.range(0, 10))));
                }
            });
            requireUsable(session);
            assertThat(refused).hasSize(1);
            assertThat(refused.get(0)).hasMessageContaining("is called by a listener");
        }
    }

    @Test
    void aFunctionMayCloseItsSession() {
        String name = directory.toString();
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            SESSIONS.put(name, cluster.session());
            Dataset<Long> closing = cluster.session().range(0, 8).filter(row -> {
                SESSIONS.get(name).close();
                return true;
            });
            assertThatThrownBy(closing::count).hasMessageContaining("the session was closed");
        } finally {
            SESSIONS.remove(name);
        }
        // The session can't wait for the function that closes it, so what it leaves goes a little later.
        Awaitility.await().untilAsserted(() -> assertThat(directory).isEmptyDirectory());
    }

    @Test
    void aListenerMayCloseItsSession() {
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            EngineSession session = cluster.session();
            session.addListener(new EventListener() {
                @Override
                public void on(EngineEvent event) {
                    if (event instanceof EngineEvent.JobEnded) {
                        session.close();
                    }
                }
            });
            assertThat(session.range(0, 10).count()).isEqualTo(10);
            assertThatThrownBy(() -> session.range(0, 10).count()).hasMessageContaining("the session is closed");
        }
        assertThat(directory).isEmptyDirectory();
    }
}

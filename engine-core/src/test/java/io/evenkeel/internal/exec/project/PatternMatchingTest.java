package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.format.scan.ScannedColumns;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.testing.TestJars;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Functions in the syntax of Java 25 are vectorised and pruned like those with ordinary branches. */
@EnabledForJreRange(min = JRE.JAVA_25)
final class PatternMatchingTest {
    private static final String SOURCE = """
            import io.evenkeel.function.SerializableFunction;
            import java.util.*;
            import java.util.stream.*;

            public class Orders {
                public enum State { NEW, PAID, LOST }
                public record Address(String country, int zone) {}
                public record Order(long id, State state, String note, Integer rank, Address address, List<String> tags) {}
                sealed interface Entry {}
                record Charge(long cents, String note) implements Entry {}
                record Refund(long cents) implements Entry {}
                record Checked(long id) {
                    public long id() {
                        if (id == 1_000) throw new IllegalStateException();
                        return id;
                    }
                }
                interface F extends SerializableFunction<Order, Object> {}
                static int calls;
                static int count() { return calls++; }

                public static Object rows = IntStream.range(0, 1_500).mapToObj(id -> new Order(
                        id,
                        id % 11 == 0 ? null : State.values()[id % 3],
                        id % 7 == 0 ? null : "n" + id % 5,
                        id % 13 == 0 ? null : id % 4,
                        id % 5 == 0 ? null : new Address(id % 9 == 0 ? null : "c" + id % 4, id % 6),
                        IntStream.range(0, id % 4).mapToObj(tag -> "t" + (id + tag)).toList())).toList();

                public static F guards = order -> switch (order) {
                    case Order each when each.id() % 2 == 0 -> 1L;
                    case Order each when each.id() % 3 == 0 -> each.id();
                    case Order each when each.id() > 900 -> 3L;
                    default -> 4L;
                };
                public static F nested = order -> switch (order) {
                    case Order(_, _, _, _, Address(String country, int zone), _) when country != null -> country + zone;
                    case Order(long id, _, _, _, Address(_, int zone), _) -> "zone " + (zone + id);
                    case Order _ -> "none";
                };
                public static F strings = order -> switch (order.note()) {
                    case null -> "none";
                    case "n1", "n2" -> "low";
                    case String note when note.endsWith("3") -> "three";
                    case String note -> note;
                };
                public static F enums = order -> switch (order.state()) {
                    case null -> -1L;
                    case NEW -> 1L;
                    case State state when order.id() > 500 -> 10L + state.ordinal();
                    case PAID -> 2L;
                    case LOST -> 3L;
                };
                public static F qualified = order -> switch ((Object) order.state()) {
                    case null -> -1L;
                    case State.PAID -> order.id();
                    case State state when order.id() % 2 == 0 -> 10L + state.ordinal();
                    case State.LOST -> 3L;
                    default -> 4L;
                };
                public static F numbers = order -> switch (order.rank()) {
                    case null -> -1;
                    case Integer rank when rank > 2 -> rank * 2;
                    default -> 0;
                };
                static long amount(Entry entry) {
                    return switch (entry) {
                        case Charge(long cents, String note) when note != null -> cents - note.length();
                        case Charge(long cents, _) -> cents;
                        case Refund(long cents) -> -cents;
                    };
                }
                public static F sealedTypes =
                        order -> order.id() % 3 == 0 ? amount(new Refund(order.id())) : amount(new Charge(7, order.note()));
                public static F instanceOf = order -> order.address() instanceof Address(_, int zone) ? zone : -1;
                public static F ends = order -> order.tags().isEmpty() ? "none" : order.tags().getFirst() + order.tags().getLast();

                public static F noFirst = order -> order.tags().getFirst().length();
                public static F noLast = order -> order.tags().getLast().length();
                public static F noNullCase = order -> switch (order.note()) {
                    case String note when note.isEmpty() -> 0;
                    case String note -> note.length();
                };
                public static F failingAccessor = order -> new Checked(order.id()) instanceof Checked(long id) ? id : 0L;
                public static F catching = order -> {
                    try {
                        return new Checked(order.id()) instanceof Checked(long id) ? id : 0L;
                    } catch (MatchException e) {
                        return (long) calls++;
                    }
                };
                public static F countingGuard = order -> switch (order) {
                    case Order each when each.id() > 5 -> 1;
                    case Order each when count() > 0 -> 2;
                    default -> 3;
                };
            }
            """;

    private static URLClassLoader loader;

    @BeforeAll
    static void compile(@TempDir Path directory) throws Exception {
        Path jar = new TestJars(directory).source("Orders", SOURCE).pack("orders.jar");
        loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, PatternMatchingTest.class.getClassLoader());
    }

    @AfterAll
    static void close() throws Exception {
        loader.close();
    }

    private static Object field(String name) throws Exception {
        return loader.loadClass("Orders").getField(name).get(null);
    }

    @SuppressWarnings("unchecked") // as the source declares them
    private static boolean isVectorized(String function) throws Exception {
        List<Object> rows = (List<Object>) field("rows");
        return TestColumns.isVectorized(
                rows, ScannedColumns.of(rows), (SerializableFunction<Object, Object>) field(function));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "guards",
                "nested",
                "strings",
                "enums",
                "qualified",
                "numbers",
                "sealedTypes",
                "instanceOf",
                "ends"
            })
    void resultsOnVectorsAreThoseOfCalls(String function) throws Exception {
        assertThat(isVectorized(function)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"noFirst", "noLast", "noNullCase", "failingAccessor"})
    void aFunctionThatThrowsForSomeRowsIsCalled(String function) throws Exception {
        assertThat(isVectorized(function)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"catching", "countingGuard"})
    void sideEffectsInHandlersAndLaterGuardsAreFound(String function) throws Exception {
        assertThat(LambdaAnalyzer.isPure(field(function))).isFalse();
    }

    @Test
    void unnamedComponentsAreNotRead() throws Exception {
        Class<?> order = loader.loadClass("Orders$Order");

        PartsRead read = LambdaAnalyzer.analyze(field("nested"), null).read(PartsRead.ALL);

        assertThat(read.parts())
                .containsOnlyKeys(PartsRead.accessor(order, "id"), PartsRead.accessor(order, "address"));
    }
}

package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.KeyNumbers;
import io.evenkeel.internal.codegen.LateValues;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.codegen.WorkPlan;
import io.evenkeel.internal.lambda.FunctionKey;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.record.Pair;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Functions on rows in columns: which can be called so, and what they give. */
@SuppressWarnings("NullAway") // functions may give null, which their type does not say
class ColumnWorkTest {

    private static final int ROWS = 3_000;

    record Row(int number, String word) {}

    private static SerializableFunction<Object, Object> of(SerializableFunction<Row, @Nullable Object> function) {
        @SuppressWarnings("unchecked") // rows are of that class
        SerializableFunction<Object, Object> untyped =
                (SerializableFunction<Object, Object>) (SerializableFunction<?, ?>) function;
        return untyped;
    }

    /** Keeps rows that come in columns. */
    private static final class Taking implements ColumnSink {

        private final List<ColumnRows> taken = new ArrayList<>();

        @Override
        public boolean accept(Object row) {
            throw new AssertionError(row);
        }

        @Override
        public int acceptAll(ColumnRows rows) {
            taken.add(rows);
            return rows.size();
        }
    }

    private static ColumnRows rows() throws Exception {
        CachedBatches builder = new CachedBatches(new ObjectSizes(), TestBatches.CODECS);
        for (int i = 0; i < ROWS; i++) {
            builder.add(new Row(i, "w" + i % 10));
        }
        Taking taking = new Taking();
        new CachedBatch.Reader().open(builder.finish().get(0)).offer(0, taking);
        return taking.taken.get(0);
    }

    private static ColumnRows where(ColumnRows rows, SerializablePredicate<Object> condition) throws Exception {
        Taking taking = new Taking();
        new StepSink.Filtering(condition, taking).acceptAll(rows);
        return taking.taken.get(0);
    }

    private static ColumnRows mapped(ColumnRows rows, SerializableFunction<Object, Object> function) throws Exception {
        Taking taking = new Taking();
        new StepSink.Mapping(function, taking).acceptAll(rows);
        return taking.taken.get(0);
    }

    private static RowWork work(ColumnRows rows, SerializableFunction<Object, Object> key) {
        return new RowWork(
                rows.steps(),
                key,
                of(Row::number),
                List.of(
                        new RowWork.Input(ofNumber(number -> number * 2L), RowWork.Kind.LONG),
                        new RowWork.Input(ofNumber(number -> number / 2.0), RowWork.Kind.DOUBLE),
                        new RowWork.Input(
                                ofNumber(number -> number % 5 == 0 ? null : (Object) (long) number),
                                RowWork.Kind.LONG)));
    }

    private static SerializableFunction<Object, Object> ofNumber(
            SerializableFunction<Integer, @Nullable Object> function) {
        @SuppressWarnings("unchecked") // values are numbers
        SerializableFunction<Object, Object> untyped =
                (SerializableFunction<Object, Object>) (SerializableFunction<?, ?>) function;
        return untyped;
    }

    @Test
    void givesKeysAndInputs() throws Exception {
        ColumnRows rows = rows();
        RowWork work = work(rows, of(Row::word));
        RowValues values = new RowValues(work, 100);
        ColumnWork.of(rows, work, false).orElseThrow().run(rows, 500, 100, values);
        assertThat(values.size()).isEqualTo(100);
        assertThat(values.numberKeys()).isNull();
        assertThat(values.hasOthers(0)).isFalse();
        for (int i = 0; i < 100; i++) {
            long number = 500L + i;
            assertThat(values.key(i)).isEqualTo("w" + number % 10);
            assertThat(values.longs(0)[i]).isEqualTo(2 * number);
            assertThat(values.doubles(1)[i]).isEqualTo(number / 2.0);
            assertThat(values.value(2, i)).isEqualTo(number % 5 == 0 ? null : (Object) number);
        }
    }

    @Test
    void aValueOfComputedNumbersAndCopiedObjectsIsLeftInColumns() throws Exception {
        SerializableFunction<Object, Object> value =
                of(row -> new Row(row.number() > 7 ? row.number() / 3 : 1, row.word()));
        ColumnRows rows = where(rows(), row -> ((Row) row).number() % 2 == 1);
        RowWork work = new RowWork(
                rows.steps(), SameValue.function(), value, List.of(new RowWork.Input(null, RowWork.Kind.LATE)));
        RowValues values = new RowValues(work, 100);
        ColumnWork.withoutKeys(rows, work).orElseThrow().run(rows, 0, 100, values);

        LateValues late = values.late(0);
        assertThat(late.copied()).isNotNull();
        assertThat(values.size()).isEqualTo(50);
        for (int i = 0; i < values.size(); i++) {
            int number = 2 * i + 1;
            assertThat(late.assembler().make(values.columns(), values.positions()[i]))
                    .isEqualTo(value.apply(new Row(number, "w" + number % 10)));
        }
    }

    @Test
    void numbersAreComputedFromStringsOnVectors() throws Exception {
        List<Row> input = IntStream.range(0, ROWS)
                .mapToObj(i -> new Row(i, i % 7 == 0 ? null : "w" + i))
                .toList();
        ColumnRows rows = where(TestColumns.columns(input), row -> ((Row) row).number() % 3 > 0);
        RowWork work = new RowWork(
                rows.steps(),
                SameValue.function(),
                SameValue.function(),
                List.of(
                        new RowWork.Input(
                                of(row -> row.word() != null && row.word().matches("w[12]+") ? 1L : 0L),
                                RowWork.Kind.LONG),
                        new RowWork.Input(
                                of(row -> row.word() == null
                                        ? null
                                        : (Long) Long.parseLong(row.word().substring(1))),
                                RowWork.Kind.LONG),
                        new RowWork.Input(
                                of(row -> row.word() == null
                                        ? null
                                        : (Double) (row.word().length() / 2.0)),
                                RowWork.Kind.SUMMAND),
                        new RowWork.Input(
                                of(row -> row.word() == null
                                        ? 0L
                                        : row.word().chars().distinct().count()),
                                RowWork.Kind.LONG)));
        RowValues values = new RowValues(work, 1_500);

        ColumnWork.withoutKeys(rows, work).orElseThrow().run(rows, 900, 1_500, values);

        assertThat(rows.records().plan(work, false, true).orElseThrow().further())
                .hasSize(4)
                .allMatch(further -> further.arguments() != null);
        assertThat(values.size()).isEqualTo(1_000);
        for (int row = 0; row < values.size(); row++) {
            for (int i = 0; i < work.inputs().size(); i++) {
                assertThat(values.boxed(i, row))
                        .isEqualTo(work.inputs().get(i).function().apply(input.get(values.positions()[row])));
            }
        }
    }

    /** Functions that only give components are not called, which nobody can tell from the result. */
    @Test
    void givesComponentsAsFunctionsDo() throws Exception {
        ColumnRows rows = rows();
        for (SerializableFunction<Object, Object> key :
                List.of(of(Row::word), of(Row::number), of(row -> (long) row.number()))) {
            List<RowWork.Input> inputs = List.of(
                    new RowWork.Input(of(row -> (long) row.number()), RowWork.Kind.LONG),
                    new RowWork.Input(of(row -> (double) row.number()), RowWork.Kind.DOUBLE),
                    new RowWork.Input(null, RowWork.Kind.CALLED));
            RowWork work = new RowWork(List.of(), key, new SameValue(), inputs);
            assertThat(WorkPlan.of(rows.records(), work, false, false)
                            .orElseThrow()
                            .loops())
                    .isNull();
            RowValues values = new RowValues(work, 100);
            ColumnWork.of(rows, work, false).orElseThrow().run(rows, 700, 100, values);
            for (int i = 0; i < 100; i++) {
                Row row = new Row(700 + i, "w" + i % 10);
                assertThat(values.key(i)).isEqualTo(key.apply(row));
                assertThat(values.longs(0)[i]).isEqualTo(row.number());
                assertThat(values.doubles(1)[i]).isEqualTo(row.number());
            }
        }
    }

    @Test
    void leavesThreeToEightSumsToOneLoop() throws Exception {
        RowWork.Input sum = new RowWork.Input(of(row -> row.number() / 2.0), RowWork.Kind.SUMMAND);
        for (int sums : new int[] {2, 3, 10}) {
            RowWork work = new RowWork(List.of(), of(Row::word), new SameValue(), Collections.nCopies(sums, sum));
            WorkPlan plan = WorkPlan.of(rows().records(), work, false, false).orElseThrow();
            assertThat(plan.late()).hasSize(sums == 2 ? 0 : Math.min(sums, 8));
        }
    }

    @Test
    void takesAnyNumberOfInputs() throws Exception {
        ColumnRows rows = rows();
        List<RowWork.Input> inputs = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            int factor = i;
            inputs.add(new RowWork.Input(of(row -> (long) row.number() * factor), RowWork.Kind.LONG));
            inputs.add(new RowWork.Input(of(row -> row.number() / (factor + 1.0)), RowWork.Kind.DOUBLE));
        }
        SerializablePredicate<Object> odd = row -> ((Row) row).number() % 2 == 1;
        ColumnRows stepped = where(rows, odd);
        RowWork work = new RowWork(stepped.steps(), of(Row::word), new SameValue(), inputs);
        RowValues values = new RowValues(work, 100);
        ColumnWork.of(stepped, work, true).orElseThrow().run(stepped, 0, 100, values);
        for (int i = 0; i < 50; i++) {
            for (int factor = 0; factor < 9; factor++) {
                assertThat(values.longs(2 * factor)[i]).isEqualTo((2L * i + 1) * factor);
                assertThat(values.doubles(2 * factor + 1)[i]).isEqualTo((2 * i + 1) / (factor + 1.0));
            }
        }
    }

    /** Keys that only depend on some components are made once for each of their values. */
    @Test
    void keysHaveNumbers() throws Exception {
        ColumnRows rows = rows();
        SerializablePredicate<Object> odd = row -> ((Row) row).number() % 2 == 1;
        for (SerializableFunction<Object, Object> key : List.of(
                of(Row::word),
                of(row -> row.word() + row.number() / 1000),
                of(row -> new Row(row.number() % 3, row.word())))) {
            for (ColumnRows stepped : List.of(rows, where(rows, odd))) {
                RowWork work = new RowWork(
                        stepped.steps(),
                        key,
                        new SameValue(),
                        List.of(new RowWork.Input(of(row -> (long) row.number()), RowWork.Kind.LONG)));
                RowValues values = new RowValues(work, 200);
                ColumnWork.of(stepped, work, true).orElseThrow().run(stepped, 900, 200, values);
                assertThat(values.numbering()).isInstanceOf(KeyNumbers.class);
                Map<Long, Object> keys = new HashMap<>();
                for (int i = 0; i < values.size(); i++) {
                    int number = stepped == rows ? 900 + i : 901 + 2 * i;
                    assertThat(values.longs(0)[i]).isEqualTo(number);
                    assertThat(values.key(i)).isEqualTo(key.apply(new Row(number, "w" + number % 10)));
                    Object same = keys.put(values.keyNumbers()[i], values.key(i));
                    assertThat(same == null || same.equals(values.key(i))).isTrue();
                }
                assertThat(values.size()).isEqualTo(stepped == rows ? 200 : 100);
            }
        }
    }

    @Test
    void numbersAreKeysWithoutObjects() throws Exception {
        ColumnRows rows = rows();
        RowWork integers = work(rows, of(Row::number));
        RowValues values = new RowValues(integers, 100);
        ColumnWork.of(rows, integers, false).orElseThrow().run(rows, 0, 100, values);
        assertThat(values.numberKeys()).isEqualTo(Integer.class);
        assertThat(values.key(7)).isEqualTo(7);
        RowWork mixed = work(rows, of(row -> row.number() % 2 == 0 ? (Object) (long) row.number() : row.number()));
        ColumnWork.of(rows, mixed, false).orElseThrow().run(rows, 0, 100, values);
        assertThat(values.numberKeys()).isNull();
        assertThat(values.key(7)).isEqualTo(7);
        assertThat(values.key(8)).isEqualTo(8L);
    }

    @Test
    void stepsComeFirst() throws Exception {
        SerializablePredicate<Object> even = row -> ((Row) row).number() % 2 == 0;
        ColumnRows rows = mapped(where(rows(), even), of(row -> new Row(row.number() + 1, row.word())));
        RowWork work = work(rows, of(Row::number));
        RowValues values = new RowValues(work, 100);
        ColumnWork.of(rows, work, false).orElseThrow().run(rows, 10, 100, values);
        assertThat(values.size()).isEqualTo(50);
        assertThat(values.key(3)).isEqualTo(17);
    }

    /** What is left of rows goes to a sink one by one, until that wants no more. */
    @Test
    void stepsAloneAreDoneInALoop() throws Exception {
        ColumnRows rows = rows();
        SerializablePredicate<Object> even = row -> ((Row) row).number() % 2 == 0;
        List<Object> left = new ArrayList<>();
        assertThat(where(rows, even).push(left::add)).isEqualTo(ROWS);
        assertThat(left).hasSize(ROWS / 2).startsWith(new Row(0, "w0"), new Row(2, "w2"));
        left.clear();
        ColumnRows halves = mapped(where(rows, even), of(row -> row.number() / 2));
        int reached = halves.push(row -> left.add(row) && left.size() < 3);
        assertThat(reached).isEqualTo(~5);
        assertThat(left).containsExactly(0, 1, 2);
        assertThat(rows.push(left::add)).as("without steps").isZero();
    }

    record Both(Row row, String word) {}

    /** What only takes rows apart, and puts parts together, is no step: the rows are seen otherwise. */
    @Test
    void functionsThatOnlyTakeRowsApartAreNotCalled() throws Exception {
        ColumnRows rows = rows();
        SerializablePredicate<Object> even = row -> ((Row) row).number() % 2 == 0;
        ColumnRows pairs = mapped(where(rows, even), of(row -> new Pair<>(row.number(), row)));
        SerializableFunction<Object, Object> both = pair -> {
            Row row = (Row) ((Pair<?, ?>) pair).right();
            return new Both(row, row.word());
        };
        for (ColumnRows given :
                List.of(pairs, mapped(pairs, both), mapped(mapped(pairs, both), row -> ((Both) row).row()))) {
            assertThat(given.isMapped()).isFalse();
            assertThat(given.steps()).hasSize(1);
        }
        List<Object> left = new ArrayList<>();
        assertThat(mapped(pairs, both).push(left::add)).isEqualTo(ROWS);
        assertThat(left)
                .hasSize(ROWS / 2)
                .startsWith(new Both(new Row(0, "w0"), "w0"), new Both(new Row(2, "w2"), "w2"));
        assertThat(mapped(rows, of(row -> new Pair<>(row.number(), row))).row(7))
                .isEqualTo(new Pair<>(7, new Row(7, "w7")));

        RowWork work = new RowWork(
                List.of(),
                pair -> ((Pair<?, ?>) pair).key(),
                pair -> ((Pair<?, ?>) pair).value(),
                List.of(new RowWork.Input(of(row -> (long) row.number()), RowWork.Kind.LONG)));
        ColumnRows keyed = mapped(rows, of(row -> new Pair<>(row.word(), row)));
        assertThat(WorkPlan.of(keyed.records(), work, false, false)
                        .orElseThrow()
                        .loops())
                .isNull();
        RowValues values = new RowValues(work, 100);
        ColumnWork.of(keyed, work, false).orElseThrow().run(keyed, 500, 100, values);
        assertThat(values.key(3)).isEqualTo("w3");
        assertThat(values.longs(0)[3]).isEqualTo(503);
    }

    @Test
    void numbersThatAreOnlyComputedBecomeColumns() throws Exception {
        ColumnRows rows = rows();
        SerializableFunction<Object, Object> function =
                of(row -> new Pair<>(row.word(), row.number() > 2 ? row.number() / 2.0 : -1));
        ColumnRows computed = mapped(rows, function);
        assertThat(computed.isMapped()).isFalse();
        for (int at = 0; at < rows.size(); at++) {
            assertThat(computed.row(at)).isEqualTo(function.apply(rows.row(at)));
        }
        SerializableFunction<Object, Object> memoized =
                of(row -> new Pair<>(row.word().trim(), row));
        ColumnRows trimmed = mapped(rows, memoized);
        assertThat(trimmed.isMapped()).isFalse();
        for (int at = 0; at < rows.size(); at++) {
            assertThat(trimmed.row(at)).isEqualTo(memoized.apply(rows.row(at)));
        }
        assertThat(mapped(rows, of(row -> 1 / (row.number() - 3))).isMapped())
                .as("what fails is left to fail at its row")
                .isTrue();
    }

    /** They are called where they do anything else, if only by what a cast or an accessor of the program's does. */
    @Test
    void functionsThatDoMoreAreCalled() throws Exception {
        ColumnRows rows = rows();
        List<Object> seen = new ArrayList<>();
        for (SerializableFunction<Object, Object> function : List.of(
                of(row -> row.number() + System.nanoTime()),
                of(row -> row.number() == 3 ? row : row.word()),
                of(row -> new Own(row.number())),
                row -> {
                    seen.add(row);
                    return row;
                },
                row -> (String) ((Pair<?, ?>) row).key())) {
            assertThat(mapped(rows, function).isMapped()).isTrue();
        }
        assertThat(seen).isEmpty();
        ColumnRows own = mapped(rows, of(row -> new Pair<>(row, row.word())));
        assertThat(mapped(own, pair -> System.identityHashCode(((Pair<?, ?>) pair).key()))
                        .isMapped())
                .isTrue();
    }

    private static Optional<FunctionKey> keyOf(URI captured) {
        return FunctionKey.of(of(row -> row.word().equals(captured.toString())));
    }

    @Test
    void capturedValuesThatAreEqualButDistinguishableShareNoLoop() {
        assertThat(keyOf(URI.create("a/%2f"))).isPresent().isEqualTo(keyOf(URI.create("a/%2f")));
        assertThat(keyOf(URI.create("a/%2f"))).isNotEqualTo(keyOf(URI.create("a/%2F")));
    }

    record Own(int number) {
        Own {
            number = Math.abs(number);
        }
    }

    @Test
    void aFailureTellsItsRow() throws Exception {
        ColumnRows rows = rows();
        RowWork work = work(rows, of(row -> 1 / (row.number() - 1234)));
        assertThatThrownBy(() ->
                        ColumnWork.of(rows, work, false).orElseThrow().run(rows, 1000, 1000, new RowValues(work, 1000)))
                .isInstanceOfSatisfying(FailedRowException.class, e -> {
                    assertThat(e.reason()).isInstanceOf(ArithmeticException.class);
                    assertThat(rows.row(e)).isEqualTo(new Row(1234, "w4"));
                });
    }

    /** Loops are kept for the next tasks, which have functions of their own. */
    @Test
    void functionsThatHoldWhatMayChangeHaveNone() throws Exception {
        ColumnRows rows = rows();
        int[] state = {0};
        String constant = "x";
        assertThat(ColumnWork.of(rows, work(rows, of(row -> state[0]++)), false))
                .isEmpty();
        assertThat(ColumnWork.of(rows, work(rows, of(row -> row.word() + constant)), false))
                .isPresent();
        Optional<RowWork> twice = Optional.of(work(rows, of(row -> row.word() + constant)));
        assertThat(twice.flatMap(RowWork::identity)).isPresent();
    }
}

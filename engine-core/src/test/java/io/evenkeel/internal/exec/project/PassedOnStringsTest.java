package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A map that chooses between strings or records returns the rows of a plain loop, and keeps them in columns. */
@SuppressWarnings("NullAway") // components may be null
final class PassedOnStringsTest {

    private static final int ROWS = 10_000;

    record Account(long id, String name, String email, BigDecimal balance) {}

    /** Collects rows as a file would, and counts those that arrive in columns. */
    private static final class Results implements ColumnSink {
        private final List<@Nullable Object> rows = new ArrayList<>();
        private int inColumns;

        @Override
        public boolean accept(Object row) {
            return rows.add(row);
        }

        @Override
        public boolean encodesStrings() {
            return true;
        }

        @Override
        public int acceptAll(ColumnRows batch) throws Exception {
            inColumns += batch.isMapped() ? 0 : batch.size();
            return batch.push(this);
        }
    }

    /** One value in ten is null, and some strings equal the placeholder. */
    private static List<Account> accounts(long seed) {
        Random random = new Random(seed);
        List<Account> accounts = new ArrayList<>();
        for (int id = 0; id < ROWS; id++) {
            accounts.add(new Account(
                    id,
                    random.nextInt(10) == 0 ? null : random.nextInt(50) == 0 ? "?" : "näme " + random.nextLong(),
                    random.nextInt(10) == 0 ? null : "\uD800@".repeat(random.nextInt(4)),
                    random.nextInt(10) == 0 ? null : BigDecimal.TEN.pow(random.nextInt(25))));
        }
        return accounts;
    }

    /** Maps the rows that pass a filter, and returns how many were in batches whose results stayed in columns. */
    private static int check(List<Account> accounts, SerializableFunction<Account, ?> function) throws Exception {
        CachedBatches builder = new CachedBatches(new ObjectSizes(), TestBatches.CODECS);
        for (Account account : accounts) {
            builder.add(account);
        }
        Results results = new Results();
        SerializablePredicate<Account> filter = account -> account.id() % 7 != 0;
        ColumnSink sink = new StepSink.Filtering(filter, new StepSink.Mapping(function, results));
        CachedBatch.Reader reader = new CachedBatch.Reader();
        for (CachedBatch batch : builder.finish()) {
            ColumnRows rows = reader.open(batch);
            rows.pushEach(rows.offer(0, sink), sink);
        }
        List<Object> expected = new ArrayList<>();
        for (Account account : accounts) {
            if (filter.test(account)) {
                expected.add(function.apply(account));
            }
        }
        assertThat(results.rows).isEqualTo(expected);
        return results.inColumns;
    }

    private static Account swapped(Account account) {
        return new Account(-account.id(), account.email(), account.name(), account.balance());
    }

    @Test
    void choicesOfStringsAndRecordsStayInColumns() {
        List<SerializableFunction<Account, ?>> functions = List.of(
                account -> Pair.of(account.id(), account.id() % 3 == 0 ? null : account.name()),
                account -> Pair.of(account.id(), account.name() == null ? "unknown" : account.name()),
                account -> Pair.of(account.id() % 2 == 0 ? account.name() : account.email(), account.name()),
                account -> Pair.of(account.id(), account.id() < ROWS / 2 ? account.name() : account.email()),
                account -> account.id() % 5 == 0 ? swapped(account) : Objects.requireNonNull(account),
                account -> Pair.of(account.id(), account.name() == null ? swapped(account) : account));
        assertAllInColumns(functions);
    }

    @Test
    void aStringWhoseContentIsReadGetsNoPlaceholder() {
        assertAllInColumns(List.of(
                account -> Pair.of(account.id(), "?".equals(account.name()) ? account.email() : account.name()),
                account -> Pair.of(account.id(), (account.id() % 2 == 0 ? account.name() : account.email()) + "!"),
                account -> Pair.of(account.id(), account.id() % 2 == 0 ? account.name() : account.name() + "!"),
                account -> Objects.hashCode(account.name()) % 2 == 0 ? swapped(account) : account));
    }

    private static void assertAllInColumns(List<SerializableFunction<Account, ?>> functions) {
        Seeds.each("PassedOnStringsTest", 2, seed -> {
            List<Account> accounts = accounts(seed);
            for (SerializableFunction<Account, ?> function : functions) {
                assertThat(check(accounts, function))
                        .as("function %d", functions.indexOf(function))
                        .isEqualTo(ROWS);
            }
        });
    }

    @Test
    void columnsAreComputedOnlyOnceForASinkThatDeclinesThem() throws Exception {
        CachedBatches builder = new CachedBatches(new ObjectSizes(), TestBatches.CODECS);
        for (Account account : accounts(1)) {
            builder.add(account);
        }
        List<Boolean> wereComputed = new ArrayList<>();
        ColumnSink declining = new ColumnSink() {
            @Override
            public boolean accept(Object row) {
                return true;
            }

            @Override
            public int acceptAll(ColumnRows batch) {
                wereComputed.add(!batch.isMapped());
                return 0;
            }
        };
        SerializableFunction<Account, Long> doubled = account -> 2 * account.id();
        ColumnSink sink = new StepSink.Mapping(doubled, declining);
        ColumnRows rows = new CachedBatch.Reader().open(builder.finish().get(0));
        rows.offer(0, sink);
        rows.offer(0, sink);
        assertThat(wereComputed).containsExactly(true, false);
    }

    @Test
    void aRecordThatMayBeNullStaysInColumns() throws Exception {
        assertThat(check(accounts(1), account -> Pair.of(1, account.id() % 5 == 0 ? null : swapped(account))))
                .isEqualTo(ROWS);
        assertThat(check(
                        accounts(1),
                        account -> Pair.of(
                                1, account.id() % 5 == 0 ? null : account.id() % 5 == 1 ? account : swapped(account))))
                .isEqualTo(ROWS);
    }

    @Test
    void stringsThatAreTooLongToCopyArePassedRowByRow() throws Exception {
        String name = "n".repeat(3_000);
        List<Account> accounts = accounts(1).stream()
                .map(account -> new Account(account.id(), name, account.email(), account.balance()))
                .toList();
        assertThat(check(accounts, account -> account.id() % 5 == 0 ? swapped(account) : account))
                .isLessThan(ROWS);
    }
}

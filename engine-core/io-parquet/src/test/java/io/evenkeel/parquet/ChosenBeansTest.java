package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.record.Pair;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A map that returns its input bean or a new one stays in columns up to the file, with its enums. */
@SuppressWarnings("NullAway") // fields may be null
final class ChosenBeansTest {
    private static final int ROWS = 6_000;

    enum Tier {
        BASIC,
        PLUS {
            @Override
            public String toString() {
                return "not its name";
            }
        },
        CLOSED
    }

    static final class Account {
        int id;
        Tier tier;

        static Account of(int id, Tier tier) {
            Account account = new Account();
            account.id = id;
            account.tier = tier;
            return account;
        }

        @Override
        public String toString() {
            return id + " " + tier;
        }
    }

    private static Account account(int id) {
        return Account.of(id, id < 700 || id % 5 == 0 ? null : Tier.values()[id % 2]);
    }

    private static Account updated(Account account) {
        return account.id % 3 == 1 ? Account.of(-account.id, Tier.CLOSED) : account;
    }

    @Test
    void theChoiceIsWrittenFromColumnsUnlessItMayBeReturnedTwice(@TempDir Path directory) {
        List<Account> accounts =
                IntStream.range(0, ROWS).mapToObj(ChosenBeansTest::account).toList();
        String input = directory.resolve("input").toString();
        String output = directory.resolve("output").toString();
        LongAdder rowWise = new LongAdder();
        try (EngineSession session = CountingSession.start(new LongAdder())) {
            ParquetFiles.write(session.of(accounts), input).saveRecords(Account.class);
        }
        try (EngineSession session = CountingSession.start(rowWise)) {
            ParquetFiles.write(
                            ParquetFiles.read(session, input)
                                    .records(Account.class)
                                    .map(ChosenBeansTest::updated),
                            output)
                    .saveRecords(Account.class);
        }
        assertThat(rowWise.sum()).isZero();
        try (EngineSession session = CountingSession.start(rowWise)) {
            Dataset<Account> written = ParquetFiles.read(session, output).records(Account.class);
            assertThat(written.collect().toString())
                    .isEqualTo(accounts.stream()
                            .map(ChosenBeansTest::updated)
                            .toList()
                            .toString());

            long aliased = ParquetFiles.read(session, input)
                    .records(Account.class)
                    .map(account -> Pair.of(account, updated(account)))
                    .filter(both -> {
                        both.key().id = ROWS;
                        return both.value().id == ROWS;
                    })
                    .count();
            assertThat(aliased).isEqualTo(ROWS / 3 * 2);
        }
    }
}

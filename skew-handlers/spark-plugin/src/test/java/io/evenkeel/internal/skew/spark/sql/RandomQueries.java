package io.evenkeel.internal.skew.spark.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;

/** Compares random queries with and without the extension, in a test or as a program on any Spark. Stateless. */
public final class RandomQueries {

    private RandomQueries() {}

    /** Takes the first seed and the number of queries, and fails unless each kind of operator was rewritten. */
    public static void main(String[] arguments) {
        compare(
                Long.parseLong(arguments[0]),
                Integer.parseInt(arguments[1]),
                List.of("FullOuter", "LeftOuter", "RightOuter", "LeftAnti", "Window", "Aggregate", "Sort:"));
    }

    static void compare(long firstSeed, int count, List<String> operators) {
        int rewritten = 0;
        List<AssertionError> failures = new ArrayList<>();
        List<String> rewrites = new ArrayList<>();
        for (long seed = firstSeed; seed < firstSeed + count; seed++) {
            try {
                List<String> own = compare(seed);
                rewrites.addAll(own);
                rewritten += own.isEmpty() ? 0 : 1;
            } catch (AssertionError failure) {
                failure.printStackTrace();
                failures.add(failure);
            }
            long done = seed + 1 - firstSeed;
            if (done % 50 == 0 || done == count) {
                System.out.println(done + " queries, " + rewritten + " rewritten, " + failures.size() + " failed");
            }
        }
        assertThat(failures).isEmpty();
        // About 65 % are rewritten, and each listed operator is split in at least 5 %.
        assertThat(rewritten).as("rewritten queries").isGreaterThanOrEqualTo((count - 1) / 2);
        for (String operator : operators) {
            assertThat(rewrites.stream().filter(line -> line.contains(operator)).count())
                    .as("rewrites of " + operator)
                    .isGreaterThanOrEqualTo(count / 100);
        }
    }

    private static List<String> compare(long seed) {
        RandomQuery query = new RandomQuery(seed);
        TwoSessions sessions = TwoSessions.SHARED;
        try {
            TwoSessions.Result result = sessions.actual(
                    query.settings(), () -> TwoSessions.unreportedRows(sessions.extended(), query.text()));
            TwoSessions.Result expected =
                    sessions.expected(() -> TwoSessions.unreportedRows(sessions.plain(), query.text()));
            result.assertSameRows(expected, "with " + query.settings());
            if (query.isSorted()) {
                assertThat(keys(result)).isEqualTo(keys(expected));
            }
            return result.rewrites();
        } catch (Exception | AssertionError e) {
            throw new AssertionError(
                    "replay with -Devenkeel.test.firstQuery=" + seed + " -Devenkeel.test.queries=1: " + query.text(),
                    e);
        }
    }

    private static List<String> keys(TwoSessions.Result result) {
        return result.rows().stream()
                .map(row -> row.substring(0, row.indexOf('|')))
                .toList();
    }
}

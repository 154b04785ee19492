package io.evenkeel.examples.table;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.Skew;
import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.internal.launcher.ExampleProgram;
import io.evenkeel.record.Pair;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Aggregates the rows of CSV files by columns, as {@code SELECT … GROUP BY} does. */
public final class CsvAggregate implements ExampleProgram {

    private static final String BY = "--by";
    private static final String AGG = "--agg";

    public static void main(String[] arguments) {
        new CsvAggregate().run(List.of(arguments), System.out);
    }

    @Override
    public String name() {
        return "aggregate";
    }

    @Override
    public String summary() {
        return "counts, sums and more over the rows of CSV files, by columns";
    }

    @Override
    public String usage() {
        return """
                --by COL[,COL] --agg MEASURE[,MEASURE] [--strategy STRATEGY] [--overwrite] [--partitions N] IN.csv OUT
                Groups the rows of IN (a file, directory or pattern) by the strings in the columns COL, and
                writes CSV files with a row for each group to the directory OUT: the columns COL, then a column for each
                MEASURE, named count or, for example, sum_price. The order of the rows is not defined.
                  count         the number of rows       count:COL     the number of rows in which COL is not empty
                  sum:COL       their sum                avg:COL       their mean
                  min:COL       the minimum              max:COL       the maximum
                  distinct:COL  the number of distinct strings
                  p95:COL       the smallest value that is at least as large as 95 % of the values (p1 to p99.99)
                An empty field is null: empty fields are one group, and every measure except count ignores them; with no values at
                all, count and distinct are 0 and the others are empty. "" is an empty string.
                Numbers are decimal (12, -0.5, 1e3). sum is exact, with arbitrary precision; avg is the exact mean as a double;
                in a column with a non-numeric value both fail. min, max and p95 put numbers, by their value, before
                other strings, by their code points, and return the original string.
                STRATEGY selects the handling of hot keys: auto (the default) takes a sample and works
                in two stages where it helps, salt always does, each group in ten parts first, and shuffle never. The result
                is the same.
                """ + TableArguments.USAGE;
    }

    @Override
    public void run(List<String> arguments, PrintStream out) {
        TableArguments job = TableArguments.parse(arguments, 2, BY, AGG, TableArguments.STRATEGY);
        String by = job.required(BY);
        String measuresText = job.required(AGG);
        Optional<Skew> skew = Strategy.ofAggregation(job.choice(TableArguments.STRATEGY, Strategy.OF_AGGREGATIONS));
        try (EngineSession session = EngineSession.builder().build()) {
            Table table = Table.read(session, job.operand(0), job.arguments());
            List<Integer> groups = table.places(by);
            List<Measure> measures = Measure.parse(measuresText, table);
            List<String> numbers = measures.stream()
                    .filter(Measure::ofNumbers)
                    .map(measure -> table.columns().get(measure.place()))
                    .toList();
            List<String> columns = new ArrayList<>();
            groups.forEach(place -> columns.add(table.columns().get(place)));
            measures.forEach(measure -> columns.add(measure.title()));
            Dataset<List<@Nullable Object>> rows = measured(table.rows(numbers), groups, measures, skew)
                    .map(group -> {
                        List<@Nullable Object> row = new ArrayList<>(group.key());
                        row.addAll(group.value());
                        return row;
                    });
            job.report(job.dealt(rows), job.operand(1)).saveRows(columns);
        }
    }

    /** Returns the values of all measures for each group. */
    private static KeyedDataset<List<@Nullable String>, List<@Nullable Object>> measured(
            Dataset<List<String>> rows, List<Integer> groups, List<Measure> measures, Optional<Skew> skew) {
        KeyedDataset<List<@Nullable String>, List<Tally>> tallies =
                rows.keyBy(row -> Table.select(row, groups)).mapValues(row -> Tally.of(row, measures));
        SerializableBiFunction<List<Tally>, List<Tally>, List<Tally>> together =
                (one, other) -> Tally.together(one, other, measures);
        KeyedDataset<List<@Nullable String>, List<@Nullable Object>> result = skew.map(tallies::withSkew)
                .orElse(tallies)
                .reduceByKey(together)
                .mapValues(found -> results(found, measures));
        for (int i = 0; i < measures.size(); i++) {
            int place = i;
            Measure measure = measures.get(i);
            if (!measure.isTallied()) {
                Object ofNothing = measure.kind() == Measure.Kind.DISTINCT ? 0L : null;
                result = result.leftOuterJoin(apart(rows, groups, measure))
                        .mapValues(pair -> with(pair.key(), place, pair.value() == null ? ofNothing : pair.value()));
            }
        }
        return result;
    }

    private static List<@Nullable Object> results(List<Tally> tallies, List<Measure> measures) {
        List<@Nullable Object> results = new ArrayList<>(measures.size());
        for (int i = 0; i < measures.size(); i++) {
            results.add(tallies.get(i).result(measures.get(i).kind()));
        }
        return results;
    }

    private static List<@Nullable Object> with(List<@Nullable Object> results, int place, @Nullable Object value) {
        List<@Nullable Object> changed = new ArrayList<>(results);
        changed.set(place, value);
        return changed;
    }

    /** Returns a measure that needs all values of a group. Each distinct value is shuffled once, with its count. */
    private static KeyedDataset<List<@Nullable String>, Object> apart(
            Dataset<List<String>> rows, List<Integer> groups, Measure measure) {
        int place = measure.place();
        KeyedDataset<List<@Nullable String>, Pair<String, Long>> counted = rows.filter(row -> row.get(place) != null)
                .keyBy(row -> new Pair<>(Table.select(row, groups), row.get(place)))
                .mapValues(row -> 1L)
                .reduceByKey(Long::sum)
                .keyBy(value -> value.key().key())
                .mapValues(value -> new Pair<>(value.key().value(), value.value()));
        if (measure.kind() == Measure.Kind.DISTINCT) {
            return counted.mapValues(value -> 1L).reduceByKey(Long::sum).mapValues(count -> count);
        }
        return counted.groupByKey().mapValues(values -> GroupQuantile.of(values, measure.fraction()));
    }
}

package io.evenkeel.perf.workload;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summarizingDouble;

import java.io.IOException;
import java.util.DoubleSummaryStatistics;
import java.util.Map;

/** The table queries, written with Java's streams as a programmer would without an engine. Stateless. */
public final class StreamPrograms {

    private StreamPrograms() {}

    /**
     * Runs a workload's program.
     *
     * @throws IllegalArgumentException if the workload has none
     */
    public static Digest run(RunRequest request, RunMeter meter) throws Exception {
        StreamTables tables = new StreamTables(request, ",", 1);
        return switch (request.workload()) {
            case "W9" -> GroupStreams.run(() -> tables.list(GroupQuestions.TABLE, GroupRow::of), meter);
            case "W10" -> JoinStreams.run(tables, meter);
            case "W11" -> stations(new StreamTables(request, ";", 0));
            case "W12" -> new TpchStreams(tables).run(meter);
            default -> throw new IllegalArgumentException("there is no program with streams for " + request.workload());
        };
    }

    private static Digest stations(StreamTables tables) throws IOException {
        Map<String, DoubleSummaryStatistics> stations = tables.read(
                StationWorkload.TABLE,
                fields -> new Reading(fields.text(0), fields.number(1)),
                readings -> readings.collect(groupingBy(Reading::station, summarizingDouble(Reading::temperature))));
        return Digest.ofRows(
                stations.entrySet(),
                station -> Digest.hashOf(
                        station.getKey(),
                        station.getValue().getMin(),
                        station.getValue().getAverage(),
                        station.getValue().getMax()));
    }
}

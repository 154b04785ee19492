package io.evenkeel.perf.workload;

import static io.evenkeel.aggregate.Aggregators.statistics;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import java.io.IOException;
import java.util.List;

/** W11: the "one billion row challenge", with fewer rows. Stateless. */
final class StationWorkload implements TableQuestions {

    /** The table's name. */
    static final String TABLE = "stations";

    private static final char SEPARATOR = ';';

    @Override
    public String name() {
        return "W11";
    }

    @Override
    public String title() {
        return "stations";
    }

    @Override
    public String summary() {
        return "minimum, mean and maximum temperature by station, of 100,000,000 lines like 'Hamburg;12.0'";
    }

    @Override
    public List<String> variants() {
        return List.of("text", "csv", "parquet");
    }

    @Override
    public void prepare(RunRequest request) throws IOException {
        TableFiles.make(
                request,
                TABLE,
                Reading.class,
                session -> session.range(0, request.records()).map(row -> Reading.of(row)),
                writer -> writer.separator(SEPARATOR).withoutHeader());
    }

    @Override
    public Digest run(EngineSession session, RunRequest request, RunMeter meter) {
        String file = request.table(TABLE).toString();
        Dataset<Reading> readings = switch (request.variant()) {
            case "text" -> session.textFile(file).map(StationWorkload::reading);
            case "csv" -> session.csv(file).separator(SEPARATOR).withoutHeader().records(Reading.class);
            default -> TableFiles.read(session, request, TABLE, Reading.class);
        };
        return Digest.ofRows(
                readings.keyBy(Reading::station)
                        .aggregate(statistics(Reading::temperature))
                        .collect(),
                station -> Digest.hashOf(
                        station.key(),
                        station.value().min(),
                        station.value().mean(),
                        station.value().max()));
    }

    private static Reading reading(String line) {
        int end = line.indexOf(SEPARATOR);
        return new Reading(line.substring(0, end), Double.parseDouble(line.substring(end + 1)));
    }
}

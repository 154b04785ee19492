package io.evenkeel.iceberg;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.Fingerprints;
import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.parquet.PositionedRows;
import io.evenkeel.internal.parquet.TableFile;
import io.evenkeel.internal.parquet.TableFiles;
import io.evenkeel.internal.parquet.TableRows;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.record.Decimal;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.expressions.Literal;
import org.apache.iceberg.mapping.MappingUtil;
import org.apache.iceberg.mapping.NameMappingParser;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Schema evolution, time travel, pruning, deletes and what is rejected. */
@Tag("large")
class IcebergReadTest extends TableFixture {

    record Place(@Nullable String city, int zip) {}

    record Before(
            int id,
            String name,
            float score,
            @Nullable Place place,
            List<Integer> tags,
            @Nullable String gone) {}

    record Id(long id) {}

    enum Size {
        S,
        L
    }

    record Sized(int id, @Nullable String size, @Nullable Integer count) {}

    record Strict(int id, Size size, int count) {}

    record Nested(int id, Size size, List<String> tags) {}

    record Loose(int id, String size, List<String> tags) {}

    record Types1(
            byte tiny,
            short small,
            BigInteger big,
            @Decimal(precision = 20, scale = 3) BigDecimal amount,
            UUID uuid,
            LocalDate day,
            LocalTime time,
            LocalDateTime local,
            Instant instant,
            OffsetDateTime offset,
            Size size,
            Map<String, List<Place>> places,
            Optional<Boolean> flag) {}

    private String ids(long count, String... partitioning) {
        String table = newLocation();
        IcebergTables.write(session.range(0, count).map(Id::new), table)
                .partitionBy(partitioning)
                .saveRecords(Id.class);
        return table;
    }

    @Test
    void replacingAUsedColumnChangesTheFingerprintOfASnapshot() {
        String table = newLocation();
        Before row = new Before(1, "ann", 0.5f, new Place("Bern", 3000), List.of(7), "old");
        IcebergTables.write(session.of(List.of(row)), table).saveRecords(Before.class);
        IcebergInput input = IcebergTables.read(session, table);
        IcebergInput filtered = input.where(column("name").isNotNull());
        List<Integer> ofIds = Fingerprints.of(input.records(Id.class));
        List<Integer> ofFiltered = Fingerprints.of(filtered.records(Id.class));
        List<Integer> ofPlaces = Fingerprints.of(input.rows("place"));
        List<Integer> ofAll = Fingerprints.of(input.records(Before.class));

        Table library = load(table);
        library.updateSchema()
                .renameColumn("name", "former")
                .deleteColumn("place.city")
                .commit();
        library.updateSchema()
                .renameColumn("gone", "name")
                .addColumn("place", "city", Types.StringType.get())
                .updateColumn("id", Types.LongType.get())
                .commit();

        assertThat(Fingerprints.of(input.records(Id.class))).isEqualTo(ofIds);
        assertThat(Fingerprints.of(filtered.records(Id.class))).isNotEqualTo(ofFiltered);
        assertThat(Fingerprints.of(input.rows("place"))).isNotEqualTo(ofPlaces);
        IcebergInput fixed = input.snapshot(library.currentSnapshot().snapshotId());
        assertThat(Fingerprints.of(fixed.records(Before.class))).isEqualTo(ofAll);

        library.updateSchema().renameColumn("id", "number").commit();
        library.updateSchema().addColumn("id", Types.LongType.get()).commit();
        assertThat(Fingerprints.of(input.records(Id.class))).isNotEqualTo(ofIds);
    }

    @Test
    void promotingAUsedColumnChangesTheFingerprintOfASnapshot() {
        String table = newLocation();
        Before row = new Before(1, "ann", 0.1f, new Place("Bern", 3000), List.of(7), "old");
        IcebergTables.write(session.of(List.of(row)), table).saveRecords(Before.class);
        IcebergInput input = IcebergTables.read(session, table);
        List<Integer> ofIds = Fingerprints.of(input.maps("id"));
        List<Integer> ofScores = Fingerprints.of(input.rows("score"));
        List<Integer> ofNames = Fingerprints.of(input.rows("name"));

        Table library = load(table);
        library.updateSchema()
                .updateColumn("id", Types.LongType.get())
                .updateColumn("score", Types.DoubleType.get())
                .commit();

        assertThat(Fingerprints.of(input.maps("id"))).isNotEqualTo(ofIds);
        assertThat(Fingerprints.of(input.rows("score"))).isNotEqualTo(ofScores);
        assertThat(Fingerprints.of(input.rows("name"))).isEqualTo(ofNames);
        IcebergInput fixed = input.snapshot(library.currentSnapshot().snapshotId());
        assertThat(Fingerprints.of(fixed.rows("score"))).isEqualTo(ofScores);
    }

    @Test
    void columnsAreReadByFieldId() {
        String table = newLocation();
        Before row = new Before(1, "ann", 0.5f, new Place("Bern", 3000), List.of(7), "old");
        IcebergTables.write(session.of(List.of(row)), table)
                .tableProperty("format-version", "3")
                .saveRecords(Before.class);
        Table library = load(table);
        long first = library.currentSnapshot().snapshotId();
        library.updateSchema()
                .renameColumn("name", "title")
                .deleteColumn("gone")
                .deleteColumn("place.city")
                .updateColumn("id", Types.LongType.get())
                .updateColumn("score", Types.DoubleType.get())
                .updateColumn("tags.element", Types.LongType.get())
                .commit();
        library.updateSchema()
                .addColumn("gone", Types.StringType.get())
                .addColumn("name", Types.DateType.get(), Literal.of(1))
                .addColumn("place", "city", Types.StringType.get())
                .commit();

        IcebergInput input = IcebergTables.read(session, table);
        Map<String, @Nullable Object> place = new HashMap<>(Map.of("zip", 3000));
        place.put("city", null);
        assertThat(input.rows().collect())
                .containsExactly(Arrays.asList(1L, "ann", 0.5, place, List.of(7L), null, LocalDate.of(1970, 1, 2)));
        assertThat(input.where(column("title").equalTo("ann").and(column("gone").isNull()))
                        .rows("id")
                        .count())
                .isOne();
        assertThat(input.where(column("name").greaterThan("1970-01-02"))
                        .rows("id")
                        .count())
                .isZero();
        assertThat(input.snapshot(first)
                        .where(column("gone").equalTo("old"))
                        .records(Before.class)
                        .collect())
                .containsExactly(row);
        assertThat(input.records().first().get("title")).isEqualTo("ann");
        assertThatThrownBy(() -> input.records(Before.class))
                .hasMessageContaining("column 'id'")
                .hasMessageContaining("Long");
    }

    @Test
    void everyTypeIsReadBackEqualAlsoAsAPartition() {
        Types1 row = new Types1(
                (byte) -3,
                (short) 300,
                BigInteger.TEN.pow(30).negate(),
                new BigDecimal("-12.345"),
                new UUID(-1, 2),
                LocalDate.of(1500, 1, 1),
                LocalTime.of(1, 2, 3),
                LocalDateTime.of(1969, 12, 31, 23, 59, 59, 1000),
                Instant.ofEpochSecond(-1, 1000),
                OffsetDateTime.parse("2026-01-01T00:00+02:00"),
                Size.L,
                Map.of("a", List.of(new Place(null, 1))),
                Optional.empty());
        String table = newLocation();
        IcebergTables.write(session.of(List.of(row)), table)
                .partitionBy(
                        "tiny", "amount", "uuid", "day", "local", "hour(instant)", "size", "flag", "bucket(4, big)")
                .saveRecords(Types1.class);
        assertThat(IcebergTables.read(session, table).records(Types1.class).collect())
                .containsExactly(row);

        String copy = newLocation();
        IcebergTables.write(IcebergTables.read(session, table).records(), copy).saveRecords();
        assertThat(IcebergTables.read(session, copy).records(Types1.class).collect())
                .containsExactly(row);
    }

    @Test
    void tagsBranchesAndTimesChooseASnapshot() {
        String table = ids(3);
        Snapshot first = load(table).currentSnapshot();
        load(table)
                .manageSnapshots()
                .createTag("v1", first.snapshotId())
                .createBranch("audit", first.snapshotId())
                .commit();
        IcebergTables.write(session.range(3, 5).map(Id::new), table)
                .mode(SaveMode.APPEND)
                .saveRecords(Id.class);

        IcebergInput input = IcebergTables.read(session, table);
        assertThat(Stream.of(
                                input,
                                input.branch("main"),
                                input.tag("v1"),
                                input.branch("audit"),
                                input.asOf(Instant.ofEpochMilli(first.timestampMillis())),
                                IcebergTables.read(session, table + "/metadata/v1.metadata.json"))
                        .map(each -> each.records(Id.class).count()))
                .containsExactly(5L, 5L, 3L, 3L, 3L, 3L);
        assertThatThrownBy(() -> input.tag("audit").rows()).hasMessageContaining("no tag 'audit'; it has [v1]");
        assertThatThrownBy(() -> input.tag("v1").snapshot(1)).hasMessageContaining("remove one");
        assertThatThrownBy(() -> input.snapshot(1).rows()).hasMessageContaining(table);
        assertThatThrownBy(() -> IcebergTables.read(session, newLocation()).rows())
                .hasMessageContaining("there is no Iceberg table");
    }

    @Test
    void predicatesSkipPartitionsAndFiles() {
        IcebergInput input = IcebergTables.read(session, ids(100, "truncate(10, id)"));
        Dataset<Id> some = input.where(column("id").between(25, 39)).records(Id.class);
        assertThat(some.explain()).contains("2 of 10 data files are read");
        assertThat(some.count()).isEqualTo(15);
        assertThat(input.where(column("id")
                                .in(LongStream.range(90, 20_000).boxed().toList()))
                        .rows()
                        .count())
                .isEqualTo(10);
        assertThatThrownBy(() -> input.where(column("di").isNull()).rows()).hasMessageContaining("no column 'di'");
    }

    @Test
    void anInterruptedWriteIsNotResumedFromAnotherSnapshot() throws SQLException {
        String table = ids(100, "truncate(50, id)");
        String url = "jdbc:sqlite:" + root.resolve("resumed.db");
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE ids (id BIGINT CHECK (id <> 99))");
        }
        Runnable copy = () -> IcebergTables.read(session, table)
                .records(Id.class)
                .writeJdbc(() -> DriverManager.getConnection(url))
                .runId("copy")
                .insert("ids", Id.class);
        assertThatThrownBy(copy::run).hasMessageContaining("CHECK");

        // The data files stay the same, and the row 1 may already be in the database.
        IcebergTables.write(session.of(List.<Id>of()), table)
                .overwriteWhere(column("id").in(1, 99))
                .saveRecords(Id.class);
        assertThatThrownBy(copy::run).hasMessageContaining("from other input");
    }

    @Test
    void theOptimizerKnowsTheSizeOfAScan() {
        try (EngineSession eager = EngineSession.builder()
                .master("local[1]")
                .config("evenkeel.join.broadcast.minOtherFiles", "10k")
                .build()) {
            Dataset<Id> small = IcebergTables.read(eager, ids(1)).records(Id.class);
            Dataset<Id> large = IcebergTables.read(eager, ids(50_000)).records(Id.class);
            assertThat(large.keyBy(Id::id).join(small.keyBy(Id::id)).explain()).contains("side broadcast");
        }
    }

    @Test
    void deletedRowsAreNotConverted() {
        String flat = newLocation();
        IcebergTables.write(
                        session.of(List.of(new Sized(1, "S", 1), new Sized(2, "?", null), new Sized(3, "L", 3)))
                                .coalesce(1),
                        flat)
                .saveRecords(Sized.class);
        IcebergTables.write(session.of(List.of(new Sized(2, "L", 2))), flat)
                .upsertBy("id")
                .saveRecords(Sized.class);
        assertThat(IcebergTables.read(session, flat)
                        .records(Strict.class)
                        .map(Strict::count)
                        .collect())
                .containsExactlyInAnyOrder(1, 2, 3);

        String nested = newLocation();
        IcebergTables.write(
                        session.of(List.of(new Loose(1, "?", List.of("a")), new Loose(2, "S", List.of("b"))))
                                .coalesce(1),
                        nested)
                .saveRecords(Loose.class);
        IcebergTables.write(session.of(List.<Loose>of()), nested)
                .overwriteWhere(column("id").equalTo(1))
                .saveRecords(Loose.class);
        assertThat(IcebergTables.read(session, nested).records(Nested.class).collect())
                .containsExactly(new Nested(2, Size.S, List.of("b")));
    }

    @Test
    void equalityDeletesThatDoNotFitInMemoryAreAppliedInBlocks() throws IOException {
        String table = ids(100);
        deleteByEquality(
                table, LongStream.range(0, 50).mapToObj(id -> new Id(2 * id)).toList(), "id");
        List<Object> left = new ArrayList<>();
        try (IcebergSnapshot snapshot = IcebergSnapshot.open(TableAddress.ofLocation(table), Version.CURRENT)) {
            TableRows rows = TableRows.lists(snapshot.schema(), List.of("id"));
            for (TableFile file : snapshot.files(rows)) {
                EqualityDeletes all = ((IcebergDeletes) Objects.requireNonNull(file.deletes()))
                        .equalities()
                        .get(0);
                IcebergDeletes small =
                        new IcebergDeletes(List.of(), List.of(new EqualityDeletes(all.keys(), all.locations(), 700)));
                try (PositionedRows scan =
                        TableFiles.scan(rows, new TableFile(file.location(), file.end(), Map.of(), small, false))) {
                    for (List<@Nullable Object> row = scan.next(); row != null; row = scan.next()) {
                        left.add(row.get(0));
                    }
                }
            }
        }
        assertThat(left)
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.range(0, 50).map(id -> 2 * id + 1).boxed().toList());
    }

    @Test
    void importedFilesAreReadByTheNameMapping() throws IOException {
        String table = ids(0);
        String plain = newLocation();
        ParquetFiles.write(session.range(0, 4).map(Id::new).coalesce(1), plain).saveRecords(Id.class);
        Path file = parquetFiles(plain).get(0);
        Table library = load(table);
        library.newAppend()
                .appendFile(dataFile(file.toString(), Files.size(file)))
                .commit();
        assertThatThrownBy(() -> IcebergTables.read(session, table).rows().count())
                .hasMessageContaining("no name mapping");

        library.updateProperties()
                .set(
                        TableProperties.DEFAULT_NAME_MAPPING,
                        NameMappingParser.toJson(MappingUtil.create(library.schema())))
                .commit();
        library.updateSchema().renameColumn("id", "number").commit();
        assertThat(IcebergTables.read(session, table)
                        .where(column("number").atLeast(3))
                        .rows()
                        .collect())
                .containsExactly(List.of(3L));
    }

    /** The plain writer records the scale that the values had, which a table does not have. */
    @Test
    void anUpsertFindsTheDecimalKeysOfAnImportedFile() throws IOException {
        record Price(BigDecimal amount) {}
        Dataset<Price> prices = session.range(0, 4).map(id -> new Price(BigDecimal.valueOf(id, 2)));
        String table = newLocation();
        String plain = newLocation();
        IcebergTables.write(session.of(List.<Price>of()), table).saveRecords(Price.class);
        ParquetFiles.write(prices.coalesce(1), plain).saveRecords(Price.class);
        Path file = parquetFiles(plain).get(0);
        Table library = load(table);
        library.updateProperties()
                .set(
                        TableProperties.DEFAULT_NAME_MAPPING,
                        NameMappingParser.toJson(MappingUtil.create(library.schema())))
                .commit();
        library.newAppend()
                .appendFile(dataFile(file.toString(), Files.size(file)))
                .commit();
        IcebergTables.write(prices, table).upsertBy("amount").saveRecords(Price.class);
        assertThat(IcebergTables.read(session, table).rows().count()).isEqualTo(4);
    }

    private static DataFile dataFile(String location, long size) {
        return DataFiles.builder(PartitionSpec.unpartitioned())
                .withPath(location)
                .withFileSizeInBytes(size)
                .withRecordCount(4)
                .build();
    }

    @Test
    void whatIsNotSupportedIsRejectedByNameBeforeAJob() {
        String table = ids(2);
        load(table).updateProperties().set("format-version", "3").commit();
        load(table).updateSchema().addColumn("payload", Types.VariantType.get()).commit();
        IcebergInput input = IcebergTables.read(session, table);
        assertThatThrownBy(input::maps)
                .hasMessageContaining("'payload'")
                .hasMessageContaining("variant is not supported");
        assertThat(input.records(Id.class).count()).isEqualTo(2);

        load(table).newAppend().appendFile(dataFile(table + "/data/a.orc", 10)).commit();
        assertThatThrownBy(() -> input.records(Id.class)).hasMessageContaining("ORC files are not supported");
    }

    @Test
    void toolsReadATableAndPlainReadersNameThisOne() {
        String table = ids(3);
        List<@Nullable Object> values = new ArrayList<>();
        assertThat(new IcebergFormat().matches(table)).isTrue();
        assertThat(new IcebergFormat().matches(table + "/data")).isFalse();
        new IcebergFormat().read(table, "id", values::add);
        assertThat(values).containsExactlyInAnyOrder(0L, 1L, 2L);
        assertThatThrownBy(() -> ParquetFiles.read(session, table + "/data").records(Id.class))
                .hasMessageContaining("IcebergTables.read");
    }
}

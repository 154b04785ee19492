package io.evenkeel.tables;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.delta.DeltaOutput;
import io.evenkeel.delta.DeltaTables;
import io.evenkeel.file.Condition;
import io.evenkeel.file.SaveMode;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Features of Delta tables that Spark creates, which the random histories lack. */
class DeltaFeaturesTest extends SparkPeer {

    record Sale(long id, String shop) {}

    record Place(String town, int zip) {}

    record Visit(long id, String shop, Place place, List<Place> route) {}

    private String location(String name) {
        return root + "/" + name;
    }

    private String table(String name) {
        return "delta.`" + location(name) + "`";
    }

    private void assertReadsAsSpark(String name, Map<String, Condition> conditions) {
        assertSelectsAsSpark(
                table(name),
                DeltaTables.read(session, location(name)).records(),
                conditions,
                where -> DeltaTables.read(session, location(name)).where(where).records());
    }

    private DeltaOutput<Sale> write(String name, SaveMode mode, long id) {
        return DeltaTables.write(session.of(List.of(new Sale(id, "s" + id % 3))), location(name))
                .mode(mode);
    }

    @Test
    void columnsThatWereWidenedToAnotherKind() {
        sql(
                table("wide"),
                "CREATE TABLE %s (d DATE, i INT, m BIGINT, b TINYINT, l ARRAY<INT>, pd DATE, pi INT, pf FLOAT) USING delta"
                        + " PARTITIONED BY (pd, pi, pf) TBLPROPERTIES ('delta.enableTypeWidening'='true',"
                        + " 'delta.feature.timestampNtz'='supported')",
                "INSERT INTO %s SELECT date_from_unix_date(n), n, n, n, array(n), date_from_unix_date(n % 2), n % 2,"
                        + " 0.1 FROM (SELECT CAST(id AS INT) n FROM range(0, 6, 1, 1))",
                "ALTER TABLE %s ALTER COLUMN d TYPE TIMESTAMP_NTZ, i TYPE DOUBLE, m TYPE DECIMAL(22, 2), b TYPE BIGINT,"
                        + " l.element TYPE DOUBLE, pd TYPE TIMESTAMP_NTZ, pi TYPE DECIMAL(12, 2), pf TYPE DOUBLE");
        LocalDateTime second = LocalDateTime.of(1970, 1, 2, 0, 0);
        assertReadsAsSpark(
                "wide",
                Map.of(
                        "d = '1970-01-02'", column("d").equalTo(second),
                        "d < '1970-01-02 00:01:00'", column("d").lessThan(second.plusMinutes(1)),
                        "d != '1970-01-02 00:01:00'", column("d").notEqualTo(second.plusMinutes(1)),
                        "i > 2.5", column("i").greaterThan(2.5),
                        "m <= 2.5", column("m").atMost(new BigDecimal("2.5")),
                        "b < 1000", column("b").lessThan(1000),
                        "pd >= '1970-01-02'", column("pd").atLeast(second),
                        "pi = 1", column("pi").equalTo(1)));
    }

    @Test
    void aRestoredTableAndItsShallowCloneWithDeletionVectorsAndSidecars() {
        sql(
                table("a source"),
                "CREATE TABLE %s USING delta PARTITIONED BY (shop) TBLPROPERTIES ('delta.enableDeletionVectors'='true',"
                        + " 'delta.checkpointPolicy'='v2', 'delta.checkpointInterval'='3',"
                        + " 'delta.enableRowTracking'='true', 'delta.enableInCommitTimestamps'='true')"
                        + " AS SELECT id, concat('s', id % 3) shop FROM range(0, 30, 1, 1)",
                "DELETE FROM %s WHERE id % 7 = 0",
                "DELETE FROM %s WHERE id % 5 = 0",
                "RESTORE TABLE %s TO VERSION AS OF 1",
                "CREATE TABLE " + table("clone") + " SHALLOW CLONE %s");
        Map<String, Condition> conditions = Map.of(
                "shop = 's1' AND id > 7",
                column("shop").equalTo("s1").and(column("id").greaterThan(7)));
        assertReadsAsSpark("a source", conditions);
        assertReadsAsSpark("clone", conditions);

        // The third append writes a checkpoint, from which Spark then reads.
        for (long id = 100; id < 103; id++) {
            write("a source", SaveMode.APPEND, id).saveRecords(Sale.class);
        }
        assertThat(root.resolve("a source/_delta_log/00000000000000000006.checkpoint.parquet"))
                .exists();
        assertThat(rows("SELECT count(*) n, count(DISTINCT _metadata.row_id) ids FROM " + table("a source")))
                .containsExactly("{ids=28, n=28}");
        assertReadsAsSpark("a source", conditions);
        write("a source", SaveMode.OVERWRITE, 7).saveRecords(Sale.class);
        write("clone", SaveMode.OVERWRITE, 7).saveRecords(Sale.class);
        assertThat(rows("SELECT * FROM " + table("a source") + " UNION ALL SELECT * FROM " + table("clone")))
                .containsExactly("{id=7, shop=s1}", "{id=7, shop=s1}");
    }

    /** Before 1888, the offset of Tokyo has seconds. */
    @Test
    void oldTimestampsInStatisticsAndPartitionValuesOfEveryType() {
        sql(
                table("old"),
                "CREATE TABLE %s USING delta PARTITIONED BY (p, m, b, s) AS SELECT timestamp_seconds(-4000000000) t,"
                        + " timestamp_seconds(-4000000000) p, CAST(0.00000001 AS DECIMAL(20, 10)) m, true b, '' s");
        Instant time = Instant.ofEpochSecond(-4_000_000_000L);
        assertReadsAsSpark("old", Map.of("s IS NULL", column("s").isNull()));
        for (String name : List.of("t", "p")) {
            Dataset<List<Object>> found = DeltaTables.read(session, location("old"))
                    .where(column(name).equalTo(time))
                    .rows(name);
            assertThat(found.collect()).as(name).containsExactly(List.of(time));
        }
    }

    @Test
    void tablesWithColumnMappingAreWritten() {
        for (String mode : List.of("name", "id")) {
            sql(
                    table(mode),
                    "CREATE TABLE %s (shop BIGINT, id STRING, place STRUCT<city: STRING, zip: INT>,"
                            + " route ARRAY<STRUCT<town: STRING, zip: INT>>) USING delta PARTITIONED BY (id)"
                            + " TBLPROPERTIES ('delta.columnMapping.mode'='" + mode + "')",
                    "ALTER TABLE %s RENAME COLUMN shop TO other",
                    "ALTER TABLE %s RENAME COLUMN id TO shop",
                    "ALTER TABLE %s RENAME COLUMN other TO id",
                    "ALTER TABLE %s RENAME COLUMN place.city TO town");
            for (SaveMode save : List.of(SaveMode.APPEND, SaveMode.OVERWRITE)) {
                Place place = new Place(save.name(), 7);
                Dataset<Visit> visits = session.of(List.of(new Visit(1, "a b", place, List.of(place))));
                DeltaTables.write(visits, location(mode)).mode(save).saveRecords(Visit.class);
                assertThat(rows("SELECT * FROM " + table(mode) + " WHERE shop = 'a b' AND id = 1 AND place.zip = 7"))
                        .isEqualTo(rows(visits.toRows()));
            }
        }
    }

    @Test
    void anEmptyStringInARequiredPartitionColumnFailsTheJob() {
        sql(table("required"), "CREATE TABLE %s (id BIGINT, shop STRING NOT NULL) USING delta PARTITIONED BY (shop)");
        assertThatThrownBy(() -> DeltaTables.write(session.of(List.of(new Sale(1, ""))), location("required"))
                        .mode(SaveMode.APPEND)
                        .saveRecords(Sale.class))
                .hasMessageContaining("column 'shop': it is required");
    }

    @Test
    void anOverwriteOfATableWithAChangeDataFeedIsRejectedBeforeItsJob() {
        write("feed", SaveMode.APPEND, 1)
                .tableProperty("delta.enableChangeDataFeed", "true")
                .saveRecords(Sale.class);
        Dataset<Sale> failing = session.range(0, 1).map(id -> new Sale(1 / id, ""));
        assertThatThrownBy(() -> DeltaTables.write(failing, location("feed"))
                        .mode(SaveMode.OVERWRITE)
                        .saveRecords(Sale.class))
                .hasMessageContaining("delta.enableChangeDataFeed");
    }
}

package io.evenkeel.tables;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.file.Condition;
import io.evenkeel.file.SaveMode;
import io.evenkeel.iceberg.IcebergInput;
import io.evenkeel.iceberg.IcebergOutput;
import io.evenkeel.iceberg.IcebergTables;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Features of Iceberg tables that Spark creates, which the random histories lack. */
class IcebergFeaturesTest extends SparkPeer {

    record Sale(long id, String shop) {}

    private IcebergInput read(String name) {
        return IcebergTables.read(session, root + "/lake/db/" + name);
    }

    private IcebergOutput<Sale> write(String name, Sale... rows) {
        return IcebergTables.write(session.of(List.of(rows)), root + "/lake/db/" + name);
    }

    private void assertReadsAsSpark(String from, IcebergInput input, Map<String, Condition> conditions) {
        assertSelectsAsSpark(
                from, input.records(), conditions, where -> input.where(where).records());
    }

    @Test
    void upsertsFollowDeletesOfWholePartitionsAndAnUpgradeToVersion3() {
        sql(
                "lake.db.upgraded",
                "CREATE TABLE %s USING iceberg TBLPROPERTIES ('write.delete.mode'='merge-on-read',"
                        + " 'write.delete.granularity'='partition') AS SELECT id, 'old' shop FROM range(0, 12, 1, 3)",
                "DELETE FROM %s WHERE id % 4 = 0");
        write("upgraded", new Sale(1, "v2"), new Sale(4, "v2")).upsertBy("id").saveRecords(Sale.class);
        sql("lake.db.upgraded", "ALTER TABLE %s SET TBLPROPERTIES ('format-version'='3')");
        write("upgraded", new Sale(2, "v3"), new Sale(9, "v3")).upsertBy("id").saveRecords(Sale.class);
        sql("lake.db.upgraded", "DELETE FROM %s WHERE id IN (3, 5, 10)");
        write("upgraded", new Sale(6, "v3")).upsertBy("id").saveRecords(Sale.class);
        assertThat(rows("SELECT concat(id, shop) r FROM lake.db.upgraded"))
                .containsExactlyInAnyOrder(
                        "{r=1v2}", "{r=2v3}", "{r=4v2}", "{r=6v3}", "{r=7old}", "{r=9v3}", "{r=11old}");
        assertThat(rows("SELECT count(DISTINCT _row_id) n FROM lake.db.upgraded"))
                .containsExactly("{n=7}");
        assertReadsAsSpark("lake.db.upgraded", read("upgraded"), Map.of());
    }

    @Test
    void importedFilesKeepTheirValuesAfterRenamesAndDeletes() {
        spark.sql("SELECT id, timestamp_seconds(id) at, named_struct('a', id) s, map(id, array(id)) m,"
                        + " CAST(id % 2 AS INT) p FROM range(0, 8, 1, 1)")
                .write()
                .partitionBy("p")
                .parquet(root + "/plain");
        sql(
                "lake.db.imported",
                "CREATE TABLE %s (id BIGINT, at TIMESTAMP, s STRUCT<a: BIGINT>, m MAP<BIGINT, ARRAY<BIGINT>>, p INT)"
                        + " USING iceberg PARTITIONED BY (p) TBLPROPERTIES ('write.delete.mode'='merge-on-read')",
                "CALL lake.system.add_files('%s', '`parquet`.`" + root + "/plain`')",
                "ALTER TABLE %s RENAME COLUMN id TO key",
                "ALTER TABLE %s RENAME COLUMN s.a TO b",
                "ALTER TABLE %s ADD COLUMNS (id BIGINT)",
                "ALTER TABLE %s DROP PARTITION FIELD p",
                "DELETE FROM %s WHERE at = timestamp_seconds(3)");
        assertReadsAsSpark(
                "lake.db.imported",
                read("imported"),
                Map.of(
                        "p = 1", column("p").equalTo(1),
                        "at > timestamp_seconds(4)", column("at").greaterThan(Instant.ofEpochSecond(4))));
    }

    @Test
    void tagsAndBranchesAfterAPartitionColumnWasReplaced() {
        sql(
                "lake.db.refs",
                "CREATE TABLE %s USING iceberg PARTITIONED BY (truncate(2, shop), place.zip)"
                        + " AS SELECT id, concat('s', id % 2) shop,"
                        + " IF(id = 0, NULL, named_struct('zip', id % 3)) place FROM range(0, 6, 1, 1)",
                "ALTER TABLE %s CREATE TAG first",
                "ALTER TABLE %s CREATE BRANCH side",
                "ALTER TABLE %s DROP PARTITION FIELD truncate(2, shop)",
                "ALTER TABLE %s RENAME COLUMN shop TO old_shop",
                "ALTER TABLE %s ADD COLUMNS (shop STRING)");
        for (int commits = 0; commits < 2; commits++) {
            assertThat(read("refs")
                            .tag("first")
                            .where(column("shop").equalTo("s1"))
                            .rows("id")
                            .count())
                    .isEqualTo(3);
            assertThat(read("refs")
                            .branch("side")
                            .where(column("shop").isNull())
                            .rows("id")
                            .count())
                    .isEqualTo(6);
            write("refs", new Sale(9, "new")).mode(SaveMode.APPEND).saveRecords(Sale.class);
        }
        // Spark wrote a null struct here, but reads it as a struct of its partition value.
        assertThat(rows(read("refs").where(column("id").equalTo(0)).maps("place")))
                .containsExactly("{place=null}");
        assertThat(rows(read("refs").where(column("id").greaterThan(0)).maps()))
                .isEqualTo(rows("SELECT * FROM lake.db.refs WHERE id > 0"));
    }

    @Test
    void version1WithADroppedPartitionField() {
        sql(
                "lake.db.first",
                "CREATE TABLE %s (id BIGINT, shop STRING) USING iceberg PARTITIONED BY (shop)"
                        + " TBLPROPERTIES ('format-version'='1')",
                "INSERT INTO %s VALUES (1, 'a')",
                "ALTER TABLE %s DROP PARTITION FIELD shop");
        write("first", new Sale(2, "b"), new Sale(3, "c")).mode(SaveMode.APPEND).saveRecords(Sale.class);
        assertThat(rows("SELECT id FROM lake.db.first WHERE shop < 'c'")).containsExactly("{id=1}", "{id=2}");
        assertReadsAsSpark(
                "lake.db.first",
                read("first"),
                Map.of("shop = 'b'", column("shop").equalTo("b")));
    }
}

package io.evenkeel.internal.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.evenkeel.config.ByteSize;
import io.evenkeel.error.EngineException;
import io.evenkeel.internal.config.Alias;
import io.evenkeel.internal.config.ConfigurationLayer;
import io.evenkeel.internal.config.ConfigurationResolver;
import io.evenkeel.internal.config.ResolvedConfiguration;
import io.evenkeel.internal.config.Setting;
import io.evenkeel.internal.config.SettingCatalog;
import io.evenkeel.internal.config.SettingGroup;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Names of Spark's mean here what they mean there: unit by unit, and a {@code spark-defaults.conf} as it is. */
final class SparkNamesTest {

    /** The unit of a number without one, of every name under which sizes or times are set. */
    private static final Map<String, String> UNITS = Map.ofEntries(
            Map.entry("spark.broadcast.blockSize", "k"),
            Map.entry("spark.buffer.pageSize", "b"),
            Map.entry("spark.driver.maxResultSize", "b"),
            Map.entry("spark.driver.memory", "m"),
            Map.entry("spark.eventLog.rolling.maxFileSize", "b"),
            Map.entry("spark.excludeOnFailure.timeout", "ms"),
            Map.entry("spark.executor.memory", "m"),
            Map.entry("spark.files.maxPartitionBytes", "b"),
            Map.entry("spark.hadoop.mapreduce.input.fileinputformat.split.minsize", "b"),
            Map.entry("spark.locality.wait", "ms"),
            Map.entry("spark.memory.offHeap.size", "b"),
            Map.entry("spark.network.timeout", "s"),
            Map.entry("spark.reducer.maxMbInFlight", "m"),
            Map.entry("spark.reducer.maxSizeInFlight", "m"),
            Map.entry("spark.shuffle.file.buffer", "k"),
            Map.entry("spark.shuffle.file.buffer.kb", "k"),
            Map.entry("spark.shuffle.io.retryWait", "s"),
            Map.entry("spark.sql.adaptive.advisoryPartitionSizeInBytes", "b"),
            Map.entry("spark.sql.adaptive.autoBroadcastJoinThreshold", "b"),
            Map.entry("spark.sql.adaptive.shuffle.targetPostShuffleInputSize", "b"),
            Map.entry("spark.sql.adaptive.skewJoin.skewedPartitionThresholdInBytes", "b"),
            Map.entry("spark.sql.autoBroadcastJoinThreshold", "b"),
            Map.entry("spark.sql.files.maxPartitionBytes", "b"));

    private static final int NUMBER = 32 << 20;

    private final SettingCatalog catalog = SettingCatalog.of(ServiceLoader.load(SettingGroup.class));

    @Test
    void aNumberWithoutAUnitIsInTheUnitOfTheNameThatWasUsed() {
        Set<String> measured = new TreeSet<>();
        for (Setting<?> setting : catalog.settings()) {
            boolean isMeasured =
                    setting.defaultValue() instanceof ByteSize || setting.defaultValue() instanceof Duration;
            for (Alias alias : isMeasured ? setting.aliases() : List.<Alias>of()) {
                measured.add(alias.name());
                String unit = UNITS.getOrDefault(alias.name(), "?");
                String number = Integer.toString(numberFor(unit));
                assertThat(read(alias.name(), number, setting))
                        .as(alias.name() + "=" + number + " is in " + unit)
                        .isEqualTo(read(setting.key(), number + unit, setting));
            }
        }
        assertThat(measured).isEqualTo(new TreeSet<>(UNITS.keySet()));
    }

    /** One that is within the bounds of every setting with this unit. */
    private static int numberFor(String unit) {
        return switch (unit) {
            case "b" -> NUMBER;
            case "k" -> 2048;
            case "m" -> 64;
            default -> 7;
        };
    }

    private Object read(String name, String value, Setting<?> setting) {
        return resolve(Map.of(name, value)).configuration().get(setting);
    }

    private ResolvedConfiguration resolve(Map<String, String> values) {
        return new ConfigurationResolver(catalog)
                .resolve(List.of(new ConfigurationLayer("spark-defaults.conf", values)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        spark.serializer                                  | org.apache.spark.serializer.KryoSerializer      | evenkeel.serializer                   | kryo
        spark.serializer                                  | org.apache.spark.serializer.JavaSerializer      | evenkeel.serializer                   | java
        spark.io.compression.codec                        | org.apache.spark.io.ZStdCompressionCodec        | evenkeel.shuffle.compression          | zstd
        spark.io.compression.codec                        | LZ4                                             | evenkeel.shuffle.compression          | lz4
        spark.eventLog.compression.codec                  | org.apache.spark.io.LZ4CompressionCodec         | evenkeel.eventLog.compression.codec   | lz4
        spark.shuffle.manager                             | org.apache.spark.shuffle.sort.SortShuffleManager | evenkeel.shuffle.manager             | sort
        spark.shuffle.manager                             | org.apache.spark.shuffle.hash.HashShuffleManager | evenkeel.shuffle.manager             | hash
        spark.master                                      | local[3,2]                                      | evenkeel.master                       | local[3]
        spark.master                                      | local[*, 4]                                     | evenkeel.master                       | local[*]
        spark.sql.shuffle.partitions                      | 300                                             | evenkeel.default.parallelism          | 300
        spark.sql.autoBroadcastJoinThreshold              | -1                                              | evenkeel.adaptive.broadcast.maxSize   | 0b
        spark.sql.adaptive.autoBroadcastJoinThreshold     | 10MB                                            | evenkeel.adaptive.broadcast.maxSize   | 10m
        spark.unsafe.offHeap                              | true                                            | evenkeel.memory.offHeap.enabled       | true
        spark.hadoop.mapreduce.input.fileinputformat.split.minsize | 0                                      | evenkeel.text.minSplitSize            | 1b
        spark.shuffle.io.retryWait                        | 2min                                            | evenkeel.shuffle.io.retryWait         | 120s
        """)
    void valuesAreWrittenAsSparkWritesThem(String name, String value, String key, String expected) {
        Setting<?> setting = catalog.find(key).orElseThrow();
        ResolvedConfiguration resolved = resolve(Map.of(name, value));

        assertThat(resolved.notices()).isEmpty();
        assertThat(resolved.configuration().get(setting)).isEqualTo(setting.parse(expected));
    }

    @ParameterizedTest
    @CsvSource({
        "spark.master, yarn",
        "spark.master, spark://master:7077",
        "spark.submit.deployMode, cluster",
        "spark.serializer, com.acme.OurSerializer",
        "spark.io.compression.codec, snappy",
        "spark.io.compression.codec, org.apache.spark.io.LZFCompressionCodec",
        "spark.eventLog.dir, hdfs://namenode:8021/directory",
        "spark.shuffle.manager, org.apache.spark.shuffle.celeborn.SparkShuffleManager",
        "spark.yarn.queue, root.batch",
        "spark.kryoserializer.buffer.max.mb, 64",
        "spark.locality.wait.node, 3s",
        "spark.speculation.interval, 100ms",
        "spark.sql.adaptive.coalescePartitions.minPartitionSize, 1m",
        "spark.sql.ansi.enabled, true",
        "spark.hadoop.mapreduce.job.queuename, batch",
        "spark.sql.parquet.compression.codec, gzip",
        "spark.acme.report.month, 2026-01"
    })
    void whatHasNoEqualIsLeftOutWithANotice(String name, String value) {
        ResolvedConfiguration resolved = resolve(Map.of(name, value));

        assertThat(resolved.configuration().values()).isEmpty();
        assertThat(resolved.notices())
                .singleElement()
                .asString()
                .startsWith("no effect: " + name)
                .contains(" (");
    }

    @ParameterizedTest
    @CsvSource({
        "spark.hadoop.fs.defaultFS, hdfs://namenode:8020",
        "spark.shuffle.file.bufer, 64k",
        "spark.io.compression.codec, lz5",
        "evenkeel.yarn.queue, root",
        "yarn.queue, root"
    })
    void whatCouldChangeTheResultIsRefused(String name, String value) {
        assertThatExceptionOfType(EngineException.class)
                .isThrownBy(() -> resolve(Map.of(name, value)))
                .withMessageContaining(name)
                .withMessageContaining("spark-defaults.conf");
    }

    @Test
    void whatIsForStoresIsHandedOver() {
        ResolvedConfiguration resolved = resolve(Map.of("spark.hadoop.fs.s3a.endpoint", "example.org"));

        assertThat(resolved.notices()).isEmpty();
        assertThat(resolved.configuration().values()).isEmpty();
        assertThat(resolved.stores()).isEqualTo(Map.of("spark.hadoop.fs.s3a.endpoint", "example.org"));
    }

    @Test
    void noticesOfOneReasonAreOneLine() {
        Map<String, String> cluster =
                List.of("spark.yarn.queue", "spark.yarn.tags", "spark.dynamicAllocation.enabled").stream()
                        .collect(Collectors.toMap(name -> name, name -> "true"));

        assertThat(resolve(cluster).notices())
                .singleElement()
                .asString()
                .contains("spark.dynamicAllocation.enabled, spark.yarn.queue, spark.yarn.tags (");
    }
}

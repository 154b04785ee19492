package io.evenkeel.internal.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Spark settings that have no equivalent here, with advice on what applies instead. They are ignored with a notice, so
 * that a {@code spark-defaults.conf} can be used as it is. Those that change results are in
 * {@link SparkResultSettings}.
 */
public final class SparkOnly {

    /** The advice for a name that neither this engine nor the table knows. */
    static final String UNHEARD_OF =
            "no such setting is known; pass a program's own settings as arguments or system properties";

    private static final String ALL_THAT_BEGIN_SO = "*";

    /** Each advice, followed by the names that it applies to, without {@code spark.}. The longest match wins. */
    private static final String TABLE = """
        jobs run on this machine, without a cluster manager
          acls* admin* akka* authenticate* barrier* blacklist* block* core.* dead* decommission* deploy* driver.bind*
          driver.blockManager* driver.host driver.port driver.supervise dynamicAllocation* excludeOnFailure* file* home
          kerberos* kubernetes* locality* master.* mesos* modify* network* port.* resources* rpc* scheduler* security*
          shuffle.push* shuffle.registration* shuffle.service* ssl* stage.* standalone* storage.block* storage.decom*
          storage.replication* submit* user* worker* yarn*
        tasks run in the driver's JVM unless the master is local-cluster: use evenkeel.driver.memory, evenkeel.driver.extraJavaOptions and evenkeel.jars
          driver.default* driver.extra* driver.memory* driver.userClassPathFirst executor* python* pyspark* r.*
          sparkr* files.userClassPathFirst
        use local[N], where N is the number of concurrent tasks
          driver.cores driver.resource* executor.resource* task.cpus task.resource*
        Maven's settings.xml determines where packages are downloaded from and cached
          jars.*
        archives are not extracted: extract them first, and pass their path to the program
          archives*
        the web UI is local to this machine: see evenkeel.ui.enabled, and 'evenkeel history' for event logs
          api* app* driver.log* eventLog* extraListeners* history* log* metrics* plugins* taskMetrics* ui*
        the rows are the same, but files are laid out by the options of their writer, such as compression(…)
          sql.parquet.compression.codec sql.parquet.writeLegacyFormat sql.parquet.datetimeRebaseModeInWrite
          sql.parquet.int96RebaseModeInWrite sql.files.maxRecordsPerFile sql.jsonGenerator.ignoreNullFields
          hadoop.mapred.output.compress* hadoop.mapreduce.output.fileoutputformat.compress*
        the row class declares the types, and the columns of all files are merged
          sql.parquet.mergeSchema sql.parquet.inferTimestampNTZ.enabled sql.sources.partitionColumnTypeInference.enabled
          sql.timestampType
        an existing directory is replaced only by a writer with overwrite(true)
          hadoop.validateOutputSpecs
        files are read and written without Hadoop: see docs/files.md
          files.* hive*
        the module evenkeel-io-hadoop uses only the file system settings: see docs/stores.md
          hadoop.mapred* hadoop.yarn* hadoop.hive* hadoop.javax* hadoop.parquet*
          hadoop.textinputformat* hadoop.fs.default*
        there is no SQL: use the operations of Dataset
          sql* connect*
        adaptive execution has its own settings: see evenkeel.adaptive.*
          sql.adaptive*
        datasets are bounded: there is no streaming
          streaming* sql.streaming*
        buffers grow as needed
          kryoserializer*
        the engine configures Kryo: register classes with evenkeel.kryo.classesToRegister
          kryo* serializer*
        only evenkeel.speculation.multiplier and evenkeel.speculation.quantile define a straggler
          speculation*
        shuffles have their own settings: see evenkeel.shuffle.* and evenkeel.spill.*
          shuffle* reducer* maxRemoteBlockSizeFetchToMem io.compression* unsafe*
        files are encrypted with AES-256 if evenkeel.io.encryption.enabled is set
          io.encryption* io.crypto*
        memory is divided by evenkeel.memory.fraction and evenkeel.memory.storageFraction
          memory* storage* buffer* diskStore*
        the engine manages this automatically
          broadcast* cleaner* checkpoint* rdd* hadoopRDD* task* shutdown* cache* default.*
        """;

    private static final Map<String, String> ADVICE = Collections.unmodifiableMap(read(TABLE));

    private SparkOnly() {}

    private static Map<String, String> read(String table) {
        Map<String, String> advice = new LinkedHashMap<>();
        String current = "";
        for (String line : table.lines().toList()) {
            if (!line.startsWith(" ")) {
                current = line;
                continue;
            }
            for (String name : line.strip().split(" ")) {
                if (advice.put(SettingCatalog.SPARK_FAMILY + name, current) != null) {
                    throw new IllegalArgumentException(name + " is listed twice");
                }
            }
        }
        return advice;
    }

    /** Returns the advice for a setting; empty if the name is unknown. */
    public static Optional<String> advice(String name) {
        String known = ADVICE.get(name);
        for (int length = name.length(); known == null && length > 0; length--) {
            known = ADVICE.get(name.substring(0, length) + ALL_THAT_BEGIN_SO);
        }
        return Optional.ofNullable(known);
    }

    /** Returns whether a Hadoop setting configures file systems, rather than a feature of Hadoop or Spark only. */
    public static boolean isOfStores(String name) {
        return name.startsWith(ResolvedConfiguration.STORES) && advice(name).isEmpty();
    }

    /** Returns the names for each advice, in table order; a star matches any suffix. */
    public static Map<String, List<String>> namesByAdvice() {
        Map<String, List<String>> names = new LinkedHashMap<>();
        ADVICE.forEach((name, advice) ->
                names.computeIfAbsent(advice, first -> new ArrayList<>()).add(name));
        return names;
    }
}

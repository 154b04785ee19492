package io.evenkeel.internal.sparkruns;

import io.evenkeel.internal.skew.diagnosis.judge.RemedyKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A program on RDDs with a trouble, and how a reader follows the report's words: the code is run as it stands there, and only
 * names that it leaves open are given.
 *
 * @param remedy what the report must say
 * @param settings of Spark
 * @param where it must run for the trouble to show
 * @param given what the program has before the trouble: the names that the report's code uses
 * @param troubled the step with the trouble
 * @param words which line of the advice is followed, by a part of it; the whole if empty; settings alone if {@code --conf}
 * @param filled what a reader puts in place of names that the code leaves open
 * @param followed the step anew; {@code $} stands for the report's code
 */
record ScalaAdvice(
        String name,
        RemedyKind remedy,
        Map<String, String> settings,
        Where where,
        String given,
        String troubled,
        String words,
        Map<String, String> filled,
        String followed) {

    /** What a program runs on. */
    enum Where {
        DRIVER,
        EXECUTORS,
        MACHINES
    }

    private static final Pattern SETTING = Pattern.compile("--conf (\\S+?)=(\\S+)");
    private static final String ROWS = "val rows = sc.parallelize(0L until 80000L, 16)\n";
    private static final String PAIRS = ROWS
            + "val pairs = rows.map(n => (if (Work.unit(n) < 0.6) -1L else Math.floorMod(Work.mixed(n), 3000L), n))\n";
    private static final String COMBINE = "val combine = (a: Long, b: Long) => { work(a + b); a + b }\n";
    private static final String COUNT = ".map(row => work(row)).count()";
    /** Does what finds out, and holds the first line to what is wrong. */
    private static final String SAID = """
        val said = new java.io.ByteArrayOutputStream
        Console.withOut(said) {
        $
        }
        require(said.toString.startsWith("%s"), said)
        """;

    /** Lets executors load what tasks need. */
    private static final String STARTED =
            "sc.parallelize(0L until 64L, 64).map(n => Work.slowly(n, 200000000L)).count()";

    private static final String FILES = """
        for (i <- 0 until 12) {
          val out = new java.util.zip.GZIPOutputStream(new java.io.FileOutputStream(s"$directory/in-$i.gz"))
          for (n <- 0 until (if (i == 5) 40000 else 2000)) out.write(s"$n ${Work.mixed(n)}\\n".getBytes)
          out.close()
        }
        val rdd = sc.textFile(directory, 1)
        """;

    static List<ScalaAdvice> all() {
        return List.of(
                of(
                        "groups that are only reduced",
                        RemedyKind.COMBINE_FIRST,
                        PAIRS + COMBINE,
                        "pairs.groupByKey(32).mapValues(_.reduce(combine)).count()",
                        "pairs.reduceByKey(combine)",
                        Map.of(),
                        "$.count()"),
                of(
                        "a hot join with a small side",
                        RemedyKind.BROADCAST_SMALL_SIDE,
                        PAIRS + "val skewed = pairs; val other = sc.parallelize(-1L until 3000L, 4).map(n => (n, n))",
                        "skewed.join(other, 24)" + COUNT,
                        "",
                        Map.of(),
                        "val advised = {\n$\n}\nadvised" + COUNT),
                of(
                        "a hot join",
                        RemedyKind.SPLIT_HOT_KEYS,
                        PAIRS + "val skewed = pairs; val other = sc.parallelize(-1L until 60000L, 8).map(n => (n, n))",
                        "skewed.join(other, 24)" + COUNT,
                        "",
                        Map.of("yourHotKeys", "-1L"),
                        "val advised = {\n$\n}\nadvised" + COUNT),
                of(
                        "a hot sort",
                        RemedyKind.SORT_BY_MORE,
                        PAIRS + "val rdd = pairs.map(pair => Item(pair._1, pair._2))",
                        "rdd.sortBy(_.key, true, 24)" + COUNT,
                        "",
                        Map.of(),
                        "$\n" + COUNT),
                of("one long file", RemedyKind.DIVIDE_INPUT, FILES, "rdd" + COUNT, "", Map.of(), "$\n" + COUNT),
                of(
                        "divided by a hot key",
                        RemedyKind.REPARTITION_EVENLY,
                        PAIRS + "val rdd = pairs",
                        "rdd.partitionBy(new HashPartitioner(24))" + COUNT,
                        "",
                        Map.of(),
                        "$\n" + COUNT),
                of(
                        "a sort into two partitions",
                        RemedyKind.MORE_PARTITIONS,
                        ROWS + "val rdd = rows.map(n => (Work.mixed(n), n))",
                        "rdd.sortByKey(true, 2)" + COUNT,
                        "",
                        Map.of(),
                        "$\n" + COUNT),
                of(
                        "groups in two partitions",
                        RemedyKind.MORE_PARTITIONS,
                        ROWS + "val rdd = rows.map(n => (Work.mixed(n) % 2000, n))",
                        "rdd.groupByKey(2).flatMap(_._2)" + COUNT,
                        "",
                        Map.of(),
                        "$\n.flatMap(_._2)" + COUNT),
                of(
                        "sums in two partitions",
                        RemedyKind.MORE_PARTITIONS,
                        ROWS + "val rdd = rows.map(n => (Work.mixed(n), n)); val f = (a: Long, b: Long) => a + b",
                        "rdd.reduceByKey(f, 2)" + COUNT,
                        "",
                        Map.of(),
                        "$\n" + COUNT),
                of(
                        "a join in two partitions",
                        RemedyKind.MORE_PARTITIONS,
                        ROWS + "val rdd = rows.map(n => (n, n)); val other = rdd",
                        "rdd.join(other, 2)" + COUNT,
                        "",
                        Map.of(),
                        "$\n" + COUNT),
                of(
                        "one task that computes and writes",
                        RemedyKind.NO_COALESCE,
                        ROWS + "val rdd = rows.map(row => { work(row); row })",
                        "rdd.coalesce(1).saveAsTextFile(directory + \"/out\")",
                        "",
                        Map.of(),
                        "$\n.saveAsTextFile(directory + \"/out\")"),
                of(
                        "parts that one task merges",
                        RemedyKind.MERGE_IN_STEPS,
                        "val rdd = sc.parallelize(0L until 32L, 32)\n"
                                + "val merge = (a: Long, b: Long) => Work.slowly(a + b, 300000000L)",
                        "rdd.map(part => (0, part)).groupByKey(1).mapValues(_.reduce(merge)).collect()",
                        "",
                        Map.of(),
                        "$"),
                of(
                                "next to nothing behind a filter",
                                RemedyKind.FEWER_PARTITIONS,
                                "val rdd = sc.parallelize(0L until 60000L, 900)",
                                "rdd.filter(_ % 1000 == 0).count()",
                                "",
                                Map.of("…", "_ % 1000 == 0"),
                                "$\n.count()")
                        .with(Map.of("spark.master", "local[2]")),
                of(
                                "sums in too many partitions",
                                RemedyKind.FEWER_PARTITIONS,
                                "val rdd = sc.parallelize(0L until 6000L, 8).map(n => (n, n)); val f = (a: Long, b:"
                                        + " Long) => a + b",
                                "rdd.reduceByKey(f, 900).count()",
                                "",
                                Map.of(),
                                "$\n.count()")
                        .with(Map.of("spark.master", "local[2]")),
                of(
                        "a table of a database",
                        RemedyKind.DIVIDE_TABLE,
                        """
                        val url = "jdbc:h2:mem:" + directory.hashCode
                        val kept = java.sql.DriverManager.getConnection(url)
                        kept.createStatement.execute("CREATE TABLE orders AS SELECT x AS id FROM system_range(1, 30000)")
                        """,
                        "spark.read.jdbc(url, \"orders\", new java.util.Properties).selectExpr(\"sum(work(ID,"
                                + " 300))\").collect()",
                        "",
                        Map.of("yourLargestId", "30000", "…", ".jdbc(url, \"orders\", new java.util.Properties)"),
                        "$\n.selectExpr(\"sum(work(ID, 300))\").collect()"),
                of(
                                "a number over all rows",
                                RemedyKind.PARTITION_WINDOWS,
                                "val df = spark.range(0L, 30000L, 1L, 16).toDF(\"v\")\n"
                                        + "df.createOrReplaceTempView(\"t\")",
                                "spark.sql(\"SELECT max(work(r, 250)) FROM (SELECT row_number() OVER (ORDER BY v) AS r"
                                        + " FROM t)\").collect()",
                                "zipWithIndex",
                                Map.of("…", "\"v\""),
                                "$" + COUNT)
                        .with(Map.of("spark.sql.adaptive.enabled", "false")),
                of(
                                "one long file of a query",
                                RemedyKind.DIVIDE_INPUT,
                                FILES
                                        + "spark.read.option(\"sep\", \" \").schema(\"v LONG, text"
                                        + " STRING\").csv(directory).createOrReplaceTempView(\"t\")",
                                "spark.sql(\"SELECT sum(work(v, 300)) FROM t\").collect()",
                                "",
                                Map.of(),
                                "spark.sql(\"\"\"SELECT sum(work(v, 300)) FROM (\n$\n)\"\"\").collect()")
                        .with(Map.of("spark.sql.files.openCostInBytes", "134217728")),
                of(
                                "a sort that spills",
                                RemedyKind.FIT_INTO_MEMORY,
                                "val rdd = sc.parallelize(0L until 900000L, 16)"
                                        + ".map(n => (Seq(n, ~n, n * 31, n * 37).map(Work.mixed(_)).mkString, n))",
                                "rdd.sortByKey(true, 4).count()",
                                "sortByKey",
                                Map.of(),
                                "$\n.count()")
                        .with(Map.of("spark.memory.fraction", "0.02", "spark.master", "local[4]")),
                new ScalaAdvice(
                        "a sort in small executors",
                        RemedyKind.FIT_INTO_MEMORY,
                        Map.of("spark.memory.fraction", "0.05"),
                        Where.EXECUTORS,
                        "val rdd = sc.parallelize(0L until 600000L, 8)"
                                + ".map(n => (Seq(n, ~n, n * 31, n * 37).map(Work.mixed(_)).mkString, n))",
                        "rdd.sortByKey(true, 8).count()",
                        "--conf",
                        Map.of(),
                        ""),
                new ScalaAdvice(
                        "rows kept before the executors came",
                        RemedyKind.WAIT_LESS,
                        Map.of(
                                "spark.locality.wait",
                                "60s",
                                "spark.dynamicAllocation.enabled",
                                "true",
                                "spark.dynamicAllocation.initialExecutors",
                                "1",
                                "spark.dynamicAllocation.minExecutors",
                                "1"),
                        Where.EXECUTORS,
                        "val kept = sc.parallelize(0L until 400L, 40).persist(StorageLevel.MEMORY_ONLY)\nkept.count()",
                        "kept.map(n => Work.slowly(n, 150000000L)).count()",
                        "--conf",
                        Map.of(),
                        ""),
                of(
                        "keys whose hashes fall together",
                        RemedyKind.OTHER_NUMBER,
                        ROWS + "val rdd = rows.map(n => (n * 32, n)); val f = (a: Long, b: Long) => a + b",
                        "rdd.reduceByKey(f, 32)" + COUNT,
                        "",
                        Map.of(),
                        "$\n" + COUNT),
                of(
                        "a key that is frequent on both sides",
                        RemedyKind.COUNT_PAIRS,
                        "val left = sc.parallelize(0L until 40000L, 16).map(n => (if (n < 900) 0L else n, n))\n"
                                + "val right = left.map(identity)",
                        "left.join(right, 24).map(pair => Work.record(pair._2._1 * 1000 + pair._2._2, 15000)).count()",
                        "",
                        Map.of(),
                        SAID.formatted("(0,810000)")),
                of(
                        "rows that another dataset lacks",
                        RemedyKind.FIND_KEYS,
                        PAIRS + "val other = sc.parallelize(9000L until 9100L, 4).map(n => (n, n))",
                        "pairs.subtractByKey(other, 24)" + COUNT,
                        "",
                        Map.of(),
                        SAID.formatted("(-1,")),
                of(
                        "a row for which a service is asked",
                        RemedyKind.LOOK_INSIDE,
                        """
                        def askService(): Long = Work.slowly(1L, 6000000000L)
                        def all(): Long = sc.parallelize(0L until 64L, 64)
                          .map(n => if (n == 40L) askService() else Work.slowly(n, 200000000L)).count()
                        """,
                        "all()",
                        "jstack",
                        Map.of("PID", "\" + ProcessHandle.current.pid + \""),
                        """
                        val job = new Thread(() => scala.util.Try(all()))
                        job.start()
                        Work.pause(3000000000L)
                        // This JVM is paused while it writes its dump, so it could not drain a pipe.
                        val dump = java.nio.file.Path.of(directory, "threads.txt")
                        new ProcessBuilder(("$").split(" "): _*).redirectOutput(dump.toFile).start().waitFor()
                        val said = java.nio.file.Files.readString(dump)
                        sc.cancelAllJobs()
                        job.join()
                        require(said.contains("askService"), said)
                        """),
                of(
                                "files with next to nothing",
                                RemedyKind.FEWER_PARTITIONS,
                                """
                                for (i <- 0 until 1200)
                                  java.nio.file.Files.writeString(java.nio.file.Path.of(directory, "in-" + i), "line\\n")
                                val rdd = sc.textFile(directory)
                                """,
                                "rdd.map(_.length).reduce(_ + _)",
                                "",
                                Map.of(),
                                "$\n.map(_.length).reduce(_ + _)")
                        .with(Map.of("spark.master", "local[2]")),
                new ScalaAdvice(
                        "partitions that memory has no room for",
                        RemedyKind.KEEP_ON_DISK,
                        Map.of(),
                        Where.EXECUTORS,
                        """
                        val made = sc.parallelize(0L until 40L, 8).map(n => (n, n)).partitionBy(new HashPartitioner(40))
                          .map { case (n, _) => Work.slowly(n, 1500000000L); new Array[Byte](8 << 20) }
                        """,
                        "val rdd = made.persist(StorageLevel.MEMORY_ONLY)\nrdd.count()\nrdd.map(_.length).count()",
                        "",
                        Map.of(),
                        "val rdd = made\n$\nrdd.count()\nrdd.map(_.length).count()"),
                new ScalaAdvice(
                        "a task that needs much of the heap",
                        RemedyKind.MORE_MEMORY,
                        Map.of(),
                        Where.EXECUTORS,
                        """
                            def crowd(): Long = {
                              val held = Array.fill(380)(new Array[Byte](1 << 20))
                              var made = 0L
                              for (n <- 0 until 600000) made += new Array[Byte](4 << 10).length + held(n % 380).length
                              made
                            }
                            """ + STARTED,
                        "sc.parallelize(0L until 40L, 40)"
                                + ".map(n => if (n == 20L) crowd() else Work.slowly(n, 800000000L)).count()",
                        "--conf",
                        Map.of(),
                        ""),
                new ScalaAdvice(
                        "rows kept by one executor, and the usual wait",
                        RemedyKind.WAIT_LESS,
                        Map.of(
                                "spark.locality.wait.legacyResetOnTaskLaunch", // as before Spark 3.1
                                "true",
                                "spark.dynamicAllocation.enabled",
                                "true",
                                "spark.dynamicAllocation.initialExecutors",
                                "1",
                                "spark.dynamicAllocation.minExecutors",
                                "1"),
                        Where.EXECUTORS,
                        "val kept = sc.parallelize(0L until 400L, 40).persist(StorageLevel.MEMORY_ONLY)\nkept.count()",
                        "kept.map(n => Work.slowly(n, 150000000L)).count()",
                        "--conf",
                        Map.of(),
                        ""),
                new ScalaAdvice(
                        "a slow machine",
                        RemedyKind.COPY_SLOW_TASKS,
                        Map.of(),
                        Where.MACHINES,
                        "val isSlow = (n: Long) => SparkEnv.get.blockManager.blockManagerId.host == \"127.0.0.3\"\n"
                                + STARTED,
                        "sc.parallelize(0L until 90L, 90)"
                                + ".map(n => Work.slowly(n, if (isSlow(n)) 12000000000L else 500000000L)).count()",
                        "--conf",
                        Map.of(),
                        ""));
    }

    private static ScalaAdvice of(
            String name,
            RemedyKind remedy,
            String given,
            String troubled,
            String words,
            Map<String, String> filled,
            String followed) {
        return new ScalaAdvice(name, remedy, Map.of(), Where.DRIVER, given, troubled, words, filled, followed);
    }

    private ScalaAdvice with(Map<String, String> others) {
        return new ScalaAdvice(name, remedy, others, where, given, troubled, words, filled, followed);
    }

    /** For which interface the advice is written that it follows: a query's trouble has advice in SQL. */
    RemedyKind.Code code() {
        return troubled.startsWith("spark.") ? RemedyKind.Code.SQL : RemedyKind.Code.RDD;
    }

    /** The program with the trouble. */
    String before() {
        return given + "\n" + troubled;
    }

    /** The program as a reader writes it who has read the advice. */
    String after(String advice) {
        if (words.equals("--conf")) {
            return before();
        }
        String code = words.isEmpty()
                ? advice
                : advice.lines()
                        .filter(line -> line.contains(words))
                        .findFirst()
                        .orElseThrow(() -> new AssertionError("the advice has no \"" + words + "\": " + advice))
                        .replaceAll("\\s{3,}(//|#).*$", "");
        for (Map.Entry<String, String> gap : filled.entrySet()) {
            code = code.replace(gap.getKey(), gap.getValue());
        }
        return given + "\n" + followed.replace("$", code.replace("yourAscending", "true"));
    }

    /** The settings with which a reader starts the program again. */
    Map<String, String> settingsAfter(String advice) {
        Map<String, String> all = new HashMap<>(settings);
        Matcher matcher = SETTING.matcher(advice);
        while (words.equals("--conf") && matcher.find()) {
            all.put(matcher.group(1), filled.getOrDefault(matcher.group(2), matcher.group(2)));
        }
        return all;
    }
}

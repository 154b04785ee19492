"""Programs that the rules were developed with. They guard against regressions and say nothing about unseen jobs."""

import gzip
import os
import threading
import time

from pyspark import TaskContext
from pyspark.sql import Window
from pyspark.sql import functions as F

from labelled import pause, program

NO_BROADCAST = {"spark.sql.autoBroadcastJoinThreshold": "-1"}


def slow(seconds):
    return lambda row: time.sleep(seconds) or row


def costly(df, column, every=100, millis=10):
    """Sleeps for one row in `every`."""
    return df.withColumn("cost", F.expr(f"if(pmod(hash({column}), {every}) = 0, {pause(millis)}, '')"))


def sink(df):
    df.write.format("noop").mode("overwrite").save()


def orders(spark, key, rows=200_000):
    return spark.range(0, rows, 1, 8).selectExpr("id", f"{key} AS k", "md5(string(id)) AS note")


def products(spark):
    return spark.range(0, 60_000, 1, 8).selectExpr("id AS k", "md5(string(-id)) AS title")


@program()
def small_etl_in_a_cold_jvm(spark, directory):
    orders(spark, "id % 50", 20_000).write.csv(directory + "/in", header=True)
    rows = spark.read.csv(directory + "/in", header=True, inferSchema=True)
    rows.groupBy("k").count().orderBy("k").write.parquet(directory + "/out")
    spark.read.parquet(directory + "/out").show(1)


@program()
def word_count(spark, directory):
    words = spark.sparkContext.parallelize(range(40_000), 8).map(lambda n: (f"w{n % 900}", 1))
    words.reduceByKey(lambda a, b: a + b).sortBy(lambda pair: pair[1]).take(5)


@program()
def even_map(spark, directory):
    spark.sparkContext.parallelize(range(320), 32).map(slow(0.1)).count()


@program()
def even_join(spark, directory):
    spark.conf.set("spark.sql.autoBroadcastJoinThreshold", -1)
    sink(costly(orders(spark, "id % 60000", 300_000).join(products(spark), "k"), "note, title"))


@program()
def hot_key_that_is_combined(spark, directory):
    costly(orders(spark, "if(id % 10 < 8, 0, id % 500)"), "id").groupBy("k").agg(F.max("cost")).collect()


@program()
def first_of_slow_partitions(spark, directory):
    spark.sparkContext.parallelize(range(16), 16).map(slow(6)).first()


@program()
def two_different_actions(spark, directory):
    rows = spark.sparkContext.parallelize(range(8), 8)
    rows.foreachPartition(lambda _: time.sleep(2.5))
    rows.foreachPartition(lambda _: time.sleep(2.5))


@program()
def cached_and_reused(spark, directory):
    rows = spark.sparkContext.parallelize(range(80), 8).map(slow(0.3)).cache()
    rows.count(), rows.sum(), rows.max()


@program()
def concurrent_narrow_jobs(spark, directory):
    def job():
        spark.sparkContext.parallelize(range(2), 2).map(slow(6)).count()

    threads = [threading.Thread(target=job) for _ in range(4)]
    [thread.start() for thread in threads]
    [thread.join() for thread in threads]


@program()
def cross_join_with_a_few_rows(spark, directory):
    sink(costly(orders(spark, "id", 80_000).crossJoin(spark.range(3).toDF("n")), "id, n"))


@program("data-skew", conf=NO_BROADCAST)
def null_keys_in_a_left_join(spark, directory):
    sink(costly(orders(spark, "if(id % 10 < 6, null, id % 60000)").join(products(spark), "k", "left"), "note, title", 100, 5))


@program("data-skew")
def hot_window(spark, directory):
    rows = orders(spark, "if(id % 10 < 6, 1, id % 9000)")
    sink(costly(rows.withColumn("r", F.row_number().over(Window.partitionBy("k").orderBy("id"))), "r, note", 100, 5))


@program("data-skew")
def hot_group_of_an_rdd(spark, directory):
    pairs = spark.sparkContext.parallelize(range(6000), 8).map(lambda n: (0 if n % 10 < 7 else n % 97, n))
    pairs.groupByKey(16).mapValues(lambda values: time.sleep(len(values) / 700)).count()


@program("data-skew")
def hot_join_of_rdds(spark, directory):
    left = spark.sparkContext.parallelize(range(4000), 8).map(lambda n: ("a" if n % 2 else f"k{n % 300}", n))
    right = spark.sparkContext.parallelize([("a", 0)] + [(f"k{n}", n) for n in range(300)], 4)
    left.join(right).map(slow(0.003)).count()


@program("data-skew")
def few_filled_partitions(spark, directory):
    pairs = spark.sparkContext.parallelize(range(500), 4).map(lambda n: (0 if n % 20 < 17 else 1 + n % 2, n))
    pairs.partitionBy(32).map(slow(0.014)).count()


@program("straggler")
def one_slow_partition(spark, directory):
    spark.sparkContext.parallelize(range(160), 16).map(lambda n: time.sleep(0.7 if n // 10 == 3 else 0.05)).count()


@program("too-few-tasks")
def one_gzip_file(spark, directory):
    with gzip.open(directory + "/in.csv.gz", "wt") as out:
        out.writelines(f"{n},x\n" for n in range(60_000))
    sink(costly(spark.read.csv(directory + "/in.csv.gz", "id long, t string"), "id"))


@program("too-few-tasks")
def coalesce_before_writing(spark, directory):
    costly(orders(spark, "id", 60_000), "id").coalesce(1).write.json(directory + "/out")


@program("too-few-tasks")
def two_slices(spark, directory):
    spark.sparkContext.parallelize(range(120), 2).map(slow(0.1)).count()


@program("too-few-tasks")
def window_without_partitions(spark, directory):
    sink(costly(orders(spark, "id", 60_000).withColumn("r", F.row_number().over(Window.orderBy("note"))), "r"))


@program("too-many-tasks", master="local[4]")
def tiny_python_tasks(spark, directory):
    spark.sparkContext.parallelize(range(600), 600).map(lambda n: n + 1).sum()


@program("recomputed")
def udf_for_each_action(spark, directory):
    score = F.udf(lambda n: time.sleep(0.04) or n, "long")
    rows = spark.range(0, 800, 1, 8).withColumn("score", score("id"))
    rows.agg(F.sum("score")).collect()
    rows.where("score > 5").count()


@program("recomputed")
def rdd_for_each_action(spark, directory):
    rows = spark.sparkContext.parallelize(range(80), 8).map(slow(0.3))
    rows.count(), rows.sum(), rows.collect()


@program("nested-loop-join")
def join_with_or(spark, directory):
    left = spark.range(0, 12_000, 1, 8).selectExpr("concat('m', id) AS mail", "concat('p', id) AS phone")
    right = spark.range(0, 6_000).selectExpr("concat('m', id * 3) AS a", "concat('p', id) AS b")
    left.join(right, F.expr("mail = a OR phone = b")).count()


@program("driver-time")
def work_between_jobs(spark, directory):
    for _ in range(3):
        spark.range(1000).count()
        time.sleep(2.5)


@program("driver-time")
def work_before_the_first_job(spark, directory):
    time.sleep(12)
    spark.range(1000).count()


@program("failed-attempts", master="local[8,4]")
def a_service_times_out_twice(spark, directory):
    def call(rows):
        task = TaskContext.get()
        if task.partitionId() == 5 and task.attemptNumber() < 2:
            time.sleep(3)
            raise TimeoutError("no answer")
        time.sleep(0.5)
        return rows

    spark.sparkContext.parallelize(range(16), 16).mapPartitions(call).count()


@program("failed")
def exception_in_a_udf(spark, directory):
    sink(spark.range(0, 80, 1, 8).select(F.udf(lambda n: 1 // (n - 44), "long")("id")))


@program("failed")
def invalid_cast(spark, directory):
    spark.range(100).selectExpr("cast(if(id = 70, 'n/a', string(id)) AS int)").collect()


@program("failed")
def python_worker_dies(spark, directory):
    spark.sparkContext.parallelize(range(8), 8).map(lambda n: os._exit(9) if n == 3 else n).count()


@program("failed", conf={"spark.driver.maxResultSize": "1m"})
def result_too_large(spark, directory):
    orders(spark, "id").collect()


@program("failed")
def cancelled(spark, directory):
    threading.Timer(4, spark.sparkContext.cancelAllJobs).start()
    spark.sparkContext.parallelize(range(8), 8).map(slow(30)).count()


@program("failed")
def hot_list_exhausts_the_heap(spark, directory):
    groups = orders(spark, "if(id % 10 < 8, 0, id)").groupBy("k").agg(F.collect_list("note").alias("notes"))
    sink(groups.selectExpr("repeat(array_join(notes, ''), if(size(notes) > 9, 300, 1))"))

"""Ordinary jobs of a data team. Rules were changed after their first reading, so they guard against regressions only."""

import json
import os
import time

from pyspark import TaskContext
from pyspark.sql import Window
from pyspark.sql import functions as F

from labelled import pause, program

NO_BROADCAST = {"spark.sql.autoBroadcastJoinThreshold": "-1"}
FOUR = "local[4]"


def events(spark, user="id % 5000", rows=100_000, slices=4):
    return spark.range(0, rows, 1, slices).selectExpr(
        "id", f"{user} AS user", "id % 30 AS day", "md5(string(id)) AS url", "id % 97 AS amount"
    )


def enrich(df, every=100, millis=10):
    return df.withColumn("extra", F.expr(f"if(pmod(hash(url), {every}) = 0, {pause(millis)}, '')"))


def wait(seconds):
    return F.udf(lambda value: time.sleep(seconds) or value, "long")


@program(master=FOUR)
def daily_report(spark, directory):
    events(spark).write.parquet(directory + "/events")
    rows = spark.read.parquet(directory + "/events")
    users = spark.createDataFrame([(n, f"c{n % 7}") for n in range(5000)], "user long, country string")
    rows.join(users, "user").groupBy("country", "day").agg(F.sum("amount"), F.countDistinct("user")).toPandas()
    rows.describe("amount").collect()
    rows.groupBy("day").pivot("amount", [1, 2, 3]).count().orderBy("day").collect()


@program(master=FOUR)
def python_udf_on_even_data(spark, directory):
    events(spark, rows=400, slices=8).select(wait(0.04)("id").alias("v")).write.csv(directory + "/out")


@program(master=FOUR)
def show_then_write(spark, directory):
    rows = enrich(events(spark, rows=160_000, slices=8))
    rows.show(3)
    rows.write.parquet(directory + "/out")


@program(master=FOUR)
def gradient_descent_on_cached_points(spark, directory):
    points = spark.sparkContext.parallelize(range(400), 4).map(float).cache()
    weight = 0.0
    for _ in range(6):
        weight -= points.map(lambda x: time.sleep(0.008) or (weight - x)).sum() / 1e5


@program(master=FOUR)
def two_different_passes(spark, directory):
    rows = spark.sparkContext.parallelize(range(40), 4)
    rows.map(lambda n: time.sleep(0.15) or n).sum()
    rows.map(lambda n: time.sleep(0.45) or -n).count()


@program(master=FOUR)
def persisted_dataframe(spark, directory):
    rows = events(spark, rows=400).withColumn("score", wait(0.03)("id")).persist()
    rows.count()
    rows.groupBy("day").agg(F.sum("score")).collect()
    rows.write.json(directory + "/out")


@program(master=FOUR)
def same_query_for_each_day(spark, directory):
    events(spark, rows=12_000).where("day < 3").write.partitionBy("day").parquet(directory + "/events")
    for day in range(3):
        rows = spark.read.parquet(directory + "/events").where(f"day = {day}")
        rows.agg(F.sum(wait(0.015)("id"))).collect()


@program(master=FOUR)
def mildly_uneven_partitions(spark, directory):
    spark.sparkContext.parallelize(range(16), 16).map(lambda n: time.sleep(0.8 + n % 4 * 0.2)).count()


@program(master=FOUR)
def a_short_pause_on_the_driver(spark, directory):
    rows = spark.sparkContext.parallelize(range(8), 8)
    rows.foreach(lambda n: time.sleep(2))
    time.sleep(1.5)
    rows.foreach(lambda n: time.sleep(1))


@program(master=FOUR)
def caught_analysis_error(spark, directory):
    try:
        spark.sql("SELECT * FROM missing").collect()
    except Exception:
        enrich(events(spark)).write.parquet(directory + "/out")


@program(master=FOUR)
def join_with_an_empty_side(spark, directory):
    spark.conf.set("spark.sql.autoBroadcastJoinThreshold", -1)
    enrich(events(spark)).join(events(spark).where("url = 'none'").select("user"), "user").collect()


@program(master=FOUR)
def stream_that_is_stopped(spark, directory):
    query = spark.readStream.format("rate").load().writeStream.format("noop").trigger(processingTime="2 seconds")
    running = query.option("checkpointLocation", directory).start()
    time.sleep(9)
    running.stop()


@program(master="local[4,3]")
def one_quick_retry(spark, directory):
    def call(n):
        if n == 2 and TaskContext.get().attemptNumber() == 0:
            raise ConnectionError("reset")
        time.sleep(1)

    spark.sparkContext.parallelize(range(16), 16).foreach(call)


@program(master=FOUR)
def few_keys_with_a_combiner(spark, directory):
    rows = spark.sparkContext.parallelize(range(800), 8).map(lambda n: time.sleep(0.015) or (n % 10 == 0, 1))
    rows.reduceByKey(lambda a, b: a + b).collect()


@program("data-skew", master=FOUR, conf=NO_BROADCAST)
def default_user_in_an_inner_join(spark, directory):
    users = spark.range(0, 5000).selectExpr("id AS user", "md5(string(id)) AS name")
    joined = events(spark, "if(id % 2 = 0, 0, id % 5000)", 200_000).join(users, "user")
    enrich(joined.withColumn("url", F.concat("url", "name")), 100, 6).write.parquet(directory + "/out")


@program("data-skew", master=FOUR)
def robot_in_apply_in_pandas(spark, directory):
    def score(group):
        time.sleep(len(group) / 25_000)
        return group[["id"]].head(1)

    rows = events(spark, "if(id % 10 < 7, 0, id % 40)", 200_000)
    rows.groupBy("user").applyInPandas(score, "id long").collect()


@program("data-skew", master=FOUR)
def repartition_by_country(spark, directory):
    rows = events(spark, "if(id % 10 < 7, 0, id % 50)", 1000).repartition(8, "user")
    rows.select(wait(0.008)("id")).collect()


@program("data-skew", master=FOUR)
def one_large_text_file(spark, directory):
    os.mkdir(directory + "/in")
    for part in range(8):
        with open(f"{directory}/in/{part}.txt", "w") as out:
            out.writelines(f"line {n}\n" for n in range(700 if part == 3 else 40))
    spark.sparkContext.wholeTextFiles(directory + "/in", 8).map(lambda f: time.sleep(len(f[1]) / 1000)).count()


@program("data-skew", master=FOUR)
def small_hot_group_in_one_coalesced_task(spark, directory):
    rows = events(spark, "if(id % 10 < 8, 0, id % 50)", 2000).repartition("user")
    rows.select(wait(0.003)("id")).collect()


@program("data-skew", master=FOUR)
def hot_key_in_sort_by_key(spark, directory):
    pairs = spark.sparkContext.parallelize(range(2000), 4).map(lambda n: (5 if n % 4 else n, str(n)))
    pairs.sortByKey(numPartitions=8).map(lambda pair: time.sleep(0.004)).count()


@program("straggler", master=FOUR)
def one_row_hangs_in_a_udf(spark, directory):
    lookup = F.udf(lambda n: time.sleep(7 if n == 123 else 0.01) or n, "long")
    events(spark, rows=800, slices=8).select(lookup("id")).collect()


@program("straggler", master=FOUR)
def slow_partition_in_a_single_wave(spark, directory):
    spark.sparkContext.parallelize(range(4), 4).map(lambda n: time.sleep(8 if n == 2 else 1)).count()


@program("too-few-tasks", master=FOUR)
def multiline_json(spark, directory):
    with open(directory + "/in.json", "w") as out:
        json.dump([{"id": n} for n in range(400)], out)
    spark.read.json(directory + "/in.json", "id long", multiLine=True).select(wait(0.01)("id")).collect()


@program("too-few-tasks", master=FOUR)
def udf_after_a_small_aggregation(spark, directory):
    events(spark, "id % 300").groupBy("user").count().select(wait(0.02)("user")).collect()


@program("too-few-tasks", master=FOUR)
def a_loop_over_one_partition(spark, directory):
    for step in range(5):
        spark.sparkContext.parallelize(range(40), 1).map(lambda n: time.sleep(0.045)).count()


@program("too-many-tasks", master=FOUR, conf={"spark.sql.adaptive.enabled": "false"})
def thousands_of_shuffle_partitions(spark, directory):
    spark.conf.set("spark.sql.shuffle.partitions", 2000)
    events(spark, rows=5000).groupBy("user").count().collect()


@program("recomputed", master=FOUR)
def write_twice_without_cache(spark, directory):
    events(spark, rows=400).write.parquet(directory + "/in")
    rows = spark.read.parquet(directory + "/in").withColumn("score", wait(0.03)("id"))
    rows.write.json(directory + "/a")
    rows.groupBy("day").agg(F.max("score")).write.csv(directory + "/b")


@program("recomputed", master=FOUR)
def expensive_pairs_for_two_shuffles(spark, directory):
    pairs = spark.sparkContext.parallelize(range(200), 4).map(lambda n: time.sleep(0.06) or (n % 20, n))
    pairs.reduceByKey(max).collect()
    pairs.countByKey()


@program("nested-loop-join", master=FOUR)
def range_join(spark, directory):
    ranges = spark.range(0, 8000).selectExpr("id * 5 AS low", "id * 5 + 4 AS high")
    events(spark, rows=40_000).join(ranges, F.expr("id BETWEEN low AND high")).count()


@program("driver-time", master=FOUR)
def loop_over_collected_rows(spark, directory):
    for _ in events(spark).groupBy("day").count().collect():
        time.sleep(0.25)


@program("driver-time", master=FOUR)
def one_query_per_user(spark, directory):
    rows = events(spark, rows=2000)
    for user in range(12):
        rows.where(f"user = {user}").collect()
        time.sleep(0.7)


@program("small-files-written", master=FOUR)
def partitioned_by_user(spark, directory):
    events(spark, "id % 100", 4000).write.partitionBy("user").json(directory + "/out")


@program("failed", master=FOUR)
def output_exists(spark, directory):
    events(spark).count()
    events(spark).write.parquet(directory)


@program("failed", master=FOUR)
def malformed_csv(spark, directory):
    with open(directory + "/in.csv", "w") as out:
        out.write("1,2\nx,3\n")
    spark.read.csv(directory + "/in.csv", "a int, b int", mode="FAILFAST").collect()


@program("failed", master="local[4,3]")
def key_error_in_every_attempt(spark, directory):
    spark.sparkContext.parallelize([{"a": 1}] * 7 + [{}], 8).map(lambda r: (time.sleep(1), r["a"])).groupByKey().count()


@program("failed", master=FOUR)
def broadcast_times_out(spark, directory):
    spark.conf.set("spark.sql.adaptive.enabled", False)
    spark.conf.set("spark.sql.broadcastTimeout", 2)
    events(spark).join(F.broadcast(enrich(events(spark), 10, 10).select("id", "extra")), "id").collect()

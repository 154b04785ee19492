"""Jobs around a data warehouse, written and labelled without knowledge of the code of the diagnosis."""

import bz2
import gzip
import json
import os
import time

from pyspark import TaskContext
from pyspark.sql import Window
from pyspark.sql import functions as F

from labelled import pause, program

FOUR = "local[4]"
NO_BROADCAST = {"spark.sql.autoBroadcastJoinThreshold": "-1"}


def sales(spark, customer="id % 4000", rows=80_000, slices=4):
    return spark.range(0, rows, 1, slices).selectExpr(
        "id", f"{customer} AS customer", "id % 12 AS store", "sha2(string(id), 256) AS receipt", "id % 89 + 1 AS price"
    )


def cost(millis, every=100, column="receipt"):
    """Returns a SQL expression that pauses for one of `every` rows."""
    return f"if(pmod(hash({column}), {every}) = 0, {pause(millis)}, '')"


def discard(df):
    df.write.format("noop").mode("overwrite").save()


def slowly(seconds):
    return lambda row: time.sleep(seconds) or row


# Healthy


@program(master=FOUR)
def star_schema_report(spark, directory):
    sales(spark).withColumn("tax", F.expr(cost(25))).createTempView("sales")
    spark.range(12).selectExpr("id AS store", "concat('r', id % 3) AS region").createTempView("stores")
    spark.sql(
        "SELECT region, sum(price), max(tax) FROM sales JOIN stores USING (store) GROUP BY ROLLUP(region) ORDER BY 1"
    ).collect()


@program(master=FOUR)
def latest_row_per_customer(spark, directory):
    latest = Window.partitionBy("customer").orderBy(F.desc("id"))
    rows = sales(spark, rows=40_000).withColumn("tax", F.expr(cost(50)))
    rows.withColumn("n", F.row_number().over(latest)).where("n = 1").write.parquet(directory + "/out")


@program(master=FOUR)
def upload_in_batches(spark, directory):
    def upload(rows):
        for _ in rows:
            time.sleep(0.05)

    spark.sparkContext.parallelize(range(480), 12).foreachPartition(upload)


@program(master=FOUR)
def page_rank_with_cached_links(spark, directory):
    links = spark.sparkContext.parallelize(range(200), 4).map(slowly(0.06)).map(lambda n: (n, (n * 7 + 1) % 200))
    links = links.partitionBy(4).cache()
    ranks = links.mapValues(lambda _: 1.0)
    for _ in range(2):
        ranks = links.join(ranks, 4).values().map(slowly(0.02)).reduceByKey(lambda a, b: a + b, 4)
    ranks.collect()


@program(master=FOUR)
def cached_then_validated_and_written(spark, directory):
    rows = sales(spark).withColumn("tax", F.expr(cost(30))).cache()
    assert rows.where("price <= 0").count() == 0
    rows.write.json(directory + "/out")


@program(master=FOUR)
def popular_store_in_a_sum(spark, directory):
    rows = sales(spark, "if(id % 10 < 9, 1, id)").withColumn("tax", F.expr(cost(25)))
    rows.groupBy("customer").agg(F.sum("price"), F.max("tax")).orderBy(F.desc("sum(price)")).limit(10).collect()


@program(master=FOUR)
def union_of_two_sources(spark, directory):
    shop = sales(spark, rows=40_000).withColumn("tax", F.expr(cost(30)))
    web = sales(spark, "id % 900", rows=44_000).withColumn("tax", F.expr(cost(30)))
    shop.unionByName(web).write.orc(directory + "/out")


@program(master=FOUR)
def peek_then_process(spark, directory):
    rows = spark.sparkContext.parallelize(range(800), 8).map(slowly(0.03))
    rows.take(5)
    rows.map(str).saveAsTextFile(directory + "/out")


@program(master=FOUR)
def broadcast_lookup(spark, directory):
    names = spark.sparkContext.broadcast({n: f"name{n}" for n in range(1000)})
    rows = spark.sparkContext.parallelize(range(1000), 8).map(slowly(0.02))
    rows.map(lambda n: (names.value[n][-1], 1)).countByKey()


@program(master=FOUR)
def price_bands(spark, directory):
    bands = spark.range(3).selectExpr("id * 30 AS low", "id * 30 + 30 AS high")
    rows = sales(spark).withColumn("tax", F.expr(cost(25)))
    discard(rows.join(F.broadcast(bands), F.expr("price >= low AND price < high")))


# Data skew


@program("data-skew", master=FOUR, conf=NO_BROADCAST)
def guest_orders_in_a_full_outer_join(spark, directory):
    sales(spark, "if(id % 10 < 7, -1, id % 4000)", 200_000).createTempView("sales")
    spark.range(4000).selectExpr("id AS customer", "md5(string(id)) AS name").createTempView("customers")
    tax = cost(8, column="receipt, name")
    discard(spark.sql(f"SELECT *, {tax} AS tax FROM sales FULL JOIN customers USING (customer)"))


@program("data-skew", master=FOUR)
def previous_purchase_of_a_wholesaler(spark, directory):
    rows = sales(spark, "if(id % 4 < 3, 7, id % 4000)", 160_000)
    rows = rows.withColumn("previous", F.lag("receipt").over(Window.partitionBy("customer").orderBy("id")))
    discard(rows.withColumn("tax", F.expr(cost(8, column="previous, id"))))


@program("data-skew", master=FOUR)
def sessions_of_a_crawler(spark, directory):
    clicks = spark.sparkContext.parallelize(range(60_000), 4)
    clicks = clicks.map(lambda n: ("crawler" if n % 5 else f"u{n % 3001}", os.urandom(24).hex()))
    clicks.groupByKey(8).mapValues(lambda pages: time.sleep(len(pages) / 5000) or len(pages)).count()


@program("data-skew", master=FOUR)
def one_large_gzip_among_small_ones(spark, directory):
    for part in range(8):
        with gzip.open(f"{directory}/part{part}.csv.gz", "wt", compresslevel=1) as file:
            file.writelines(f"{n},{os.urandom(12).hex()}\n" for n in range(100_000 if part == 3 else 3000))
    rows = spark.read.schema("id long, receipt string").csv(directory + "/*.gz")
    discard(rows.withColumn("tax", F.expr(cost(10))))


@program("data-skew", master=FOUR)
def explode_of_a_few_long_baskets(spark, directory):
    baskets = spark.range(0, 4000, 1, 8).selectExpr("id", "sequence(1, if(id < 20, 5000, 3)) AS items")
    items = baskets.select("id", F.explode("items").alias("item"))
    discard(items.withColumn("tax", F.expr(cost(10, column="id, item"))))


@program("data-skew", master=FOUR)
def export_per_tenant(spark, directory):
    rows = sales(spark, "if(id % 10 < 8, 0, id % 23)", 100_000).repartition(8, "customer")
    rows = rows.withColumn("tax", F.expr(f"if(rand(1) < 0.01, {pause(12)}, '')"))
    rows.write.partitionBy("customer").parquet(directory + "/out")


@program("data-skew", master=FOUR)
def cogroup_with_an_unknown_device(spark, directory):
    context = spark.sparkContext
    readings = context.parallelize(range(40_000), 4).map(lambda n: (n % 997 if n % 4 == 0 else -1, os.urandom(40)))
    devices = context.parallelize(range(997), 4).map(lambda n: (n, "sensor"))
    readings.cogroup(devices, 8).mapValues(lambda both: time.sleep(len(both[0]) / 3000)).count()


# Stragglers


@program("straggler", master=FOUR)
def one_shard_of_the_api_is_slow(spark, directory):
    spark.sparkContext.parallelize(range(160), 16).foreach(lambda n: time.sleep(1.1 if 90 <= n < 100 else 0.06))


@program("straggler", master=FOUR)
def a_few_documents_are_hard_to_parse(spark, directory):
    rows = spark.range(0, 800, 1, 8).selectExpr("id", pause("if(id BETWEEN 310 AND 319, 1000, 8)") + " AS parsed")
    rows.write.parquet(directory + "/out")


# Too few tasks, too many tasks


@program("too-few-tasks")
def single_csv_for_the_finance_team(spark, directory):
    rows = sales(spark, slices=8).withColumn("tax", F.expr(cost(13)))
    rows.coalesce(1).write.option("header", True).csv(directory + "/out")


@program("too-few-tasks")
def urls_from_one_small_file(spark, directory):
    with bz2.open(directory + "/urls.txt.bz2", "wt") as file:
        file.writelines(f"page/{n}\n" for n in range(200))
    fetch = F.udf(lambda url: time.sleep(0.05) or len(url), "int")
    spark.read.text(directory + "/urls.txt.bz2").select(fetch("value").alias("size")).write.json(directory + "/out")


@program("too-few-tasks")
def reduce_into_two_partitions(spark, directory):
    totals = spark.sparkContext.parallelize(range(4000), 4).map(lambda n: (n % 200, n)).reduceByKey(max, 2)
    totals.map(slowly(0.1)).collect()


@program("too-few-tasks")
def global_row_number(spark, directory):
    rows = sales(spark, rows=50_000).withColumn("n", F.row_number().over(Window.orderBy("receipt")))
    discard(rows.withColumn("tax", F.expr(cost(20, column="n"))))


@program("too-many-tasks", master=FOUR)
def repartition_copied_from_a_large_job(spark, directory):
    sales(spark, rows=5000, slices=2).repartition(2500).selectExpr("max(receipt)").collect()


# Recomputation, joins, the driver, retries, files


@program("recomputed", master=FOUR)
def good_and_bad_rows_from_one_parse(spark, directory):
    parsed = sales(spark, rows=400).withColumn("ok", F.udf(lambda n: time.sleep(0.04) or n % 9 > 0, "boolean")("id"))
    parsed.write.parquet(directory + "/all")
    parsed.groupBy("ok").count().collect()
    parsed.agg(F.sum(F.col("ok").cast("int"))).collect()


@program("recomputed", master=FOUR)
def statistics_one_at_a_time(spark, directory):
    values = spark.sparkContext.parallelize(range(400), 4).map(slowly(0.035))
    print(values.min(), values.max(), values.mean(), values.count())


@program("recomputed", master=FOUR)
def view_exported_in_three_formats(spark, directory):
    sales(spark, rows=20_000).withColumn("tax", F.expr(cost(80))).createTempView("taxed")
    for kind in ("parquet", "csv", "json"):
        spark.table("taxed").write.format(kind).save(f"{directory}/{kind}")


@program("nested-loop-join", master=FOUR)
def products_matched_with_like(spark, directory):
    reviews = spark.range(0, 6000, 1, 4).selectExpr("id", "concat('about p', id % 3000, ' today') AS text")
    products = spark.range(3000).selectExpr("concat('p', id, ' ') AS name")
    discard(reviews.join(products, F.expr("instr(lower(text), name) > 0")))


@program("driver-time", master=FOUR)
def model_fitted_on_the_driver(spark, directory):
    sample = sales(spark, rows=2000).collect()
    time.sleep(12)
    sales(spark).where(F.col("price") > len(sample) % 7).count()


@program("driver-time", master=FOUR)
def polling_between_steps(spark, directory):
    for step in range(5):
        spark.sparkContext.parallelize(range(100), 4).map(lambda n: n * step).sum()
        time.sleep(2.5)


@program("failed-attempts", master="local[4,4]")
def deadlock_at_the_end_of_an_upsert(spark, directory):
    def upsert(rows):
        time.sleep(3)
        task = TaskContext.get()
        if task.partitionId() == 1 and task.attemptNumber() < 3:
            raise RuntimeError("deadlock detected")

    spark.sparkContext.parallelize(range(400), 4).foreachPartition(upsert)


@program("small-files-written", master=FOUR)
def few_records_per_file(spark, directory):
    sales(spark, rows=8000).write.option("maxRecordsPerFile", 25).csv(directory + "/out")


# Failures


@program("failed", master=FOUR)
def division_by_zero(spark, directory):
    sales(spark).selectExpr("sum(price / (store - 5))").collect()


@program("failed", master=FOUR)
def truncated_json_line(spark, directory):
    lines = spark.sparkContext.parallelize(['{"a": 1}'] * 99 + ['{"a": '], 4)
    lines.map(json.loads).map(lambda row: row["a"]).sum()


@program("failed", master=FOUR)
def quality_check_after_two_good_steps(spark, directory):
    sales(spark, rows=4000).write.parquet(directory + "/staged")
    rows = spark.read.parquet(directory + "/staged")
    rows.count()
    rows.select(F.assert_true(F.col("price") < 89, "price out of range")).collect()


@program("failed", master=FOUR)
def corrupt_parquet_file(spark, directory):
    sales(spark, rows=4000).write.parquet(directory + "/in")
    with open(directory + "/in/part-9.parquet", "w") as file:
        file.write("an upload that was cut short")
    spark.read.schema("id long, price long").parquet(directory + "/in").agg(F.sum("price")).collect()


@program("failed", master=FOUR)
def module_missing_on_the_workers(spark, directory):
    @F.udf("string")
    def geocode(receipt):
        import company_geocoder

        return company_geocoder.find(receipt)

    sales(spark, rows=100).select(geocode("receipt").alias("city")).write.parquet(directory + "/out")


@program("failed", master=FOUR)
def input_deleted_after_listing(spark, directory):
    sales(spark, rows=400).write.csv(directory + "/in")
    rows = spark.read.schema("id long").csv(directory + "/in")
    os.remove(rows.inputFiles()[0].removeprefix("file://"))
    rows.collect()


@program("failed", master=FOUR)
def scalar_subquery_with_many_rows(spark, directory):
    sales(spark, rows=400).createTempView("sales")
    spark.sql("SELECT * FROM sales WHERE price = (SELECT price FROM sales WHERE store = 3)").collect()


@program("failed", master=FOUR)
def stream_whose_sink_raises(spark, directory):
    def sink(batch, number):
        batch.foreach(lambda row: int(row.receipt))

    sales(spark, rows=400).write.json(directory + "/in")
    stream = spark.readStream.schema("id long, receipt string").json(directory + "/in").writeStream
    stream = stream.option("checkpointLocation", directory + "/state").trigger(availableNow=True)
    stream.foreachBatch(sink).start().awaitTermination()

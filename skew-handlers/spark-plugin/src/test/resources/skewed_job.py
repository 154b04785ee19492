"""A PySpark job with skewed joins, windows and a write. It prints the rows of each step in sorted order."""
import sys

from pyspark.sql import SparkSession, Window
from pyspark.sql import functions as F

spark = SparkSession.builder.getOrCreate()
orders = spark.range(0, 6000, 1, 4).select(
    F.when(F.col("id") % 10 < 7, "celebrity").otherwise(F.concat(F.lit("user"), F.col("id") % 500)).alias("name"),
    F.col("id").alias("order"),
    (F.col("id") * 37 % 101).alias("amount"),
)
people = spark.createDataFrame(
    [("celebrity", 3), (None, 4)] + [(f"user{i}", i % 9) for i in range(100, 700)], "name string, level int"
)


@F.udf("long")
def discount(amount, level):
    return None if amount is None else amount * (level or 0) // 10


def show(title, rows):
    print("==", title)
    print("\n".join(sorted(str(tuple(row)) for row in rows)))


joined = people.join(orders, "name", "left")
show("a UDF after a join", orders.join(people, "name", "full").withColumn("d", discount("amount", "level")).collect())
show("a UDF between a join and a sum", joined.groupBy("name").agg(F.sum(discount("amount", "level"))).collect())
by_order = Window.partitionBy("name").orderBy("order")
show("windows", orders.select("order", F.lag("amount").over(by_order), F.sum("amount").over(by_order)).collect())
show("an RDD", joined.rdd.map(lambda row: (row.order, row.level)).collect())
joined.write.parquet(sys.argv[1])
show("a write", spark.read.parquet(sys.argv[1]).collect())
spark.stop()

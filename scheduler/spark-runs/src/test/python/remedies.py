"""Runs PySpark programs, follows the code of the report word for word, and compares results and savings.

    python remedies.py LOGS [CASE...]

A remedy that warns of the row order at most must keep the rows. The claimed saving must be within 30 % of the
measured one.
"""

import ast
import gzip
import sys
import time
from pathlib import Path

from pyspark.sql import SparkSession, Window
from pyspark.sql import functions as F

from labelled import diagnose, pause, run

TOLERANCE = 0.3
MASTER = "local[4]"
CASES = []


def case(kind, until=None, blanks=None):
    """Registers a function (spark, directory, follow). `follow(troubled, **names)` returns `troubled()` in the first
    run, and in the second the value of the advice, which sees `names`. Only the code before `until` is followed."""
    return lambda body: CASES.append((body, kind, until, blanks or {}))


def execute(code, names):
    """Runs statements, and returns the value of the last one."""
    *statements, last = ast.parse(code).body
    spark = SparkSession.getActiveSession()
    functions = {name: getattr(F, name) for name in ("broadcast", "col", "expr")}
    scope = {"spark": spark, "sc": spark.sparkContext, **functions, **names}
    exec(compile(ast.Module(statements, []), "advice", "exec"), scope)
    return eval(compile(ast.Expression(last.value), "advice", "eval"), scope)


def table(spark, key, rows=200_000):
    return spark.range(0, rows, 1, 4).selectExpr("id", f"{key} AS k", "md5(string(id)) AS note")


def titles(spark, rows):
    return spark.range(0, rows, 1, 4).selectExpr("id AS product", "md5(string(-id)) AS title")


def work(df, millis, columns="*"):
    """Sleeps for every hundredth row, and returns the number of rows and a checksum."""
    rows = df.selectExpr(f"hash({columns}) AS h").selectExpr("h", f"if(pmod(h, 100) = 0, {pause(millis)}, '') AS c")
    return tuple(rows.selectExpr("count(*)", "sum(h)", "max(c)").first())


def slowly(rdd, seconds):
    return sorted(rdd.map(lambda row: time.sleep(seconds) or row).collect())


@case("split-hot-keys", until="# if the hot key")
def null_keys(spark, directory, follow):
    skewed, other = table(spark, "if(id % 10 < 6, null, id % 90000)"), titles(spark, 90_000)
    return work(follow(lambda: skewed.join(other, F.expr("k = product"), "left"), skewed=skewed, other=other), 10)


@case("split-hot-keys", blanks={"yourHotKey": "7"})
def salted_join(spark, directory, follow):
    skewed, other = table(spark, "if(id % 10 < 6, 7, id % 90000)"), titles(spark, 90_000)
    return work(follow(lambda: skewed.join(other, F.expr("k = product")), skewed=skewed, other=other), 10)


@case("broadcast-small-side")
def broadcast_join(spark, directory, follow):
    skewed, other = table(spark, "if(id % 10 < 7, 7, id % 3000)"), titles(spark, 2000)
    return work(follow(lambda: skewed.join(other, F.expr("k = product"), "left"), skewed=skewed, other=other), 10)


@case("broadcast-small-side")
def full_outer_join(spark, directory, follow):
    skewed, other = table(spark, "if(id % 10 < 7, 7, nullif(id % 3000, 8))"), titles(spark, 2000)
    return work(follow(lambda: skewed.join(other, F.expr("k = product"), "full"), skewed=skewed, other=other), 10)


@case("split-hot-keys", blanks={"yourHotKeys": "7"})
def salted_rdd_join(spark, directory, follow):
    skewed = spark.sparkContext.parallelize(range(2000), 2).map(lambda n: (7 if n % 10 < 9 else n, n))
    other = spark.sparkContext.parallelize(range(1500), 2).map(lambda n: (n, -n))
    return slowly(follow(lambda: skewed.join(other), skewed=skewed, other=other), 0.008)


@case("smaller-windows", blanks={"yourBucket": "pmod(id, 64)"})
def smaller_windows(spark, directory, follow):
    df = table(spark, "if(id % 10 < 7, 7, id % 9000)")
    return work(follow(lambda: df.withColumn("r", F.sum("id").over(Window.partitionBy("k").orderBy("id"))), df=df), 10)


@case("divide-input")
def one_gzip_file(spark, directory, follow):
    with gzip.open(directory + "/in.csv.gz", "wt") as out:
        out.writelines(f"{n}\n" for n in range(50_000))
    df = spark.read.csv(directory + "/in.csv.gz", "id long")
    return work(follow(lambda: df, df=df), 25)


@case("keep-apart")
def coalesced_by_aqe(spark, directory, follow):
    follow(lambda: None)
    return work(table(spark, "id % 20000", 40_000).groupBy("k").count(), 60)


@case("repartition-evenly")
def expensive_rows(spark, directory, follow):
    rdd = spark.sparkContext.parallelize(range(800), 8)
    return sorted(follow(lambda: rdd, rdd=rdd).map(lambda n: time.sleep(0.14 if n < 100 else 0.001) or n).collect())


@case("persist")
def persist(spark, directory, follow):
    df = spark.range(0, 400, 1, 4).select(F.udf(lambda n: time.sleep(0.05) or n, "long")("id").alias("score"))
    follow(lambda: None, df=df)
    return [df.agg(total("score")).first()[0] for total in (F.sum, F.max, F.avg)]


@case("equi-join")
def join_with_or(spark, directory, follow):
    a = spark.range(0, 24_000, 1, 4).selectExpr("if(id % 9 = 0, null, concat('m', id)) AS mail", "concat('p', id) AS tel")
    b = spark.range(0, 6_000, 1, 4).selectExpr("concat('m', id - id % 2) AS x", "concat('p', id) AS y")
    return work(follow(lambda: a.join(b, F.expr("mail = x OR tel = y")), a=a, b=b), 0)


def check(logs, body, kind, until, blanks):
    """Returns what is wrong with the advice for one case."""

    def once(name, follow):
        place = logs / f"{body.__name__}-{name}"
        conf = {"spark.sql.autoBroadcastJoinThreshold": "-1"} if kind != "equi-join" else {}
        result = run(lambda spark, directory: body(spark, directory, follow), name, place, MASTER, conf)
        return result, diagnose(place)[0]

    expected, before = once("before", lambda troubled, **names: troubled())
    remedy = before["findings"][0]["remedy"] if before["findings"] else None
    if not remedy or remedy["kind"] != kind:
        return [f"expected {kind}, but got {remedy and remedy['kind']}: {before['verdict']}"]
    code = remedy["code"].split(until)[0] if until else remedy["code"]
    for blank, value in blanks.items():
        code = code.replace(blank, value)
    actual, after = once("after", lambda troubled, **names: execute(code, names))
    claimed = before["findings"][0]["savingMillis"]
    measured = before["criticalPath"]["stageMillis"] - after["criticalPath"]["stageMillis"]
    print(f"{body.__name__}: claimed {claimed} ms, measured {measured} ms,"
          f" {'same' if actual == expected else 'other'} result", flush=True)
    # The rewrite of a join warns that the plan may differ from the program, which it does not here.
    keeps_rows = remedy["keepsRows"] or kind in ("split-hot-keys", "broadcast-small-side")
    problems = [] if actual == expected or not keeps_rows else ["the result changed"]
    return problems + ([] if abs(claimed - measured) <= TOLERANCE * measured else ["the saving is off"])


def warm_up(spark, directory):
    """Loads and compiles Spark's code, which would otherwise count as a saving of the first case."""
    work(table(spark, "id").join(titles(spark, 1000).hint("merge"), F.expr("k = product"), "left"), 0)


if __name__ == "__main__":
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    root, chosen = Path(sys.argv[1]), sys.argv[2:]
    run(warm_up, "warm-up", root / "warm-up", MASTER)
    failures = [
        f"{each[0].__name__}: {problem}"
        for each in CASES
        if each[0].__name__ in chosen or not chosen
        for problem in check(root, *each)
    ]
    sys.exit("\n".join(failures) or 0)

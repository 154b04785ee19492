"""Runs a batch of labelled PySpark programs and scores `evenkeel diagnose` on their event logs.

    python labelled.py run batches/NAME.py LOGS [PROGRAM...]    writes LOGS/PROGRAM/ and LOGS/labels.tsv
    python labelled.py score LOGS                               prints precision, recall and right headlines

See "Accuracy" in docs/diagnosis.md. The variable DIAGNOSE replaces the command `bin/evenkeel diagnose`.
"""

import json
import os
import runpy
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections import namedtuple
from pathlib import Path

ROOT = Path(__file__).resolve().parents[5]
ENOUGH = 0.95

Program = namedtuple("Program", "name labels master conf body")


def program(*labels, master="local[8]", conf=None):
    """Labels a function (spark, directory) with the kinds of its findings, the headline first; none if healthy."""
    return lambda body: Program(body.__name__, labels, master, conf or {}, body)


def pause(millis):
    """Returns a SQL expression that sleeps in the JVM. Its value is the string 'null'."""
    return f"java_method('java.lang.Thread', 'sleep', cast({millis} AS long))"


def run(body, name, logs, master="local[8]", conf=None):
    """Runs a function as one application with Spark's defaults, logs it to a directory, and returns its result."""
    from pyspark.sql import SparkSession

    os.environ.setdefault("PYSPARK_PYTHON", sys.executable)
    shutil.rmtree(logs, ignore_errors=True)
    logs.mkdir(parents=True)
    with tempfile.TemporaryDirectory() as directory:
        settings = {
            "spark.ui.enabled": "false",
            "spark.ui.showConsoleProgress": "false",
            "spark.log.level": "OFF",
            "spark.driver.host": "127.0.0.1",
            "spark.driver.bindAddress": "127.0.0.1",
            "spark.eventLog.enabled": "true",
            "spark.eventLog.dir": logs.resolve().as_uri(),
            "spark.sql.warehouse.dir": directory + "/warehouse",
        }
        builder = SparkSession.builder.master(master).appName(name)
        spark = builder.config(map={**settings, **(conf or {})}).getOrCreate()
        jvm = spark.sparkContext._jvm
        try:
            return body(spark, directory)
        finally:
            spark.stop()
            # The settings of the first application become system properties of the JVM that all share.
            for key in conf or {}:
                jvm.System.clearProperty(key)


def warm_up(spark, directory):
    """Loads the classes of common operations, so that the first programs of a batch do not pay for them."""
    rows = spark.range(0, 2000, 1, 2).selectExpr("id", "id % 9 AS key", "md5(string(id)) AS text")
    for kind in ("parquet", "csv", "json", "orc"):
        rows.write.format(kind).save(f"{directory}/{kind}")
        spark.read.format(kind).load(f"{directory}/{kind}").count()
    ranked = rows.selectExpr("id", "rank() OVER (PARTITION BY key ORDER BY id)")
    ranked.join(rows.hint("merge"), "id").groupBy("key").count().orderBy("key").collect()
    rows.rdd.map(lambda row: (row.key, 1)).reduceByKey(max).collect()


def run_batch(file, logs, names):
    programs = [value for value in runpy.run_path(file).values() if type(value).__name__ == "Program"]
    logs.mkdir(parents=True, exist_ok=True)
    (logs / "labels.tsv").write_text("".join(f"{p.name}\t{' '.join(p.labels)}\n" for p in programs))
    with tempfile.TemporaryDirectory() as unused:
        run(warm_up, "warm_up", Path(unused) / "logs", "local[2]")
    for each in programs:
        if each.name in names or not names:
            print(each.name, flush=True)
            try:
                run(each.body, each.name, logs / each.name, each.master, each.conf)
            except Exception as error:
                if "failed" not in each.labels:
                    shutil.rmtree(logs / each.name)
                    print(f"  is not labelled 'failed', but raised {str(error)[:500]}", flush=True)


def diagnose(*paths):
    """Returns the applications of the JSON report."""
    command = shlex.split(os.environ.get("DIAGNOSE", f"'{ROOT}/bin/evenkeel' diagnose"))
    report = subprocess.run([*command, "--format", "json", *map(str, paths)], stdout=subprocess.PIPE, check=True)
    return json.loads(report.stdout)["applications"]


def score(logs):
    """Compares the kinds of findings with the labels, and returns whether all three scores are high enough."""
    rows = [line.partition("\t") for line in (logs / "labels.tsv").read_text().splitlines() if line]
    applications = diagnose(*(logs / name for name, _, _ in rows))
    if len(applications) != len(rows):
        sys.exit(f"{len(rows)} labels, but {len(applications)} applications")
    right = reported = expected = headlines = 0
    for (name, _, text), application in zip(rows, applications):
        labels = text.split()
        kinds = {finding["kind"] for finding in application["findings"]}
        headline_is_right = application["headlineKind"] == (labels[0] if labels else "none")
        right += len(kinds & set(labels))
        reported += len(kinds)
        expected += len(labels)
        headlines += headline_is_right
        mark = "ok  " if headline_is_right and kinds == set(labels) else "MISS"
        print(f"{mark} {name}: labelled {labels}, reported {sorted(kinds)}\n     {application['verdict']}")
    precision, recall = right / reported if reported else 1, right / expected if expected else 1
    print(f"precision {precision:.0%} ({right} of {reported}), recall {recall:.0%} ({right} of {expected}),"
          f" right headlines {headlines} of {len(rows)}")
    return min(precision, recall, headlines / len(rows)) >= ENOUGH


if __name__ == "__main__":
    if len(sys.argv) >= 4 and sys.argv[1] == "run":
        run_batch(sys.argv[2], Path(sys.argv[3]), sys.argv[4:])
    elif len(sys.argv) == 3 and sys.argv[1] == "score":
        sys.exit(0 if score(Path(sys.argv[2])) else 1)
    else:
        sys.exit(__doc__)

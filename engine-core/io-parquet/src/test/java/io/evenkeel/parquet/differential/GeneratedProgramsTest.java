package io.evenkeel.parquet.differential;

import static org.assertj.core.api.Assertions.fail;

import io.evenkeel.parquet.differential.Batch.Mismatch;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generated programs give the same rows, failures and call counts with the optimizer, without it, and in the oracle. */
@Tag("large")
class GeneratedProgramsTest {
    private static final int BATCH = 500;
    private static final int REPORTED = 200;

    @TempDir(factory = MemoryDirectory.class)
    private Path directory;

    @Test
    void some() throws Exception {
        run("some", 60, 1);
    }

    @Test
    @Tag("fuzz")
    void atLength() throws Exception {
        run(
                "atLength",
                Integer.getInteger("evenkeel.test.programs", 20_000),
                Integer.getInteger("evenkeel.test.threads", 2));
    }

    private void run(String test, int count, int threads) throws Exception {
        Tables tables = Tables.write(directory);
        Coverage coverage = new Coverage();
        List<Long> seeds = new ArrayList<>();
        Seeds.each("GeneratedProgramsTest#" + test, count, seeds::add);
        List<Mismatch> mismatches = new ArrayList<>();
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            List<Future<List<Mismatch>>> batches = new ArrayList<>();
            for (int from = 0; from < seeds.size(); from += BATCH) {
                List<Long> batch = seeds.subList(from, Math.min(seeds.size(), from + BATCH));
                batches.add(pool.submit(() -> onNewThread(() -> new Batch(tables, coverage).run(batch))));
            }
            for (Future<List<Mismatch>> batch : batches) {
                mismatches.addAll(batch.get());
            }
        } finally {
            pool.shutdownNow();
        }
        System.out.println(coverage);
        if (!mismatches.isEmpty()) {
            String report = report(mismatches);
            System.out.println(report); // test runners cut long messages
            fail(report);
        }
        if (!Seeds.isReplay()) {
            coverage.assertMinimumShares();
        }
    }

    /** The thread-local values of generated programs would otherwise keep their classes loaded as long as the pool runs. */
    private static <T> T onNewThread(Callable<T> work) throws Exception {
        FutureTask<T> task = new FutureTask<>(work);
        new Thread(task).start();
        return task.get();
    }

    /** Lists the smallest programs first, with the source of the smallest. */
    private static String report(List<Mismatch> mismatches) {
        mismatches.sort(
                Comparator.comparingInt(mismatch -> mismatch.program().source().length()));
        Program smallest = mismatches.get(0).program();
        return mismatches.stream()
                        .map(mismatch -> mismatch.program().seed())
                        .distinct()
                        .count()
                + " programs differ from the oracle:\n"
                + mismatches.stream().limit(REPORTED).map(Mismatch::toString).collect(Collectors.joining("\n"))
                + "\nreplay: mvn -Dsuite=fuzz -pl engine-core/io-parquet -am test -Dtest='GeneratedProgramsTest#atLength'"
                + " -Dsurefire.failIfNoSpecifiedTests=false -Devenkeel.test.seed=" + smallest.seed() + "\n"
                + smallest.source();
    }
}

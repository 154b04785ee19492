package io.evenkeel.perf.skew;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.perf.stats.PairedRatio;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.StatUtils;

/**
 * {@code perf skew --wall}: times the shapes that have a serial part in pairs of runs, with and without skew mitigation. The
 * two runs of a pair take turns at going first, and each pair has another hot key. Confined to one thread.
 *
 * @param pairs how many pairs are counted, at least two
 */
record WallTimes(SkewedData data, int pairs, Path directory, PrintStream out) {

    /** The first pairs, which are not counted and do not wait. */
    private static final int WARM_UP = 2;

    /** The work that the function does for each value, and the number of slots. */
    private record Form(String name, int slots, SerializableFunction<Object, Long> work, List<String> shapes) {

        boolean hasText() {
            return name.equals("text");
        }
    }

    private static final Form TRIVIAL = new Form("trivial", 32, value -> (Long) value, SerialJobs.NAMES);

    private static final List<Form> FORMS = List.of(
            new Form("waits", 32, value -> await((Long) value), SerialJobs.NAMES),
            new Form("waits", 4, value -> await((Long) value), SerialJobs.NAMES),
            TRIVIAL,
            new Form("computes", 2, value -> compute((Long) value), SerialJobs.NAMES),
            new Form("text", 2, value -> (long) value.hashCode(), SerialJobs.NAMES.subList(0, 5)),
            new Form("parses", 2, value -> (Long) value, List.of("huge-gzip")));

    private static Long compute(Long value) {
        long result = value;
        for (int turn = 0; turn < 150; turn++) {
            result = SkewedData.mix(result);
        }
        return result;
    }

    private static Long await(Long value) throws InterruptedException {
        if (value % 1_000 == 0) {
            Thread.sleep(1);
        }
        return value;
    }

    /** Prints the jobs whose {@code shape/function/slots} contains one of the names, or all. Returns whether all results were right. */
    boolean print(List<String> names) {
        out.printf(
                "%-16s%-10s%6s%10s%10s%26s%16s%n",
                "shape", "function", "slots", "off, ms", "on, ms", "ratio (95 % interval)", "on is faster");
        boolean allRight = true;
        for (Form form : FORMS) {
            try (EngineSession off = SkewTable.withoutMitigation(SkewTable.session(form.slots()))
                            .build();
                    EngineSession on = SkewTable.session(form.slots()).build()) {
                for (String shape : form.shapes()) {
                    if (names.isEmpty()
                            || names.stream().anyMatch((shape + "/" + form.name() + "/" + form.slots())::contains)) {
                        allRight &= measure(shape, form, List.of(off, on));
                    }
                }
            }
        }
        return allRight;
    }

    private boolean measure(String shape, Form form, List<EngineSession> sessions) {
        double[][] millis = new double[2][pairs];
        boolean isRight = true;
        for (int pair = -WARM_UP; pair < pairs; pair++) {
            long[] results = new long[2];
            Form run = pair < 0 && form.name().equals("waits") ? TRIVIAL : form;
            for (int turn = 0; turn < 2; turn++) {
                int side = (pair + turn) & 1;
                long start = System.nanoTime();
                results[side] =
                        new SerialJobs(sessions.get(side), data, directory, run.work(), run.hasText(), pair).run(shape);
                millis[side][Math.max(0, pair)] = (System.nanoTime() - start) / 1e6;
            }
            isRight &= results[0] == results[1];
        }
        long faster = IntStream.range(0, pairs)
                .filter(pair -> millis[1][pair] < millis[0][pair])
                .count();
        out.printf(
                Locale.ROOT,
                "%-16s%-10s%6d%10.0f%10.0f%26s%16s%s%n",
                shape,
                form.name(),
                form.slots(),
                StatUtils.percentile(millis[0], 50),
                StatUtils.percentile(millis[1], 50),
                PairedRatio.of(millis[1], millis[0]),
                faster + " of " + pairs,
                isRight ? "" : "  WRONG");
        out.flush();
        return isRight;
    }
}

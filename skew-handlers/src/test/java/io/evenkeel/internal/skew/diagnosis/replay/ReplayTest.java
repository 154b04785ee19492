package io.evenkeel.internal.skew.diagnosis.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testing.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ReplayTest {

    private static StageLoad stage(long start, long end, int cores, long... work) {
        return new StageLoad(start, end, cores, work, Map.of(), new long[0], 0);
    }

    /** Gives each task to the core that is free first. */
    private static long naive(long[] work, int cores) {
        long[] free = new long[cores];
        for (long millis : work) {
            Arrays.sort(free);
            free[0] += millis;
        }
        return Arrays.stream(free).max().orElseThrow();
    }

    @Test
    void aStageTakesWhatANaiveSchedulerTakes() {
        Seeds.each("ReplayTest#aStageTakesWhatANaiveSchedulerTakes", 300, seed -> {
            Random random = new Random(seed);
            long[] work = random.longs(random.nextInt(60), 0, 1_000).toArray();
            int cores = 1 + random.nextInt(12);
            assertThat(stage(0, 1, cores, work).millisAlone()).isEqualTo(naive(work, cores));
        });
    }

    @Test
    void thePartsOfOverlappingStagesAddUpAndSavingsStayWithinThem() {
        Seeds.each("ReplayTest#thePartsOfOverlappingStagesAddUpAndSavingsStayWithinThem", 300, seed -> {
            Random random = new Random(seed);
            List<StageLoad> stages = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                int tasks = random.nextInt(20);
                long start = random.nextInt(20_000);
                Map<TimePart, long[]> gc = Map.of(
                        TimePart.GARBAGE_COLLECTION, random.longs(tasks, 0, 300).toArray());
                stages.add(new StageLoad(
                        start,
                        start + random.nextInt(6_000),
                        4,
                        random.longs(tasks, 0, 2_000).toArray(),
                        gc,
                        random.longs(random.nextInt(3), 0, 900).toArray(),
                        0));
            }
            Replay replay = new Replay(stages);
            for (Phase phase : replay.phases()) {
                long millis = phase.end() - phase.start();
                Collection<Long> parts = phase.parts(millis, Map.of()).values();
                assertThat(parts).allMatch(part -> part >= 0);
                assertThat(parts.stream().mapToLong(Long::longValue).sum()).isEqualTo(millis);
                StageLoad first = phase.stages().get(0);
                assertThat(replay.saving(Map.of(first, first.withWork(new long[0]))))
                        .isBetween(0L, millis);
            }
        });
    }

    @Test
    void aStageSavesOnlyUntilAnotherHoldsUpTheNext() {
        StageLoad skewed = stage(0, 9_000, 4, 9_000, 1_000, 1_000);
        StageLoad beside = stage(0, 7_000, 4, 7_000);
        StageLoad next = stage(9_100, 10_100, 4, 1_000);
        Replay replay = new Replay(List.of(next, beside, skewed));

        assertThat(replay.saving(Map.of(skewed, skewed.withWork(new long[] {1_000, 1_000, 1_000}))))
                .isEqualTo(2_000);
    }
}

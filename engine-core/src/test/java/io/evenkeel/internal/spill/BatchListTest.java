package io.evenkeel.internal.spill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.MemoryMode;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

@ParameterizedClass
@EnumSource(MemoryMode.class)
final class BatchListTest {

    private static final RowType STRINGS = TestBatches.typeOf("");

    private final MemoryMode mode;

    @TempDir
    Path temp;

    BatchListTest(MemoryMode mode) {
        this.mode = mode;
    }

    private static void fill(BatchList list, List<String> rows, Random random) throws IOException {
        BatchSource source = TestBatches.source(STRINGS, rows, random);
        for (Batch batch = source.next(); batch != null; batch = source.next()) {
            list.add(batch);
        }
    }

    @Test
    void everyReaderSeesAllRowsWheneverTheListSpills() {
        int[] spilledWhileFilledAndRead = new int[2];
        Seeds.each("BatchListTest", 25, seed -> {
            Random random = new Random(seed);
            List<String> rows = TestBatches.strings(random, random.nextInt(1200), 1500);
            try (SpillScene scene = new SpillScene(temp, 100 + random.nextInt(60_000), SpillScene.small(4), mode)) {
                try (BatchList list = new BatchList(scene.context(), STRINGS)) {
                    fill(list, rows, random);
                    assertThat(list.rows()).isEqualTo(rows.size());
                    int files = scene.filesLeft().size();
                    List<BatchSource> readers = List.of(list.read(), list.read(), list.read());
                    List<List<Object>> seen = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
                    for (int step = 0; step < 100; step++) {
                        int reader = random.nextInt(readers.size());
                        Batch batch = readers.get(reader).next();
                        if (random.nextInt(50) == 0) {
                            scene.takeAllAndGiveBack();
                            assertThat(scene.memory().heldBytes()).isZero();
                        }
                        seen.get(reader).addAll(batch == null ? List.of() : TestBatches.rows(batch));
                    }
                    for (int reader = 0; reader < readers.size(); reader++) {
                        seen.get(reader).addAll(TestBatches.drain(readers.get(reader)));
                        assertThat(seen.get(reader)).isEqualTo(rows);
                    }
                    spilledWhileFilledAndRead[0] += files;
                    spilledWhileFilledAndRead[1] += scene.filesLeft().size() - files;
                }
                scene.assertNothingLeft();
            }
        });
        assertThat(Seeds.isReplay() || (spilledWhileFilledAndRead[0] > 0 && spilledWhileFilledAndRead[1] > 0))
                .isTrue();
    }

    @Test
    void abandonedReadersHoldNothing() throws IOException {
        List<String> rows = TestBatches.strings(new Random(1), 3000, 30);
        try (SpillScene scene = new SpillScene(temp, 20_000, SpillScene.small(4), mode);
                BatchList list = new BatchList(scene.context(), STRINGS)) {
            fill(list, rows, new Random(2));
            for (int i = 0; i < 500; i++) {
                assertThat(Objects.requireNonNull(list.read().next()).value(0)).isEqualTo(rows.get(0));
            }
            assertThat(scene.memory().heldBytes()).isZero();
            assertThat(scene.counters().snapshot(0).spills()).isPositive();
        }
    }

    @Test
    void rejectsAddingAfterReadingAndReadingAfterClosing() throws IOException {
        try (SpillScene scene = new SpillScene(temp, 20_000, SpillScene.small(4), mode)) {
            BatchList list = new BatchList(scene.context(), STRINGS);
            BatchSource reader = list.read();
            assertThatThrownBy(() -> list.add(TestBatches.batch(STRINGS, List.of("late"))))
                    .isInstanceOf(IllegalStateException.class);
            list.close();
            assertThatThrownBy(reader::next).isInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void aFullDiskIsAnErrorAndLeavesNothing() throws IOException {
        List<String> rows = TestBatches.strings(new Random(3), 1000, 1500);
        for (int write = 1; write < 100; write += 7) {
            try (SpillScene scene = new SpillScene(temp, 100L * write, SpillScene.small(4), mode)) {
                scene.failFromWrite(write);
                try (BatchList list = new BatchList(scene.context(), STRINGS)) {
                    assertThatThrownBy(() -> fill(list, rows, new Random(4))).hasMessageContaining("no space left");
                }
                scene.assertNothingLeft();
            }
        }
    }
}

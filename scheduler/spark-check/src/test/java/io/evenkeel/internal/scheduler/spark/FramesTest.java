package io.evenkeel.internal.scheduler.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.storage.LocalBlockFiles;
import io.evenkeel.internal.storage.LocalDirectories;
import io.evenkeel.testing.Seeds;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.apache.spark.serializer.DeserializationStream;
import org.apache.spark.serializer.SerializationStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import scala.reflect.ClassTag;
import scala.reflect.ClassTag$;

/** The parts of the shuffle that need no running Spark. */
class FramesTest {

    private static final ClassTag<Frame> FRAME = ClassTag$.MODULE$.apply(Frame.class);

    @TempDir
    private Path directory;

    private static Frame frame(int map, int reducer, int sequence) {
        byte[] bytes = (map + "/" + reducer + "/" + sequence).getBytes(StandardCharsets.UTF_8);
        return new Frame(map, reducer, sequence, 1, 7, bytes, bytes.length, 0);
    }

    private static Frame part(int sequence, String text, int remaining) {
        return new Frame(0, 0, sequence, 1, 7, text.getBytes(StandardCharsets.UTF_8), text.length(), remaining);
    }

    private static String text(Frame frame) {
        return new String(frame.bytes(), 0, frame.length(), StandardCharsets.UTF_8);
    }

    private static List<String> deserialize(byte[] bytes) {
        DeserializationStream in =
                new FrameSerializer().newInstance().deserializeStream(new ByteArrayInputStream(bytes));
        List<String> frames = new ArrayList<>();
        ScalaCollections.toJava(in.asKeyValueIterator(), pair -> text((Frame) pair._2()))
                .forEachRemaining(frames::add);
        return frames;
    }

    @Test
    void aTruncatedOrChangedFrameIsNeverTakenForTheEnd() {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        try (SerializationStream out = new FrameSerializer().newInstance().serializeStream(written)) {
            out.writeValue(frame(1, 2, 0), FRAME);
        }
        byte[] bytes = written.toByteArray();
        assertThat(deserialize(bytes)).containsExactly("1/2/0");

        for (int at = 1; at < bytes.length; at++) {
            byte[] truncated = Arrays.copyOf(bytes, at);
            byte[] changed = bytes.clone();
            changed[at] ^= 1;
            assertThatThrownBy(() -> deserialize(truncated)).hasMessageContaining("truncated");
            assertThatThrownBy(() -> deserialize(changed)).isInstanceOf(EngineException.class);
        }
    }

    /** Remote shuffle services can reorder even the frames of one block. */
    @Test
    void windowsReturnEveryFrameInOrderHoweverTheyArrive() {
        Seeds.each("FramesTest#windowsReturnEveryFrameInOrderHoweverTheyArrive", 100, seed -> {
            Random random = new Random(seed);
            BlockRange range = new BlockRange(2, 3 + random.nextInt(8), 1, 2 + random.nextInt(4));
            List<Frame> all = new ArrayList<>();
            List<FetchWindow.Block> blocks = new ArrayList<>();
            for (int map = range.firstMap(); map < range.endMap(); map++) {
                for (int reducer = range.firstReducer(); reducer < range.endReducer(); reducer++) {
                    int frames = random.nextBoolean() ? 0 : random.nextInt(8);
                    for (int sequence = 0; sequence < frames; sequence++) {
                        all.add(frame(map, reducer, sequence));
                    }
                    blocks.add(new FetchWindow.Block(map, reducer, frames));
                }
            }

            List<String> read = new ArrayList<>();
            for (FetchWindow window : FetchWindow.plan(range, blocks, 5)) {
                BlockRange of = window.blocks();
                List<Frame> fetched = new ArrayList<>(all);
                fetched.removeIf(frame -> frame.map() < of.firstMap()
                        || frame.map() >= of.endMap()
                        || frame.reducer() < of.firstReducer()
                        || frame.reducer() >= of.endReducer());
                boolean isOneBlock = of.endMap() - of.firstMap() == 1 && of.endReducer() - of.firstReducer() == 1;
                assertThat(isOneBlock || fetched.size() <= 5).isTrue();
                Collections.shuffle(fetched, random);
                read.addAll(ordered(of, fetched));
            }
            assertThat(read).isEqualTo(all.stream().map(FramesTest::text).toList());
        });
    }

    @Test
    void aMissingOrRepeatedFrameIsAnError() {
        BlockRange window = new BlockRange(0, 2, 0, 1);

        assertThatThrownBy(() -> ordered(window, List.of(frame(1, 0, 0), frame(1, 0, 2))))
                .hasMessageContaining("frame 1 was expected");
        assertThatThrownBy(() -> ordered(window, List.of(frame(0, 0, 0), frame(0, 0, 0))))
                .hasMessageContaining("frame 1 was expected");
    }

    @Test
    void aSplitChunkIsReturnedWholeOrNotAtAll() throws IOException {
        BlockRange window = new BlockRange(0, 2, 0, 1);
        Frame first = part(0, "ab", 3);
        Frame second = part(1, "cd", 1);

        assertThat(ordered(window, List.of(first, frame(1, 0, 0), part(3, "f", 0), part(2, "e", 0), second)))
                .containsExactly("abcde", "f", "1/0/0");
        assertThatThrownBy(() -> ordered(window, List.of(first, second))).hasMessageContaining("after frame 1");
        assertThatThrownBy(() -> ordered(window, List.of(first, second, frame(1, 0, 0))))
                .hasMessageContaining("after frame 1");
    }

    private List<String> ordered(BlockRange window, List<Frame> fetched) throws IOException {
        List<String> read = new ArrayList<>();
        try (LocalDirectories directories = new LocalDirectories(List.of(directory), "test");
                OrderedFrames frames = new OrderedFrames(
                        window, fetched.iterator(), new FrameStore(directories, new LocalBlockFiles(), "frames", 20))) {
            for (Frame frame = frames.next(); frame != null; frame = frames.next()) {
                read.add(text(frame));
            }
        }
        return read;
    }

    @Test
    void mapRangesAreBalancedAndLimitedByTheLargestMap() {
        assertThat(MapRanges.boundaries(new long[] {5, 5, 0, 10, 1, 9}, 3)).containsExactly(0, 3, 4, 6);
        assertThat(MapRanges.maxParts(new long[] {5, 5, 0, 10, 1, 9})).isEqualTo(3);
        assertThat(MapRanges.maxParts(new long[] {0, 100, 0})).isEqualTo(1);
    }
}

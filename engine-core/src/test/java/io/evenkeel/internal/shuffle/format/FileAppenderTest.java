package io.evenkeel.internal.shuffle.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.storage.ReadableFile;
import io.evenkeel.internal.storage.WritableFile;
import io.evenkeel.testing.Seeds;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FileAppenderTest {
    private static final int ALIGNMENT = 1 << 15;

    private static final class RecordedFile implements WritableFile {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        final List<Integer> ends = new ArrayList<>();

        @Override
        public void write(byte[] source, int offset, int length) {
            bytes.write(source, offset, length);
            ends.add(bytes.size());
        }

        @Override
        public void append(ReadableFile source, long offset, long length) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long position() {
            return bytes.size();
        }

        @Override
        public void close() {}
    }

    @Test
    void aFileIsWrittenInAlignedPieces() {
        Seeds.each("FileAppenderTest", 3, seed -> {
            Random random = new Random(seed);
            byte[] data = new byte[256 * ALIGNMENT];
            random.nextBytes(data);
            RecordedFile file = new RecordedFile();
            FileAppender appender = new FileAppender(file, new byte[ALIGNMENT]);
            for (int at = 0; at < data.length; ) {
                int length = Math.min(data.length - at, random.nextInt(1 << random.nextInt(20)));
                appender.write(data, at, length);
                at += length;
                assertThat(appender.position()).isEqualTo(at);
            }
            appender.flush();
            assertThat(Arrays.equals(file.bytes.toByteArray(), data)).isTrue();
            assertThat(file.ends).doesNotHaveDuplicates().allMatch(end -> end % ALIGNMENT == 0);
        });
    }
}

package io.evenkeel.avro;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.Fingerprints;
import io.evenkeel.file.SaveMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Splits, partitions and damaged Avro files. */
class AvroFilesTest extends AvroFixture {

    @Test
    void splitsHaveEachRowOnce() throws IOException {
        String file = write(
                "large.avro",
                "{'name':'id','type':'long'},{'name':'unread','type':'string'}",
                LongStream.range(0, 5000)
                        .mapToObj(id -> List.of(id, "x".repeat((int) id % 13)))
                        .toList());
        for (int partitions : new int[] {1, 2, 7, 31, 53}) {
            Dataset<Id> ids =
                    AvroFiles.read(session, file).minPartitions(partitions).records(Id.class);
            assertThat(ids.numPartitions()).isGreaterThanOrEqualTo(partitions / 2);
            assertThat(ids.map(Id::id).collect())
                    .isEqualTo(LongStream.range(0, 5000).boxed().toList());
        }
    }

    @Test
    void blocksWithoutRecordsAreSkipped() throws IOException {
        Path file = Path.of(write("gaps.avro", "{'name':'id','type':'long'}", List.of()));
        byte[] header = Files.readAllBytes(file);
        byte[] marker = Arrays.copyOfRange(header, header.length - 16, header.length);
        // A block has its record count, its size and its records, in zig-zag encoding.
        for (byte[] block : new byte[][] {{0, 0}, {2, 2, 2}, {0, 0}, {0, 0}, {2, 2, 4}, {0, 0}}) {
            Files.write(file, block, StandardOpenOption.APPEND);
            Files.write(file, marker, StandardOpenOption.APPEND);
        }
        assertThat(AvroFiles.read(session, file.toString()).records(Id.class).collect())
                .containsExactly(new Id(1), new Id(2));
    }

    @Test
    void aBlockWithAWrongCountIsRejected() throws IOException {
        for (byte count : new byte[] {1, 2, 6}) { // -1, 1 and 3 in zig-zag encoding
            Path file = Path.of(write("count" + count + ".avro", "{'name':'id','type':'long'}", List.of()));
            byte[] header = Files.readAllBytes(file);
            Files.write(file, new byte[] {count, 4, 2, 4}, StandardOpenOption.APPEND);
            Files.write(file, Arrays.copyOfRange(header, header.length - 16, header.length), StandardOpenOption.APPEND);
            assertThatThrownBy(() ->
                            AvroFiles.read(session, file.toString()).rows().collect())
                    .hasMessageContaining("is not a complete Avro file");
        }
    }

    @Test
    void aHugeArrayWithoutDataIsRejected() throws IOException {
        String file = write(
                "huge.avro",
                "{'name':'list','type':{'type':'array','items':'null'}}",
                List.of(List.of(Arrays.asList(new Object[1_000_001]))));
        assertThatThrownBy(() -> AvroFiles.read(session, file).rows().collect())
                .hasMessageContaining("column 'list': it has more than 1000000 elements");
    }

    @Test
    void invalidNamesAndDefaultsOfOtherWritersAreAccepted() throws IOException {
        String file = write(
                "lenient.avro",
                "{'name':'order-id','type':'long'},{'name':'shop','type':'string','default':null}",
                List.of(List.of(1L, "a")));
        assertThat(AvroFiles.read(session, file).rows("order-id").collect()).containsExactly(List.of(1L));
        assertThat(AvroFiles.read(session, file).rows("shop").collect()).containsExactly(List.of("a"));
    }

    @Test
    void partitionsAreWrittenAppendedAndPruned() {
        String directory = root + "/partitioned";
        AvroOutput<Sale> output = AvroFiles.write(session.of(List.of(new Sale(1, "a"), new Sale(2, null))), directory)
                .partitionBy("shop");
        output.saveRecords(Sale.class);
        output.mode(SaveMode.APPEND).saveRecords(Sale.class);
        Dataset<Sale> some = AvroFiles.read(session, directory)
                .where(column("shop").equalTo("a"))
                .records(Sale.class);
        assertThat(some.collect()).containsExactly(new Sale(1, "a"), new Sale(1, "a"));
        assertThat(some.explain()).contains("2 of 4 files are skipped");
    }

    private List<Integer> fingerprint(String shop) {
        return Fingerprints.of(AvroFiles.read(session, root + "/shops")
                .where(column("shop").equalTo(shop))
                .records(Sale.class));
    }

    @Test
    void predicatesThatSelectOtherFilesOfTheSameSizeHaveOtherFingerprints() throws IOException {
        write("shops/shop=a/part.avro", "{'name':'id','type':'long'}", List.of(List.of(1L)));
        write("shops/shop=b/part.avro", "{'name':'id','type':'long'}", List.of(List.of(2L)));
        assertThat(fingerprint("a")).isEqualTo(fingerprint("a")).isNotEqualTo(fingerprint("b"));
    }

    @Test
    void badFilesAndClassesAreRejected() throws IOException {
        String file = write(
                "whole.avro",
                "{'name':'id','type':'long'}",
                LongStream.range(0, 500).mapToObj(List::of).toList());
        byte[] bytes = Files.readAllBytes(Path.of(file));
        for (int length : new int[] {3, 40, bytes.length / 2, bytes.length - 1}) {
            Path cut = Files.write(root.resolve("cut" + length), Arrays.copyOf(bytes, length));
            assertThatThrownBy(
                            () -> AvroFiles.read(session, cut.toString()).rows().count())
                    .hasMessageContaining(cut.toString());
        }
        assertThatThrownBy(() -> AvroFiles.read(session, file).records(Sale.class))
                .hasMessageContaining("no column 'shop'");
        assertThatThrownBy(() -> session.csv(file).maps().count()).hasMessageContaining("AvroFiles.read");
        Path text = Files.writeString(root.resolve("text.csv"), "id,shop\n1,a\n");
        assertThatThrownBy(() -> AvroFiles.read(session, text.toString()).rows())
                .hasMessageContaining("text.csv is ");
    }
}

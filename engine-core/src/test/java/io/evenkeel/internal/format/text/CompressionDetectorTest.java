package io.evenkeel.internal.format.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.packing.Packing;
import io.evenkeel.text.Malformed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a file is shows at its beginning; where that leaves it open, its name counts. */
class CompressionDetectorTest {

    private static final List<String> LINES = List.of("Oslo,3", "Tromsø,4", "Oslo,5");
    private static final byte[] TEXT = (String.join("\n", LINES) + "\n").getBytes(StandardCharsets.UTF_8);

    @TempDir
    Path directory;

    private List<String> read(String name, byte[] bytes) throws Exception {
        return TextLines.read(Files.write(directory.resolve(name), bytes), TextLines.options());
    }

    private void assertRefused(String name, byte[] bytes, ErrorCode code, String... parts) {
        assertThatThrownBy(() -> read(name, bytes)).isInstanceOfSatisfying(EngineException.class, e -> {
            assertThat(e.code()).isEqualTo(code);
            assertThat(e.getMessage()).contains(name).contains(parts);
        });
    }

    @Test
    void everyFormIsReadByItsName() throws Exception {
        Map<String, byte[]> forms = PackedForms.marked(TEXT);
        forms.putAll(PackedForms.unmarked(TEXT));
        for (Map.Entry<String, byte[]> form : forms.entrySet()) {
            assertThat(read(form.getKey(), form.getValue())).as(form.getKey()).isEqualTo(LINES);
        }
    }

    @Test
    void onlyASnappyFileMayHaveNoBytes() throws Exception {
        assertThat(read("a.snappy", new byte[0])).isEmpty();
        assertRefused("a.zst", new byte[0], ErrorCode.MALFORMED_INPUT, "first byte");
    }

    /** Longer than what is looked at to find out how a file is packed. */
    @Test
    @Tag("large")
    void longFilesAreReadInEveryForm() throws Exception {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < 12_000; i++) {
            lines.add("line " + i + " of the log");
        }
        Map<String, byte[]> forms =
                PackedForms.marked((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
        forms.remove("a.Z"); // which is made for short texts only
        for (Map.Entry<String, byte[]> form : forms.entrySet()) {
            assertThat(read(form.getKey(), form.getValue())).as(form.getKey()).isEqualTo(lines);
        }
    }

    @Test
    void everyMarkCountsMoreThanAName() throws Exception {
        for (Map.Entry<String, byte[]> form : PackedForms.marked(TEXT).entrySet()) {
            assertReadWhateverItsName(form.getKey(), form.getValue());
        }
        for (String name : List.of("a.gz", "a.zst", "a.lz4", "a.deflate", "a.snappy", "a.Z", "a.xz")) {
            assertThat(read(name, TEXT)).as(name).isEqualTo(LINES);
        }
    }

    private void assertReadWhateverItsName(String form, byte[] packed) throws Exception {
        for (String name : List.of("export.csv", "part-00000", "other.gz", "other.deflate", "other.lz4")) {
            assertThat(read(name, packed)).as("%s as %s", form, name).isEqualTo(LINES);
        }
    }

    @Test
    void zlibIsToldByWhatItHolds() throws Exception {
        assertReadWhateverItsName(
                "zlib", Objects.requireNonNull(PackedForms.unmarked(TEXT).get("zlib.deflate")));
    }

    @Test
    void aPackedFileMayBePackedAgain() throws Exception {
        byte[] once = packed(TEXT, "a.zst");
        assertThat(read("a.csv", packed(once, "a.gz"))).isEqualTo(LINES);
        byte[] packed = TEXT;
        for (int i = 0; i < 5; i++) {
            packed = packed(packed, "a.gz");
        }
        assertRefused("often.gz", packed, ErrorCode.INPUT_UNREADABLE, "more than 4 times");
    }

    private static byte[] packed(byte[] bytes, String form) throws IOException {
        return Objects.requireNonNull(PackedForms.marked(bytes).get(form));
    }

    @Test
    void howAFileIsPackedCanBeSaid() throws Exception {
        byte[] packed = PackedForms.unmarked(TEXT).get("zlib.deflate");
        Path file = Files.write(directory.resolve("part-00000"), packed);
        assertThat(TextLines.read(file, TextLines.options().withPacking(Packing.DEFLATE)))
                .isEqualTo(LINES);
        Files.write(file, PackedForms.marked(TEXT).get("a.gz"));
        TextOptions asItIs = TextLines.options().withPacking(Packing.NONE).withMalformed(Malformed.REFUSE);
        assertThatThrownBy(() -> TextLines.read(file, asItIs)).hasMessageContaining("UTF-8");
    }

    /** Of the forms that say where they end; what they hold is checked there. */
    @Test
    void everyTruncationIsAnError() throws Exception {
        Map<String, byte[]> forms = new TreeMap<>(PackedForms.unmarked(TEXT));
        forms.keySet().removeIf(name -> name.startsWith("hadoop"));
        forms.put("linked.lz4", PackedForms.linked(TEXT));
        forms.put("a.xz", PackedForms.marked(TEXT).get("a.xz"));
        for (Map.Entry<String, byte[]> form : forms.entrySet()) {
            for (int length = 2; length < form.getValue().length; length++) {
                byte[] cut = Arrays.copyOf(form.getValue(), length);
                assertThatThrownBy(() -> read(form.getKey(), cut), "%s bytes of %s", length, form.getKey())
                        .isInstanceOfSatisfying(
                                EngineException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.MALFORMED_INPUT));
            }
        }
    }

    private static byte[] zip(Map<String, byte[]> files) throws IOException {
        ByteArrayOutputStream zip = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(zip)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                if (file.getKey().startsWith("stored")) {
                    CRC32 checksum = new CRC32();
                    checksum.update(file.getValue());
                    entry.setMethod(ZipEntry.STORED);
                    entry.setSize(file.getValue().length);
                    entry.setCrc(checksum.getValue());
                }
                out.putNextEntry(entry);
                out.write(file.getValue());
                out.closeEntry();
            }
        }
        return zip.toByteArray();
    }

    @Test
    void anArchiveStandsForItsFiles() throws Exception {
        assertThat(read("one.zip", zip(Map.of("sales.csv", TEXT)))).isEqualTo(LINES);
        byte[] hidden = "hidden\n".getBytes(StandardCharsets.UTF_8);
        Map<String, byte[]> files = Map.of(
                "2026/",
                new byte[0],
                "2026/b.txt",
                "b\n".getBytes(StandardCharsets.UTF_8),
                "2026/a.txt.gz",
                PackedForms.marked(TEXT).get("a.gz"),
                "stored.txt",
                "c".getBytes(StandardCharsets.UTF_8),
                "__MACOSX/2026/._b.txt",
                hidden,
                "2026/.DS_Store",
                hidden);
        assertThat(read("many", zip(files))).containsExactly("Oslo,3", "Tromsø,4", "Oslo,5", "b", "c");
    }

    @Test
    void whatAnArchiveHasThatCantBeReadIsToldByName() throws Exception {
        byte[] zip = zip(Map.of("secret.csv", TEXT));
        byte[] encrypted = zip.clone();
        encrypted[6] |= 1;
        for (int i = 0; i < zip.length - 4; i++) {
            if (zip[i] == 'P' && zip[i + 1] == 'K' && zip[i + 2] == 1 && zip[i + 3] == 2) {
                encrypted[i + 8] |= 1;
            }
        }
        assertRefused("locked.zip", encrypted, ErrorCode.INPUT_UNREADABLE, "secret.csv", "encrypted", "password");
        assertRefused(
                "cut.zip", Arrays.copyOf(zip, zip.length - 9), ErrorCode.MALFORMED_INPUT, "not a complete zip file");
        assertRefused("none.zip", zip(Map.of("_x", TEXT)), ErrorCode.INPUT_NOT_FOUND, "no files");
        Map<String, byte[]> workbook = Map.of("[Content_Types].xml", TEXT, "xl/workbook.xml", TEXT);
        assertRefused("sales.xlsx", zip(workbook), ErrorCode.INPUT_UNREADABLE, "Excel workbook", "CSV");
    }

    @Test
    void otherFormatsAreRefusedByTheirNames() {
        byte[] parquet = "PAR1\0\0\0\0PAR1".getBytes(StandardCharsets.ISO_8859_1);
        assertRefused("part-0", parquet, ErrorCode.INPUT_UNREADABLE, "a Parquet file", "ParquetFiles.read");
        byte[] tar = new byte[1024];
        System.arraycopy("ustar".getBytes(StandardCharsets.ISO_8859_1), 0, tar, 257, 5);
        assertRefused("logs.tar", tar, ErrorCode.INPUT_UNREADABLE, "a tar archive");
        assertRefused("photo.csv", mark("ffd8ffe000104a46"), ErrorCode.INPUT_UNREADABLE, "an image");
        assertRefused("part-00000", mark("45564b434b50543100"), ErrorCode.INPUT_UNREADABLE, "session.objectFile");
        byte[] pdf = "%PDF-1.4\n1 0 obj\n".getBytes(StandardCharsets.ISO_8859_1);
        assertRefused("bill.txt", pdf, ErrorCode.INPUT_UNREADABLE, "a PDF document");
    }

    private static byte[] mark(String hexadecimal) {
        return HexFormat.of().parseHex(hexadecimal);
    }

    @Test
    void otherFormatsAreRefusedWhereverTheyStand() throws Exception {
        byte[] parquet = "PAR1\0\0\0\0PAR1".getBytes(StandardCharsets.ISO_8859_1);
        assertRefused(
                "a.gz", packed(parquet, "a.gz"), ErrorCode.INPUT_UNREADABLE, "a Parquet file", "decompress it first");
        Path file = Files.write(directory.resolve("a.txt"), parquet);
        assertThatThrownBy(() -> TextLines.read(file, TextLines.options().withCharset(Charset.forName("windows-1252"))))
                .hasMessageContaining("a Parquet file");
        assertThat(TextLines.read(file, TextLines.options().withCharset(StandardCharsets.ISO_8859_1)))
                .as("bytes as they are")
                .hasSize(1);
    }

    @Test
    void lettersOfAMarkMayBeginAText() throws Exception {
        for (String text : List.of("PAR1;PAR2", "BZh9 is a mark", "LZ4Block", "PK", "ORC", "sNaPpY", "x^2")) {
            assertThat(read("a.txt", (text + "\n").getBytes(StandardCharsets.UTF_8)))
                    .containsExactly(text);
        }
    }
}

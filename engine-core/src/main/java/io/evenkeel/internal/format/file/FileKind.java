package io.evenkeel.internal.format.file;

import io.evenkeel.internal.format.compression.MagicBytes;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * A binary file format, identified by its magic bytes. Many of those are letters that text may start with too, so such
 * a file must also have control characters. Immutable.
 *
 * @param title with its article, for messages
 * @param advice how it can be read
 * @param at the offset of the magic bytes
 * @param mark the magic bytes in hexadecimal
 */
public record FileKind(String title, String advice, int at, String mark) {

    private static final String UNPACK = "decompress it first, or compress it with gzip, zstd or zip";
    private static final String EXPORT = "export it as CSV, JSON lines or Parquet";
    private static final String NO_ROWS = "it has no rows; leave it out of the input";

    public static final FileKind PARQUET =
            new FileKind("a Parquet file", "read it with ParquetFiles.read(…)", 0, "50415231");

    public static final FileKind AVRO = new FileKind("an Avro file", "read it with AvroFiles.read(…)", 0, "4f626a01");

    public static final FileKind OBJECTS =
            new FileKind("an object file", "read its directory with session.objectFile(…)", 0, "45564b434b5054");

    /** A PDF may consist entirely of text. */
    private static final FileKind PDF = new FileKind("a PDF document", EXPORT, 0, "255044462d");

    private static final List<FileKind> KNOWN = List.of(
            PARQUET,
            OBJECTS,
            PDF,
            new FileKind("an encrypted Parquet file", "rewrite it without encryption", 0, "50415245"),
            AVRO,
            new FileKind("an ORC file", EXPORT, 0, "4f5243"),
            new FileKind("an Arrow file", EXPORT, 0, "4152524f57310000"),
            new FileKind("a Feather file", EXPORT, 0, "46454131"),
            new FileKind("a Hadoop SequenceFile", EXPORT, 0, "534551"),
            new FileKind("an HDF5 file", EXPORT, 0, "894844460d0a1a0a"),
            new FileKind("a NumPy array", EXPORT, 0, "934e554d5059"),
            new FileKind("a SAS table", EXPORT, 12, "c2ea8160b31411cfbd92080009c7318c"),
            new FileKind("an SPSS table", EXPORT, 0, "24464c3240282329"),
            new FileKind("a Stata table", EXPORT, 0, "3c73746174615f6474613e"),
            new FileKind("an R workspace", EXPORT, 0, "52445832"),
            new FileKind("an R workspace", EXPORT, 0, "52445833"),
            new FileKind("an R object", EXPORT, 0, "580a000000"),
            new FileKind("a shapefile", EXPORT, 0, "0000270a00000000"),
            new FileKind("a Java serialization stream", EXPORT, 0, "aced0005"),
            new FileKind("an SQLite database", "read it with session.jdbc(…)", 0, "53514c69746520666f726d6174203300"),
            new FileKind("a DuckDB database", "read it with session.jdbc(…)", 8, "4455434b"),
            new FileKind("an Access database", EXPORT, 4, "5374616e6461726420"),
            new FileKind("an old Excel workbook, or another old Office document", EXPORT, 0, "d0cf11e0a1b11ae1"),
            new FileKind("an image", NO_ROWS, 0, "89504e470d0a1a0a"),
            new FileKind("an image", NO_ROWS, 0, "ffd8ff"),
            new FileKind("an image", NO_ROWS, 0, "47494638"),
            new FileKind("an image", NO_ROWS, 0, "49492a00"),
            new FileKind("an image", NO_ROWS, 0, "4d4d002a"),
            new FileKind("an image, audio or video", NO_ROWS, 0, "52494646"),
            new FileKind("a sound", NO_ROWS, 0, "494433"),
            new FileKind("audio or video", NO_ROWS, 0, "4f676753"),
            new FileKind("an image or a video", NO_ROWS, 4, "66747970"),
            new FileKind("a program", NO_ROWS, 0, "7f454c46"),
            new FileKind("a Java class file", NO_ROWS, 0, "cafebabe"),
            new FileKind("a zip archive, or an office document", UNPACK, 0, "504b0304"),
            new FileKind("a 7z archive", UNPACK, 0, "377abcaf271c"),
            new FileKind("a RAR archive", UNPACK, 0, "526172211a07"),
            new FileKind("compressed with lzop", UNPACK, 0, "894c5a4f000d0a1a0a"),
            new FileKind("compressed with lzip", UNPACK, 0, "4c5a495001"),
            new FileKind("a snappy-java stream", UNPACK, 0, "82534e41505059"),
            new FileKind("encrypted by OpenSSL", "decrypt it first", 0, "53616c7465645f5f"),
            new FileKind("a tar archive", "extract it with tar, then read its files together", 257, "7573746172"));

    /**
     * Returns the kind of a file that starts with these decompressed bytes; empty for text and unknown formats.
     *
     * @param head its first bytes, at least 512 of them if there are as many
     */
    public static Optional<FileKind> of(byte[] head) {
        if (MagicBytes.isText(head)) {
            return PDF.begins(head) ? Optional.of(PDF) : Optional.empty();
        }
        return KNOWN.stream().filter(kind -> kind.begins(head)).findFirst();
    }

    /** Returns whether a file that begins with these bytes is of this kind. */
    public boolean isKindOf(byte[] head) {
        return of(head).equals(Optional.of(this));
    }

    /** Returns whether the first file of an input that is not empty is of this kind. */
    public boolean isKindOfInput(String input) {
        return InputListing.list(input).stream()
                .filter(file -> file.size() > 0)
                .limit(1)
                .anyMatch(file -> isKindOf(file.file().head(CompressionDetector.HEAD_BYTES)));
    }

    /**
     * Returns whether a file that starts with these bytes may be of this kind, even if it is truncated within its magic
     * bytes.
     */
    boolean mayBe(byte[] head) {
        byte[] bytes = HexFormat.of().parseHex(mark);
        int length = Math.min(head.length - at, bytes.length);
        return length > 0 && Arrays.equals(head, at, at + length, bytes, 0, length);
    }

    private boolean begins(byte[] head) {
        byte[] bytes = HexFormat.of().parseHex(mark);
        return head.length >= at + bytes.length && Arrays.equals(head, at, at + bytes.length, bytes, 0, bytes.length);
    }
}

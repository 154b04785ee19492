package io.evenkeel.internal.format.compression;

import io.evenkeel.packing.Packing;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Detects the compression of files from their magic bytes. Stateless.
 *
 * <pre>
 * gzip      1F 8B 08                        zstd    28 B5 2F FD
 * bzip2     B Z h 1..9, a block magic       lz4     04 22 4D 18; legacy 02 21 4C 18; of lz4-java L Z 4 B l o c k
 * xz        FD 7 z X Z 00                   snappy  FF 06 00 00 s N a P p Y
 * zlib      8 in the low half, 31 divides both bytes
 * compress  1F 9D, bits of the codes        skipped 50..5F 2A 4D 18, length: skippable frames of zstd and lz4
 * </pre>
 */
public final class MagicBytes {

    private static final int SKIPPED_HEADER_BYTES = 8;

    private static final Map<Packing, List<byte[]>> MARKS = Map.of(
            Packing.GZIP, marks("1f8b08"),
            Packing.BZIP2, marks("425a6800314159265359", "425a6800177245385090"),
            Packing.XZ, marks("fd377a585a00"),
            Packing.ZSTD, marks("28b52ffd"),
            Packing.LZ4, marks("04224d18", "02214c18", "4c5a34426c6f636b"),
            Packing.SNAPPY, marks("ff060000734e61507059"),
            Packing.COMPRESS, marks("1f9d"));

    private static final Map<Packing, List<String>> ENDINGS = Map.of(
            Packing.GZIP, List.of("gz", "gzip", "tgz"),
            Packing.BZIP2, List.of("bz2", "bz"),
            Packing.XZ, List.of("xz", "txz"),
            Packing.LZMA, List.of("lzma"),
            Packing.ZSTD, List.of("zst", "zstd"),
            Packing.LZ4, List.of("lz4"),
            Packing.SNAPPY, List.of("snappy", "sz"),
            Packing.DEFLATE, List.of("deflate", "zlib", "zz"),
            Packing.COMPRESS, List.of("z"));

    private static final byte[] UTF_16_BIG = {(byte) 0xFE, (byte) 0xFF};
    private static final byte[] UTF_16_LITTLE = {(byte) 0xFF, (byte) 0xFE};

    /** Escape starts terminal colour codes. */
    private static final String TEXT_CONTROLS = "\t\n\r\f\33";

    private MagicBytes() {}

    private static List<byte[]> marks(String... hexadecimal) {
        return Arrays.stream(hexadecimal).map(HexFormat.of()::parseHex).toList();
    }

    /** Returns the compression that a file name indicates. */
    public static Packing ofName(String fileName) {
        int point = fileName.lastIndexOf('.');
        String ending = fileName.substring(point + 1).toLowerCase(Locale.ROOT);
        return ENDINGS.entrySet().stream()
                .filter(entry -> point >= 0 && entry.getValue().contains(ending))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(Packing.NONE);
    }

    /**
     * Returns a file's compression. The magic bytes decide, and the name is the fallback: raw deflate, lzma and
     * Hadoop's blocks have no magic bytes, and magic bytes may be corrupt.
     *
     * @param head its first bytes, at least ten unless the file is shorter
     */
    public static Packing of(byte[] head, String fileName) {
        Optional<Packing> marked = find(head);
        if (marked.isPresent()) {
            return marked.get();
        }
        Packing named = ofName(fileName);
        return named != Packing.NONE && mayBe(named, head) ? named : Packing.NONE;
    }

    /** Returns whether a file's first bytes contradict the configured compression. */
    public static boolean contradict(Packing said, byte[] head) {
        return find(head).map(found -> found != said).orElse(said != Packing.NONE && isText(head));
    }

    /** Returns the compression whose magic bytes start the file. */
    private static Optional<Packing> find(byte[] head) {
        long from = behindSkipped(head);
        if (from > 0 && from >= head.length) {
            return Optional.empty();
        }
        byte[] start = from == 0 ? head : Arrays.copyOfRange(head, (int) from, head.length);
        return MARKS.entrySet().stream()
                .filter(entry -> entry.getValue().stream().anyMatch(mark -> begins(start, mark, mark.length)))
                .map(Map.Entry::getKey)
                .filter(packing -> isMeant(packing, start))
                .findFirst()
                .or(() -> isZlib(start) ? Optional.of(Packing.DEFLATE) : Optional.empty());
    }

    /** Text may also start with the two bytes of a zlib header. */
    private static boolean isZlib(byte[] head) {
        return DeflateFeed.hasHeader(head, head.length) && !isText(head) && DeflateFeed.mayBegin(head);
    }

    /** Returns the offset after the leading skippable frames. */
    private static long behindSkipped(byte[] head) {
        long at = 0;
        while (at + SKIPPED_HEADER_BYTES <= head.length
                && (head[(int) at] & 0xF0) == 0x50
                && head[(int) at + 1] == 0x2A
                && head[(int) at + 2] == 0x4D
                && head[(int) at + 3] == 0x18) {
            long length = 0;
            for (int i = 7; i >= 4; i--) {
                length = length << 8 | (head[(int) at + i] & 0xFF);
            }
            at += SKIPPED_HEADER_BYTES + length;
        }
        return at;
    }

    /** The zero in the fourth byte of the bzip2 magic matches the digits 1 to 9. */
    private static boolean begins(byte[] head, byte[] mark, int length) {
        if (head.length < length) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            boolean isLevel = i == 3 && mark[0] == 'B';
            if (isLevel ? head[i] < '1' || head[i] > '9' : head[i] != mark[i]) {
                return false;
            }
        }
        return true;
    }

    /** Validates short magic bytes against the bytes that follow them. */
    private static boolean isMeant(Packing packing, byte[] head) {
        if (packing != Packing.COMPRESS) {
            return head[0] != 'L' || !isText(head);
        }
        int codeBits = head.length > 2 ? head[2] & 0x1F : 0;
        return codeBits >= 9 && codeBits <= 16 && (head[2] & 0x60) == 0;
    }

    /**
     * Returns whether a file may have the compression that its name indicates, although its magic bytes are truncated
     * or absent.
     */
    private static boolean mayBe(Packing named, byte[] head) {
        boolean isCut = MARKS.getOrDefault(named, List.of()).stream()
                .anyMatch(mark -> head.length < mark.length && begins(head, mark, head.length));
        return head.length == 0 || isCut || !isText(head) || (named == Packing.DEFLATE && DeflateFeed.mayBegin(head));
    }

    /**
     * Returns whether bytes look like text in any charset: they have no control characters other than the usual ones.
     */
    public static boolean isText(byte[] head) {
        if (begins(head, UTF_16_BIG, 2) || begins(head, UTF_16_LITTLE, 2)) {
            return true;
        }
        for (byte value : head) {
            boolean isControl = value >= 0 && value < ' ' && TEXT_CONTROLS.indexOf(value) < 0;
            if (isControl) {
                return false;
            }
        }
        return true;
    }
}

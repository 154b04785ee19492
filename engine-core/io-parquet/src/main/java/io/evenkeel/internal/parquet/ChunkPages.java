package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.scan.Slices;
import java.io.IOException;
import java.util.function.Predicate;
import java.util.zip.CRC32;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.SeekableInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads, verifies and decompresses the pages of a column chunk in sequence. A page is valid until the next is read,
 * because the buffers are reused, also across row groups. Confined to one thread.
 */
final class ChunkPages {

    /** Page types. */
    static final int DATA = 0;

    static final int DICTIONARY = 2;
    static final int DATA_V2 = 3;

    /** Fields of the page header. The type-specific header is in the field {@code OF_KIND + kind}. */
    private static final int KIND = 1;

    private static final int PLAIN_BYTES = 2;
    private static final int PACKED_BYTES = 3;
    private static final int CHECKSUM = 4;
    private static final int OF_KIND = 5;

    private static final int USUAL_HEADER_BYTES = 1 << 8;

    /** Early writers omitted the dictionary page header from the size of a column chunk. */
    private static final int MOST_UNCOUNTED_BYTES = 100;

    private final SeekableInputStream file;
    private final int aheadBytes;
    private final @Nullable SharedPages shared;
    private final CRC32 checksum = new CRC32();

    private CompressionCodecName codec = CompressionCodecName.UNCOMPRESSED;

    /** The file offsets of the first unread byte and of the end of the column chunk. */
    private long position;

    private long end;
    private PageBytes read = PageBytes.empty();
    private byte[] plain = {};

    /** The file offset of the page in {@link #plain} if that is worth sharing; otherwise -1. */
    private long plainOffset = -1;

    private long unsharedBytes;

    /**
     * A page as stored, or already decompressed if it is shared.
     *
     * @param header the type-specific header
     * @param offset that of its content in the file if it is worth sharing; otherwise -1
     */
    record Page(int kind, ThriftStruct header, PageBytes content, int uncompressedBytes, long offset) {}

    /**
     * @param aheadBytes the number of bytes to read ahead
     * @param shared null if no other reader needs the same pages
     */
    ChunkPages(SeekableInputStream file, int aheadBytes, @Nullable SharedPages shared) {
        this.shared = shared;
        this.file = file;
        this.aheadBytes = aheadBytes;
    }

    void begin(ColumnChunkMetaData chunk) {
        codec = chunk.getCodec();
        position = chunk.getStartingPos();
        end = position + chunk.getTotalSize();
        read.take(read.remaining());
    }

    /** Returns the next page of a known type. */
    Page next() throws IOException {
        return next(page -> false);
    }

    /** Returns the next page. If its header shows that it is skipped, its content is not read, and is empty. */
    Page next(Predicate<Page> isSkipped) throws IOException {
        while (true) {
            ThriftStruct header = header();
            int kind = header.count(KIND);
            int length = header.count(PACKED_BYTES);
            if (kind == DATA || kind == DATA_V2) {
                Page unread = new Page(kind, header.struct(OF_KIND + kind), PageBytes.empty(), 0, -1);
                if (isSkipped.test(unread) && length - read.remaining() <= end - position) {
                    skipTo(offset() + length);
                    return unread;
                }
            }
            long offset = isWorthSharing(header) ? offset() : -1;
            if (shared != null && offset >= 0) {
                return sharedPage(header, shared);
            }
            if (offset < 0) {
                noteUnshared(header.count(PLAIN_BYTES));
            }
            if (kind == DATA || kind == DICTIONARY || kind == DATA_V2) {
                PageBytes compressed = verifiedContent(header);
                return new Page(kind, header.struct(OF_KIND + kind), compressed, header.count(PLAIN_BYTES), offset);
            }
            require(length);
            read.take(length);
        }
    }

    /** Records that any other reader of the current page would need this much memory of its own. */
    void noteUnshared(long bytes) {
        unsharedBytes = Math.max(unsharedBytes, bytes);
    }

    /** Returns the maximum of these sizes so far. */
    long unsharedBytes() {
        return unsharedBytes;
    }

    /** Returns the file offset of the next byte. */
    private long offset() {
        return position - read.remaining();
    }

    private void skipTo(long offset) {
        read.take(Math.min(offset - offset(), read.remaining()));
        position = Math.max(position, offset);
    }

    /** Only a part of a page of version 2 is compressed, and its writers limit the size. */
    private boolean isWorthSharing(ThriftStruct header) {
        return (header.count(KIND) == DATA || header.count(KIND) == DICTIONARY)
                && codec != CompressionCodecName.UNCOMPRESSED
                && header.count(PLAIN_BYTES) >= SharedPages.MIN_BYTES;
    }

    private Page sharedPage(ThriftStruct header, SharedPages pages) throws IOException {
        int kind = header.count(KIND);
        int length = header.count(PACKED_BYTES);
        int plainBytes = header.count(PLAIN_BYTES);
        long start = offset();
        byte[] bytes = pages.get(start, () -> {
            PageBytes compressed = verifiedContent(header);
            byte[] loaded = new byte[Math.addExact(plainBytes, Slices.SLACK)];
            PageCodecs.decompress(codec, compressed.array(), compressed.position(), length, loaded, plainBytes);
            return loaded;
        });
        skipTo(start + length);
        return new Page(kind, header.struct(OF_KIND + kind), new PageBytes(bytes, 0, plainBytes), plainBytes, start);
    }

    private ThriftStruct header() throws IOException {
        require((int) Math.min(USUAL_HEADER_BYTES, read.remaining() + end - position));
        while (true) {
            PageBytes rest = new PageBytes(read.array(), read.position(), read.remaining());
            try {
                ThriftStruct header = ThriftStruct.read(rest);
                read = rest;
                return header;
            } catch (PageBytes.EndedException e) {
                long more = Math.max(1, Math.min(read.remaining(), end - position));
                require(Math.toIntExact(read.remaining() + more)); // the length of a header is not stored
            }
        }
    }

    private void require(int length) throws IOException {
        int kept = read.remaining();
        if (length <= kept) {
            return;
        }
        long missing = (long) length - kept;
        if (missing > end + MOST_UNCOUNTED_BYTES - position) {
            throw new IOException("a page extends past the end of its column");
        }
        int more = Math.toIntExact(Math.max(missing, Math.min(missing + aheadBytes, end - position)));
        byte[] buffer = PageBytes.room(read.array(), (long) kept + more);
        System.arraycopy(read.array(), read.position(), buffer, 0, kept);
        file.seek(position);
        file.readFully(buffer, kept, more);
        position += more;
        read = new PageBytes(buffer, 0, kept + more);
    }

    /** Reads the stored bytes of the page whose header was just read. */
    private PageBytes verifiedContent(ThriftStruct header) throws IOException {
        int length = header.count(PACKED_BYTES);
        require(length);
        PageBytes compressed = read.part(length);
        if (header.has(CHECKSUM)) {
            checksum.reset();
            checksum.update(compressed.array(), compressed.position(), compressed.remaining());
            if ((int) checksum.getValue() != (int) header.number(CHECKSUM)) {
                throw new IOException("could not verify " + (header.count(KIND) == DICTIONARY ? "dictionary " : "")
                        + "page integrity, CRC checksum verification failed");
            }
        }
        return compressed;
    }

    /** Returns the decompressed content of a page other than one of version 2. */
    PageBytes decompress(Page page) throws IOException {
        if (shared != null && page.offset() >= 0) {
            return page.content();
        }
        PageBytes content = decompress(page.content(), page.uncompressedBytes());
        plainOffset = page.offset();
        return content;
    }

    /** Gives the current page to other readers if it is large. It stays valid here, and the next page gets new buffers. */
    void share(SharedPages others) {
        if (plainOffset >= 0) {
            others.put(plainOffset, plain);
            plain = new byte[0];
            plainOffset = -1;
            position = offset();
            read = PageBytes.empty();
        }
    }

    /** Decompresses the rest of a page to {@code uncompressedBytes} bytes. */
    PageBytes decompress(PageBytes compressed, int uncompressedBytes) throws IOException {
        if (codec == CompressionCodecName.UNCOMPRESSED) {
            return compressed;
        }
        plainOffset = -1;
        plain = PageBytes.room(plain, uncompressedBytes);
        PageCodecs.decompress(
                codec, compressed.array(), compressed.position(), compressed.remaining(), plain, uncompressedBytes);
        return new PageBytes(plain, 0, uncompressedBytes);
    }
}

package io.evenkeel.parquet;

import java.io.IOException;
import java.util.zip.CRC32;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.SeekableInputStream;

/**
 * The pages that one column has in a row group, checked and unpacked one after the other. A page is good until the next one is
 * read: the buffers are used again, also for the next row group. Confined to one thread.
 */
final class ChunkPages {

    /** Kinds of pages. */
    static final int DATA = 0;

    static final int DICTIONARY = 2;
    static final int DATA_V2 = 3;

    /** Fields of a page's header; what only one kind of page has stands in the field {@code OF_KIND + kind}. */
    private static final int KIND = 1;

    private static final int PLAIN_BYTES = 2;
    private static final int PACKED_BYTES = 3;
    private static final int CHECKSUM = 4;
    private static final int OF_KIND = 5;

    private static final int USUAL_HEADER_BYTES = 1 << 8;

    /** Early writers did not count the header of the dictionary when they said how long a column is. */
    private static final int MOST_UNCOUNTED_BYTES = 100;

    private final SeekableInputStream file;
    private final int aheadBytes;
    private final CRC32 checksum = new CRC32();

    private CompressionCodecName codec = CompressionCodecName.UNCOMPRESSED;

    /** Where in the file the bytes begin that were not read yet, and where the column ends. */
    private long position;

    private long end;
    private PageBytes read = PageBytes.empty();
    private byte[] plain = {};

    /**
     * A page as it is stored.
     *
     * @param header what only its kind has
     */
    record Page(int kind, ThriftStruct header, PageBytes packed, int plainBytes) {}

    /** @param aheadBytes so much more is read than is needed */
    ChunkPages(SeekableInputStream file, int aheadBytes) {
        this.file = file;
        this.aheadBytes = aheadBytes;
    }

    void begin(ColumnChunkMetaData chunk) {
        codec = chunk.getCodec();
        position = chunk.getStartingPos();
        end = position + chunk.getTotalSize();
        read.take(read.remaining());
    }

    /** The next page of a kind that is known. */
    Page next() throws IOException {
        while (true) {
            ThriftStruct header = header();
            int kind = header.count(KIND);
            int length = header.count(PACKED_BYTES);
            require(length);
            PageBytes packed = read.part(length);
            if (kind == DATA || kind == DICTIONARY || kind == DATA_V2) {
                verify(header, packed);
                return new Page(kind, header.struct(OF_KIND + kind), packed, header.count(PLAIN_BYTES));
            }
        }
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
                require(Math.toIntExact(read.remaining() + more)); // nothing says how long a header is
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
            throw new IOException("a page reaches beyond the end of its column");
        }
        int more = Math.toIntExact(Math.max(missing, Math.min(missing + aheadBytes, end - position)));
        byte[] buffer = PageBytes.room(read.array(), (long) kept + more);
        System.arraycopy(read.array(), read.position(), buffer, 0, kept);
        file.seek(position);
        file.readFully(buffer, kept, more);
        position += more;
        read = new PageBytes(buffer, 0, kept + more);
    }

    private void verify(ThriftStruct header, PageBytes packed) throws IOException {
        if (header.has(CHECKSUM)) {
            checksum.reset();
            checksum.update(packed.array(), packed.position(), packed.remaining());
            if ((int) checksum.getValue() != (int) header.number(CHECKSUM)) {
                throw new IOException("could not verify " + (header.count(KIND) == DICTIONARY ? "dictionary " : "")
                        + "page integrity, CRC checksum verification failed");
            }
        }
    }

    /** What is left of a page, unpacked to so many bytes. */
    PageBytes unpack(PageBytes packed, int plainBytes) throws IOException {
        if (codec == CompressionCodecName.UNCOMPRESSED) {
            return packed;
        }
        plain = PageBytes.room(plain, plainBytes);
        PageCodecs.unpack(codec, packed.array(), packed.position(), packed.remaining(), plain, plainBytes);
        return new PageBytes(plain, 0, plainBytes);
    }
}

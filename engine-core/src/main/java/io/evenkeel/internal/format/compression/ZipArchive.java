package io.evenkeel.internal.format.compression;

import io.evenkeel.error.Closing;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.zip.CRC32;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** A zip archive. Confined to one thread; the caller that opened it closes it. */
public final class ZipArchive implements Closeable {

    private final ZipFile zip;

    private ZipArchive(ZipFile zip) {
        this.zip = zip;
    }

    /** Returns whether these are the first bytes of a zip archive. */
    public static boolean begins(byte[] head) {
        return head.length > 3
                && head[0] == 'P'
                && head[1] == 'K'
                && ((head[2] == 3 && head[3] == 4) || (head[2] == 5 && head[3] == 6) || (head[2] == 7 && head[3] == 8));
    }

    /**
     * Opens a file that {@link #begins} as one.
     *
     * @throws DamagedFileException if it is corrupt or truncated
     */
    public static ZipArchive open(StoredFile file) throws IOException {
        RangedChannel bytes = new RangedChannel(file.open(), file.size());
        try {
            return new ZipArchive(
                    ZipFile.builder().setSeekableByteChannel(bytes).get());
        } catch (FileSystemException e) {
            Closing.after(e, bytes);
            throw e;
        } catch (IOException | RuntimeException e) {
            Closing.after(e, bytes);
            throw new DamagedFileException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the names of all its files, with their directories, in the archive's order. */
    public List<String> files() {
        List<String> names = new ArrayList<>();
        for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
            if (!entry.isDirectory()) {
                names.add(entry.getName());
            }
        }
        return names;
    }

    /**
     * Returns the decompressed bytes of an entry; closing them closes the archive.
     *
     * @throws UnsupportedCompressionException if it is encrypted or uses an unknown compression method
     */
    public ByteFeed read(String name) throws IOException {
        ZipArchiveEntry entry = zip.getEntry(name);
        if (entry == null) {
            throw new DamagedFileException("holds no file " + name);
        }
        if (entry.getGeneralPurposeBit().usesEncryption()) {
            throw new UnsupportedCompressionException("it is encrypted; extract it with its password first");
        }
        if (!zip.canReadEntryData(entry)) {
            throw new UnsupportedCompressionException(
                    "its zip method " + entry.getMethod() + " is not supported; compress it with deflate");
        }
        return new EntryFeed(this, entry, zip.getInputStream(entry));
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }

    /** A file's bytes, checked at their end. */
    private static final class EntryFeed implements ByteFeed {

        private final ZipArchive archive;
        private final ZipArchiveEntry entry;
        private final InputStream bytes;
        private final CRC32 checksum = new CRC32();

        EntryFeed(ZipArchive archive, ZipArchiveEntry entry, InputStream bytes) {
            this.archive = archive;
            this.entry = entry;
            this.bytes = bytes;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int read;
            try {
                read = bytes.read(target, offset, length);
            } catch (FileSystemException e) {
                throw e;
            } catch (IOException | RuntimeException e) {
                throw new DamagedFileException(String.valueOf(e.getMessage()), e);
            }
            if (read > 0) {
                checksum.update(target, offset, read);
            } else if (read < 0 && checksum.getValue() != entry.getCrc()) {
                throw new DamagedFileException("checksum differs");
            }
            return read;
        }

        @Override
        public void close() throws IOException {
            try {
                bytes.close();
            } catch (IOException | RuntimeException e) {
                Closing.after(e, archive);
                throw e;
            }
            archive.close();
        }
    }
}

package io.evenkeel.internal.storage;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.Setting;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * File access that encrypts files, so that rows can't be read from the disk: AES in counter mode, which allows random
 * access, with a key that only the session's processes know. Each file starts with its own initialization vector. The
 * cipher does not detect modification; blocks have checksums.
 *
 * <p>Thread-safe if the delegate is.
 */
public final class EncryptedFiles implements BlockFiles {

    public static final Setting<Boolean> ENABLED = Setting.flag(
                    "evenkeel.io.encryption.enabled",
                    false,
                    "Whether to encrypt shuffle, spill and cache files with AES-256. The key is discarded"
                            + " when the session ends. Encryption costs CPU time.")
            .withAliases("spark.io.encryption.enabled");

    private static final int KEY_BYTES = 32;
    private static final int BLOCK_BYTES = 16;
    private static final int STEP_BYTES = 1 << 16;

    private final BlockFiles files;
    private final SecretKeySpec key;
    private final SecureRandom random = new SecureRandom();

    private EncryptedFiles(BlockFiles files, byte[] key) {
        this.files = files;
        this.key = new SecretKeySpec(key, "AES");
    }

    /** Returns a new session key; null if encryption is disabled. */
    public static byte @Nullable [] newKey(Configuration configuration) {
        if (!configuration.get(ENABLED)) {
            return null;
        }
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return key;
    }

    /** Returns file access that encrypts with the key, or {@code files} itself if the key is null. */
    public static BlockFiles with(byte @Nullable [] key, BlockFiles files) {
        return key == null ? files : new EncryptedFiles(files, key);
    }

    /** Returns the cipher positioned at a byte offset. */
    private Cipher cipher(byte[] start, long position) {
        byte[] counter = start.clone();
        long carry = position / BLOCK_BYTES;
        for (int i = BLOCK_BYTES - 1; i >= 0 && carry != 0; i--) {
            carry += counter[i] & 0xFF;
            counter[i] = (byte) carry;
            carry >>>= 8;
        }
        try {
            Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
            cipher.init(Cipher.ENCRYPT_MODE, key, new IvParameterSpec(counter)); // decryption is the same operation
            int within = (int) (position % BLOCK_BYTES);
            if (within > 0) {
                byte[] unused = cipher.update(new byte[within]);
            }
            return cipher;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("each JVM has AES", e);
        }
    }

    private static byte[] start(ReadableFile file) throws IOException {
        byte[] start = new byte[BLOCK_BYTES];
        file.readFully(0, start, 0, BLOCK_BYTES);
        return start;
    }

    @Override
    public WritableFile create(Path path) throws IOException {
        byte[] start = new byte[BLOCK_BYTES];
        random.nextBytes(start);
        WritableFile file = files.create(path);
        try {
            file.write(start, 0, BLOCK_BYTES);
            return new Writer(file, cipher(start, 0));
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    @Override
    public WritableFile resume(Path path, long length) throws IOException {
        byte[] start;
        try (ReadableFile file = files.open(path)) {
            start = start(file);
        }
        return new Writer(files.resume(path, BLOCK_BYTES + length), cipher(start, length));
    }

    @Override
    public ReadableFile open(Path path) throws IOException {
        ReadableFile file = files.open(path);
        try {
            return new Reader(file, start(file));
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        files.rename(from, to);
    }

    @Override
    public void delete(Path path) throws IOException {
        files.delete(path);
    }

    /** Confined to one thread. */
    private static final class Writer implements WritableFile {

        private final WritableFile file;
        private final Cipher cipher;
        private final byte[] encrypted = new byte[STEP_BYTES];

        Writer(WritableFile file, Cipher cipher) {
            this.file = file;
            this.cipher = cipher;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int done = 0; done < length; done += STEP_BYTES) {
                int step = Math.min(STEP_BYTES, length - done);
                apply(cipher, bytes, offset + done, step, encrypted, 0);
                file.write(encrypted, 0, step);
            }
        }

        /** The other file has a key stream of its own. */
        @Override
        public void append(ReadableFile source, long offset, long length) throws IOException {
            byte[] buffer = new byte[(int) Math.min(STEP_BYTES, Math.max(1, length))];
            for (long done = 0; done < length; done += buffer.length) {
                int step = (int) Math.min(buffer.length, length - done);
                source.readFully(offset + done, buffer, 0, step);
                write(buffer, 0, step);
            }
        }

        @Override
        public long position() {
            return file.position() - BLOCK_BYTES;
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    private static void apply(Cipher cipher, byte[] from, int offset, int length, byte[] to, int toOffset) {
        try {
            int done = cipher.update(ByteBuffer.wrap(from, offset, length), ByteBuffer.wrap(to, toOffset, length));
            if (done != length) {
                throw new IllegalStateException("the cipher has buffered bytes");
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("there is room for each byte", e);
        }
    }

    /** Confined to one thread. */
    private final class Reader implements ReadableFile {

        private final ReadableFile file;
        private final byte[] start;

        Reader(ReadableFile file, byte[] start) {
            this.file = file;
            this.start = start;
        }

        @Override
        public long size() throws IOException {
            return file.size() - BLOCK_BYTES;
        }

        @Override
        public void readFully(long position, byte[] target, int offset, int length) throws IOException {
            file.readFully(BLOCK_BYTES + position, target, offset, length);
            apply(cipher(start, position), target, offset, length, target, offset);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}

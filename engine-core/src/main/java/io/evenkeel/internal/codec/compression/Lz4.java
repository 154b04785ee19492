package io.evenkeel.internal.codec.compression;

import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;

/**
 * The fastest lz4 implementation that this JVM loads without a warning: native code where it is allowed, otherwise pure
 * Java, which compresses half as fast and decompresses a third as fast. The first call loads the library, which takes
 * longer than a small job.
 *
 * <p>Thread-safe, as are the library's objects.
 */
public final class Lz4 {

    private static final LZ4Factory LIBRARY = load();

    private Lz4() {}

    /** {@code fastestInstance()} would skip the native code outside the system class loader, as on Spark's executors. */
    private static LZ4Factory load() {
        if (!NativeCode.isWelcome()) {
            return LZ4Factory.safeInstance();
        }
        try {
            return LZ4Factory.nativeInstance();
        } catch (LinkageError | AssertionError | RuntimeException unavailable) {
            return LZ4Factory.safeInstance();
        }
    }

    public static LZ4Compressor compressor() {
        return LIBRARY.fastCompressor();
    }

    /** Returns a decompressor that checks all bounds. */
    public static LZ4SafeDecompressor decompressor() {
        return LIBRARY.safeDecompressor();
    }
}

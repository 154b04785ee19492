package io.evenkeel.internal.codec.compression;

import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;

/**
 * The fastest lz4 that this JVM has without a warning: native code where that is welcome, else plain Java, which compresses half as
 * fast and decompresses a third as fast. The library is loaded by the first call: that takes longer than a small job.
 *
 * <p>Thread-safe: so are the library's objects.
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

    /** One that checks every bound. */
    public static LZ4SafeDecompressor decompressor() {
        return LIBRARY.safeDecompressor();
    }
}

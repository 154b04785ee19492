package io.evenkeel.internal.codec.compression;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import net.jpountz.lz4.LZ4Factory;
import org.junit.jupiter.api.Test;

class Lz4Test {

    /** On Spark the engine and its libraries have a class loader of their own, beside Spark's copy of the library. */
    @Test
    void usesTheSameCodeInAnyClassLoader() throws Exception {
        String expected = Lz4.compressor().getClass().getName();
        URL[] classPath = {location(Lz4.class), location(LZ4Factory.class)};

        try (URLClassLoader loader = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader())) {
            Object compressor = loader.loadClass(Lz4.class.getName())
                    .getMethod("compressor")
                    .invoke(null);

            assertThat(compressor.getClass().getClassLoader()).isSameAs(loader);
            assertThat(compressor.getClass().getName()).isEqualTo(expected);
        }
    }

    private static URL location(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}

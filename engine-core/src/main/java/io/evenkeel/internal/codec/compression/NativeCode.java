package io.evenkeel.internal.codec.compression;

/** Whether this JVM loads native code without a warning. */
public final class NativeCode {

    /** The first JDK version that warns about native libraries that were not explicitly enabled (JEP 472). */
    private static final int FIRST_THAT_WARNS = 24;

    private NativeCode() {}

    /** Returns false from JDK 24 on, unless the program was started with {@code --enable-native-access=ALL-UNNAMED}. */
    public static boolean isWelcome() {
        if (Runtime.version().feature() < FIRST_THAT_WARNS) {
            return true;
        }
        try {
            // A method of JDK 22: this is compiled for 17.
            return (boolean) Module.class.getMethod("isNativeAccessEnabled").invoke(NativeCode.class.getModule());
        } catch (ReflectiveOperationException e) {
            return false;
        }
    }
}

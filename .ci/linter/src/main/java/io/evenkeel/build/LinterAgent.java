package io.evenkeel.build;

/**
 * Puts the linters on the system class path of Maven, through the manifest of its jar. javac creates a class loader for the
 * plugins of each compilation, and that loader asks the system loader first. So the linters are loaded and JIT-compiled once
 * instead of twice per module. Stateless.
 */
public final class LinterAgent {
    private LinterAgent() {}

    /** The JVM requires this method. */
    public static void premain(String arguments) {}
}

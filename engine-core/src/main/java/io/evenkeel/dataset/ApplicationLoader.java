package io.evenkeel.dataset;

/** Finds the class loader of the application. Stateless. */
final class ApplicationLoader {

    private ApplicationLoader() {}

    /**
     * Returns the thread's context class loader, as containers expect, unless it cannot load the class that opens the
     * session. That happens with {@code java Report.java}, which loads the application with a separate loader.
     */
    static ClassLoader of(Class<?> caller) {
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        ClassLoader own = caller.getClassLoader();
        if (own == null || (context != null && knows(context, caller))) {
            return context == null ? EngineSession.class.getClassLoader() : context;
        }
        return own;
    }

    private static boolean knows(ClassLoader loader, Class<?> type) {
        try {
            return Class.forName(type.getName(), false, loader) == type;
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }
}

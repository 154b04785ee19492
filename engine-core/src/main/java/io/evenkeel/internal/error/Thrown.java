package io.evenkeel.internal.error;

import io.evenkeel.error.EngineException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An exception thrown by user code, with everything that is reported about it. An exception's methods are user code
 * too: they may throw, be slow, or return an endless cause chain. They are therefore called here, once, on the thread
 * that threw. Immutable.
 *
 * @param thrown the original exception; other code may only query its class
 * @param text the result of {@link Throwable#toString}, or the reason why it is unavailable
 * @param message the same for {@link Throwable#getMessage}; the class name if there is no message
 * @param stackTrace as the JVM prints it, truncated if very long
 * @param printable an equivalent that is safe to print: the original, or a copy if one of its methods fails
 */
public record Thrown(Throwable thrown, String text, String message, String stackTrace, Throwable printable) {

    /** Stack traces are truncated to this many characters. */
    private static final int MAX_TRACE = 1 << 18;

    /** A longer stack trace is assumed to have an endless cause chain. */
    private static final int MAX_PRINTED = 1 << 23;

    /** The maximum depth to which causes are followed. */
    private static final int MAX_CAUSES = 100;

    /** Returns the captured details of an exception; never throws. */
    public static Thrown of(Throwable thrown) {
        String text = textOf(thrown);
        Trace trace = new Trace();
        Throwable printable = thrown;
        if (causes(thrown).size() == MAX_CAUSES || !trace.print(thrown)) {
            printable = copyOf(thrown);
            trace.print(printable);
        }
        return new Thrown(thrown, text, messageOf(thrown), trace.text(), printable);
    }

    /** Returns the result of {@link Throwable#toString}; never throws, even for null. */
    public static String textOf(@Nullable Throwable thrown) {
        if (thrown == null) {
            return "null";
        }
        try {
            String text = thrown.toString();
            return text == null ? thrown.getClass().getName() : text;
        } catch (Throwable e) {
            return silent(thrown, e);
        }
    }

    private static String messageOf(Throwable thrown) {
        try {
            String message = thrown.getMessage();
            return message == null ? thrown.getClass().getName() : message;
        } catch (Throwable e) {
            return silent(thrown, e);
        }
    }

    private static String silent(Throwable thrown, Throwable problem) {
        return thrown.getClass().getName() + " (its message can't be read: " + reason(problem) + ")";
    }

    /** Returns the text of a JDK or engine exception, and only the class name of others, which might throw again. */
    private static String reason(Throwable problem) {
        boolean canBeAsked = problem.getClass() == EngineException.class
                || problem.getClass().getClassLoader() == null;
        return canBeAsked ? problem.toString() : problem.getClass().getName();
    }

    /**
     * Returns an exception and its causes, outermost first, up to a repetition or the depth limit. All code that walks
     * causes must use this, because the cause chain of a user exception may be cyclic or endless.
     */
    public static List<Throwable> causes(Throwable thrown) {
        return chain(thrown, Throwable::getCause);
    }

    /** Returns the same for another link between exceptions, such as {@link java.sql.SQLException#getNextException}. */
    public static <T extends Throwable> List<T> chain(T first, Function<T, @Nullable T> next) {
        Set<T> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<T> chain = new ArrayList<>();
        @Nullable T link = first;
        while (link != null && chain.size() < MAX_CAUSES && seen.add(link)) {
            chain.add(link);
            try {
                link = next.apply(link);
            } catch (Throwable e) {
                return chain; // a cause that cannot be read ends the chain
            }
        }
        return chain;
    }

    private static Throwable copyOf(Throwable thrown) {
        List<Throwable> causes = causes(thrown);
        Copy copy = new Copy(causes.get(causes.size() - 1), null);
        for (int i = causes.size() - 2; i >= 0; i--) {
            copy = new Copy(causes.get(i), copy);
        }
        return copy;
    }

    /** A substitute for an exception whose own methods fail. */
    private static final class Copy extends RuntimeException {

        Copy(Throwable failing, @Nullable Throwable cause) {
            super(textOf(failing), cause);
            StackTraceElement[] frames;
            try {
                frames = failing.getStackTrace();
            } catch (Throwable e) {
                frames = new StackTraceElement[0];
            }
            setStackTrace(frames);
        }

        @Override
        @SuppressWarnings("OverrideThrowableToString") // the message begins with the original class name
        public String toString() {
            return String.valueOf(getMessage());
        }
    }

    /** Retains the start of the printed trace, and aborts an endless one. */
    private static final class Trace extends Writer {

        private final StringBuilder text = new StringBuilder();
        private int printed;

        /** Returns whether the whole trace could be printed. */
        boolean print(Throwable thrown) {
            text.setLength(0);
            printed = 0;
            try {
                thrown.printStackTrace(new PrintWriter(this));
                return true;
            } catch (Throwable e) {
                return false;
            }
        }

        String text() {
            return printed > text.length() ? text + "…" : text.toString();
        }

        @Override
        public void write(char[] characters, int offset, int length) {
            text.append(characters, offset, Math.min(length, MAX_TRACE - text.length()));
            printed += length;
            if (printed > MAX_PRINTED) {
                throw new IllegalStateException("an endless stack trace");
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}

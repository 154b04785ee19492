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
 * Something thrown by a program's own code, with all that people are told of it. The methods of an exception are the
 * program's code, too: they may fail, take long, or name causes without end. So they are called here, once, on the thread of
 * the code that threw. Immutable.
 *
 * @param thrown as it came; only its class may be asked anywhere else
 * @param text what {@link Throwable#toString} gives, or why it gives nothing
 * @param message the same for {@link Throwable#getMessage}; the class's name where there is none
 * @param stackTrace as the JVM prints it, cut where it is very long
 * @param printable the same failure for anybody to print: itself, or a copy where a method of it fails
 */
public record Thrown(Throwable thrown, String text, String message, String stackTrace, Throwable printable) {

    /** Stack traces are cut after so many characters. */
    private static final int MAX_TRACE = 1 << 18;

    /** What prints more than this has causes without end. */
    private static final int MAX_PRINTED = 1 << 23;

    /** How far causes are followed. */
    private static final int MAX_CAUSES = 100;

    /** Asks a failure for everything; never fails. */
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

    /** What {@link Throwable#toString} gives; never fails, also where there is nothing. */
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

    /** Failures of the JDK and of the engine can be asked for their text; others might fail in their turn. */
    private static String reason(Throwable problem) {
        boolean canBeAsked = problem.getClass() == EngineException.class
                || problem.getClass().getClassLoader() == null;
        return canBeAsked ? problem.toString() : problem.getClass().getName();
    }

    /**
     * A failure and its causes, from the outside in, without what comes round again or lies very deep. Whoever looks at causes
     * asks for them here: in a program's exceptions they may go round in a circle, or never end.
     */
    public static List<Throwable> causes(Throwable thrown) {
        return chain(thrown, Throwable::getCause);
    }

    /** The same by another way from one failure to the next, such as {@link java.sql.SQLException#getNextException}. */
    public static <T extends Throwable> List<T> chain(T first, Function<T, @Nullable T> next) {
        Set<T> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<T> chain = new ArrayList<>();
        @Nullable T link = first;
        while (link != null && chain.size() < MAX_CAUSES && seen.add(link)) {
            chain.add(link);
            try {
                link = next.apply(link);
            } catch (Throwable e) {
                return chain; // a cause that can't be asked for is none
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

    /** Stands for a failure whose own methods fail. */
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
        @SuppressWarnings("OverrideThrowableToString") // the message begins with the class that it stands for
        public String toString() {
            return String.valueOf(getMessage());
        }
    }

    /** Keeps the beginning of what is printed, and ends what has no end. */
    private static final class Trace extends Writer {

        private final StringBuilder text = new StringBuilder();
        private int printed;

        /** Whether all of it could be printed. */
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

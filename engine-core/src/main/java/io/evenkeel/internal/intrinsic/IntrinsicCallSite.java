package io.evenkeel.internal.intrinsic;

import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One call of an {@link Intrinsic} in a program, with an inline cache of its fast paths. A pattern gets one only after many calls
 * without, and only a few do, so a site that is cold or sees ever new patterns costs little more than the JDK's method.
 *
 * <p>Thread-safe: the entries are copied on write, and a race can only lose an entry or a count.
 */
public final class IntrinsicCallSite {

    /** Stands for an argument that an overload does not have. No method takes an object of its class. */
    public static final Object ABSENT = new Object();

    static final int CALLS_BEFORE_SPECIALIZING = 256;

    private static final int MAX_ENTRIES = 6;

    /** Longer patterns are not retained. */
    private static final int MAX_PATTERN_LENGTH = 1 << 10;

    private record Entry(Object pattern, Object option, FastPath path) {}

    private final Intrinsic intrinsic;
    private volatile Entry[] entries = {};
    private int misses;

    IntrinsicCallSite(Intrinsic intrinsic) {
        this.intrinsic = intrinsic;
    }

    /** Links an {@code invokedynamic} that has the name of an intrinsic, and the type of {@link #call}. */
    public static CallSite bootstrap(MethodHandles.Lookup caller, String name, MethodType type)
            throws ReflectiveOperationException {
        return new ConstantCallSite(MethodHandles.lookup()
                .findVirtual(IntrinsicCallSite.class, "call", type)
                .bindTo(new IntrinsicCallSite(Intrinsic.valueOf(name))));
    }

    static boolean isAbsent(Object argument) {
        return argument == ABSENT;
    }

    /** Returns the result of the JDK's method, or null if the program has to call that. */
    @Nullable
    Object call(@Nullable Object first, @Nullable Object second, @Nullable Object third) {
        try {
            return first == null || second == null || third == null ? null : intrinsic.call(this, first, second, third);
        } catch (RuntimeException e) {
            return null; // the method throws it again, with the stack trace that the user expects
        }
    }

    FastPath pathFor(Object pattern, Object option) {
        Entry[] known = entries;
        for (Entry entry : known) {
            if (entry.pattern().equals(pattern) && entry.option().equals(option)) {
                return entry.path();
            }
        }
        if (known.length < MAX_ENTRIES && ++misses >= CALLS_BEFORE_SPECIALIZING) {
            misses = 0;
            add(known, pattern, option);
        }
        return FastPath.NONE;
    }

    private void add(Entry[] known, Object pattern, Object option) {
        if (!isLong(pattern) && !isLong(option)) {
            Entry[] more = Arrays.copyOf(known, known.length + 1);
            more[known.length] = new Entry(pattern, option, intrinsic.specialize(pattern, option));
            entries = more;
        }
    }

    private static boolean isLong(Object argument) {
        return argument instanceof String string && string.length() > MAX_PATTERN_LENGTH;
    }
}

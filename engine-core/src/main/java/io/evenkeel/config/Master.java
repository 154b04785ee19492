package io.evenkeel.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A local master, which runs jobs in the application's JVM: {@code local} (one task at a time), {@code local[N]} (N
 * tasks) or {@code local[*]} (one task per processor). {@code local[N,F]} and {@code local[*,F]} also set the maximum
 * number of attempts per task. Immutable.
 *
 * @param slots the number of concurrent tasks; 0 means one per processor
 */
public record Master(int slots) {

    /** A description of the accepted syntax, for messages. */
    public static final String FORM = "local, local[N] with N from 1 to 1024, or local[*]";

    private static final Pattern LOCAL =
            Pattern.compile("local(?:\\[(\\*|[0-9]{1,4})(?:\\s*,\\s*0*[1-9][0-9]{0,8})?\\])?");
    private static final int MAX_SLOTS = 1024;

    /** Rejects a slot count below 0 or above 1024. */
    public Master {
        if (slots < 0 || slots > MAX_SLOTS) {
            throw new IllegalArgumentException("slots must be from 1 to " + MAX_SLOTS + ", or 0: " + slots);
        }
    }

    /**
     * Parses a local master.
     *
     * @throws IllegalArgumentException if the string is not a local master
     */
    public static Master parse(String text) {
        Matcher matcher = LOCAL.matcher(text.strip());
        if (!matcher.matches()) {
            throw new IllegalArgumentException("a master is " + FORM);
        }
        String count = matcher.group(1);
        if (count == null) {
            return new Master(1);
        }
        if (count.equals("*")) {
            return new Master(0);
        }
        int slots = Integer.parseInt(count);
        if (slots == 0) {
            throw new IllegalArgumentException("a master is " + FORM);
        }
        return new Master(slots);
    }

    /** Returns the number of concurrent tasks on a machine with the given number of processors. */
    public int slotsOn(int processors) {
        return slots == 0 ? processors : slots;
    }

    @Override
    public String toString() {
        return slots == 0 ? "local[*]" : "local[" + slots + "]";
    }
}

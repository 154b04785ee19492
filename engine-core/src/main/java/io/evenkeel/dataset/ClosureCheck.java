package io.evenkeel.dataset;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.task.ImmutableGraph;
import java.io.IOException;
import java.io.Serializable;
import java.util.Locale;
import org.slf4j.LoggerFactory;

/**
 * Checks that a function is serializable when it is passed to an operation, so that the error is reported at the call
 * site and not in the scheduler. Stateless.
 */
final class ClosureCheck {

    private static final long MEGABYTE = 1 << 20;

    private ClosureCheck() {}

    /**
     * Checks a user function, and warns if it is large, because every task deserializes it.
     *
     * @throws EngineException with {@link ErrorCode#FUNCTION_NOT_SERIALIZABLE}, naming the call and the captured field
     */
    static void check(Serializable function, CallSite site) {
        long bytes = require(function, site);
        if (bytes > MEGABYTE) {
            LoggerFactory.getLogger(ClosureCheck.class).warn(warning(function, site, bytes));
        }
    }

    /**
     * Checks an object composed of functions that were already checked.
     *
     * @return its serialized size in bytes, or 0 if it is proven to be small
     * @throws EngineException as {@link #check} does
     */
    static long require(Serializable function, CallSite site) {
        try {
            return ImmutableGraph.of(function).isPresent() ? 0 : SerializedSize.of(function);
        } catch (IOException | RuntimeException | StackOverflowError e) {
            String path = CapturedPath.toUnserializable(function);
            throw new EngineException(
                    ErrorCode.FUNCTION_NOT_SERIALIZABLE,
                    site + ": the function can't be sent to tasks: " + path
                            + ". Copy what the function needs into a local variable of a serialisable type, make the"
                            + " class Serializable, or create the object inside the function. A function that uses a"
                            + " method or field of its enclosing object captures that object, unless the member is"
                            + " static.",
                    e);
        }
    }

    private static String warning(Serializable function, CallSite site, long bytes) {
        return String.format(
                Locale.ROOT,
                "%s: the function captures %.1f MB, which every task deserializes; most of it is %s. Let it"
                        + " capture session.broadcast(value) instead of the value: an executor fetches that once.",
                site,
                (double) bytes / MEGABYTE,
                CapturedPath.toLargest(function));
    }
}

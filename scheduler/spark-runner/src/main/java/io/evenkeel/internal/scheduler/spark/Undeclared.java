package io.evenkeel.internal.scheduler.spark;

/** Throws the checked exceptions that Spark expects from methods whose Scala signatures declare none. Stateless. */
final class Undeclared {

    private Undeclared() {}

    /** Never returns; the result type lets callers write {@code throw}. */
    @SuppressWarnings("unchecked") // erased, which is the point
    static <T extends Throwable> RuntimeException thrown(Throwable failure) throws T {
        throw (T) failure;
    }
}

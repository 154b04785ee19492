package io.evenkeel.internal.codec;

/**
 * The names that the build assigns to lambdas and record methods when it prelinks the engine's jars. Code that inspects
 * classes uses them to treat both forms alike. Stateless.
 */
public final class Prelinked {

    /** Separates the name of the enclosing class from the number of the lambda. */
    public static final String LAMBDA_INFIX = "$$Lambda_";

    /** Follows {@code equals} or {@code hashCode} in the name of the static method that implements it. Not legal in Java. */
    public static final String RECORD_METHOD_SUFFIX = "-prelinked";

    private Prelinked() {}

    /** Returns whether a class implements a lambda or method reference, whether the JVM or the build has generated it. */
    static boolean isLambda(Class<?> type) {
        return type.isHidden() || (type.isSynthetic() && type.getName().contains(LAMBDA_INFIX));
    }
}

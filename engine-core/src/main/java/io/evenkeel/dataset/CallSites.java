package io.evenkeel.dataset;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.internal.plan.CallSite;
import java.util.List;

/** Finds the user's call site: the first stack frame outside this package and the JDK. Stateless. */
final class CallSites {

    private static final String HERE = CallSites.class.getPackageName() + ".";

    /** The packages of connector modules, which call operations on behalf of the user. */
    private static final List<String> CONNECTORS = List.of(
            "io.evenkeel.parquet.",
            "io.evenkeel.internal.parquet.",
            "io.evenkeel.iceberg.",
            "io.evenkeel.delta.",
            "io.evenkeel.avro.",
            "io.evenkeel.kafka.");

    /** The libraries of JVM languages, which may call an operation on behalf of the user. */
    private static final List<String> RUNTIMES =
            List.of("java.", "jdk.", "sun.", "scala.", "kotlin.", "groovy.", "org.codehaus.groovy.", "clojure.lang.");

    private static final String BROADCAST = Broadcast.class.getName();

    private CallSites() {}

    static CallSite of(String operation) {
        String place = StackWalker.getInstance()
                .walk(frames -> frames.filter(frame -> isUsers(frame.getClassName()))
                        .findFirst()
                        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber()))
                .orElse("an unknown location");
        return new CallSite(operation, place);
    }

    /** Skips JDK frames too, which intervene when an action is passed as a method reference. */
    private static boolean isUsers(String className) {
        return !className.startsWith(HERE)
                && !className.startsWith(BROADCAST)
                && CONNECTORS.stream().noneMatch(className::startsWith)
                && RUNTIMES.stream().noneMatch(className::startsWith);
    }
}

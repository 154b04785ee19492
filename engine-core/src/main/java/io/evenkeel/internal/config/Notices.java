package io.evenkeel.internal.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The settings that are ignored, or that fail a later operation, grouped by the reason. Confined to one thread. */
final class Notices {

    private record Reason(String prefix, String advice) {}

    private final Map<Reason, Set<String>> writtenByReason = new LinkedHashMap<>();

    /** Adds a setting that is ignored. */
    void add(String written, String advice) {
        add(written, new Reason("no effect", advice));
    }

    /** Adds a setting that fails the operation that it would change. */
    void addUnsupported(String written, String advice) {
        add(written, new Reason("not supported", advice));
    }

    private void add(String written, Reason reason) {
        writtenByReason.computeIfAbsent(reason, absent -> new TreeSet<>()).add(written);
    }

    /** Returns a line for each reason. */
    List<String> lines() {
        return writtenByReason.entrySet().stream()
                .map(entry -> entry.getKey().prefix() + ": " + String.join(", ", entry.getValue()) + " ("
                        + entry.getKey().advice() + ")")
                .toList();
    }
}

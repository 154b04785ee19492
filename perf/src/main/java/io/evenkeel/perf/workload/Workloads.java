package io.evenkeel.perf.workload;

import java.util.List;
import java.util.stream.Collectors;

/** The registry of workloads. Stateless. */
final class Workloads {

    private Workloads() {}

    static List<Workload> all() {
        return List.of(
                new WordCountWorkload("W1", "word count", "1 GB"),
                new SumWorkload(),
                new GroupWorkload(),
                new SortWorkload(),
                new JoinWorkload(),
                new RepartitionWorkload(),
                new WordCountWorkload("W8", "start-up", "1,000 bytes"),
                new GroupQuestions(),
                new JoinQuestions(),
                new StationWorkload(),
                new TpchQuestions(),
                new EverydayWorkload());
    }

    /** Returns whether this workload and variant exist; earlier releases had others. */
    static boolean has(String name, String variant) {
        return all().stream()
                .anyMatch(workload ->
                        workload.name().equals(name) && workload.variants().contains(variant));
    }

    /**
     * Returns the workload with this name.
     *
     * @throws IllegalArgumentException if there is none; the message lists the known names
     */
    static Workload named(String name) {
        for (Workload workload : all()) {
            if (workload.name().equals(name)) {
                return workload;
            }
        }
        throw new IllegalArgumentException("there is no workload " + name + "; there are "
                + all().stream().map(Workload::name).collect(Collectors.joining(", ")));
    }
}

package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.DatasetLog;
import io.evenkeel.internal.skew.diagnosis.log.RddInfo;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the names that a program gave its datasets. {@code setName} is an operator of its own in this engine's logs. Stateless. */
final class Datasets {

    private static final String SET_NAME = "setName";

    private Datasets() {}

    /** Returns the names of the datasets that a stage computes or reads from the cache. */
    static List<String> namesIn(StageLog stage) {
        return stage.rdds().stream()
                .filter(Datasets::isName)
                .map(RddInfo::name)
                .distinct()
                .toList();
    }

    /** Returns the cached datasets, named by a {@code setName} directly before or after {@code persist}. */
    static List<DatasetLog> cached(ApplicationLog log) {
        Map<Integer, RddInfo> rdds = rdds(log);
        Map<Integer, String> names = new HashMap<>();
        for (RddInfo rdd : rdds.values()) {
            if (isName(rdd)) {
                rdd.parents().forEach(parent -> names.put(parent, rdd.name()));
            }
        }
        for (RddInfo rdd : rdds.values()) {
            RddInfo input = rdd.parents().size() == 1 ? rdds.get(rdd.parents().get(0)) : null;
            if (input != null && isName(input)) {
                names.putIfAbsent(rdd.id(), input.name());
            }
        }
        return log.details().datasets().stream()
                .map(dataset -> new DatasetLog(
                        dataset.id(),
                        names.getOrDefault(dataset.id(), dataset.name()),
                        dataset.level(),
                        dataset.partitions(),
                        dataset.cached(),
                        dataset.memoryBytes(),
                        dataset.diskBytes()))
                .toList();
    }

    /** Returns the RDDs that had a storage level in some stage. Spark's logs have no sizes for them. */
    static List<RddInfo> persisted(ApplicationLog log) {
        return rdds(log).values().stream().filter(RddInfo::persisted).toList();
    }

    private static Map<Integer, RddInfo> rdds(ApplicationLog log) {
        Map<Integer, RddInfo> rdds = new TreeMap<>();
        log.stages()
                .forEach(stage -> stage.rdds()
                        .forEach(rdd -> rdds.merge(rdd.id(), rdd, (old, later) -> old.persisted() ? old : later)));
        return rdds;
    }

    private static boolean isName(RddInfo rdd) {
        return rdd.operator().equals(SET_NAME);
    }
}

package io.evenkeel.perf.workload;

import java.util.List;
import java.util.Map;

/** Queries on tables in files, run with default settings. Stateless. */
interface TableQuestions extends Workload {

    @Override
    default List<String> variants() {
        return List.of("csv", "parquet");
    }

    @Override
    default Map<String, String> settings(String variant) {
        return Map.of();
    }
}

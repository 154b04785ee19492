package io.evenkeel.internal.skew.diagnosis.judge;

/** Why tasks took longer over no more data, as far as the log shows. */
public enum StragglerCause {
    FIRST_WAVE("first-wave", "the first task on each core also loads classes and starts workers"),
    HOST("host", "one executor is slower than the others"),
    GARBAGE_COLLECTION("gc", "the extra time is GC time"),
    LOCALITY("locality", "the partitions were not cached or not local, and were recomputed or fetched"),
    FETCH_WAIT("fetch-wait", "the extra time is shuffle read fetch wait time"),
    OVERHEAD("overhead", "the extra time is scheduler delay, task deserialization or getting the result"),
    EXPENSIVE_ROWS("expensive-rows", "the rows are more expensive to process"),
    UNKNOWN("unknown", "no task metric explains the extra time");

    private final String key;
    private final String explanation;

    StragglerCause(String key, String explanation) {
        this.key = key;
        this.explanation = explanation;
    }

    public String key() {
        return key;
    }

    public String explanation() {
        return explanation;
    }
}

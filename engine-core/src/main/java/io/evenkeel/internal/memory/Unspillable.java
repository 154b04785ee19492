package io.evenkeel.internal.memory;

/**
 * Represents a structure that holds memory but can't spill on request: its user empties it. Compared by identity, like
 * all consumers.
 */
public final class Unspillable implements MemoryConsumer {

    private final String name;

    public Unspillable(String name) {
        this.name = name;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void spill(long wantedBytes) {
        // it can't
    }
}

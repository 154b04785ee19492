package io.evenkeel.internal.memory;

/**
 * Stands for a structure that holds memory and can't give it back when asked: its user empties it. Told apart by identity,
 * as all consumers are.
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

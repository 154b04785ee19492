package io.evenkeel.internal.cache;

/** Checks periodically whether the task was cancelled while rows are stored. Confined to one thread. */
final class Progress {

    private static final int CHECK_EVERY = 1 << 12;

    private final Runnable check;
    private int sinceCheck;

    /**
     * @param check throws if the task was cancelled
     */
    Progress(Runnable check) {
        this.check = check;
    }

    void rows(int count) {
        sinceCheck += count;
        if (sinceCheck >= CHECK_EVERY) {
            sinceCheck = 0;
            check.run();
        }
    }
}

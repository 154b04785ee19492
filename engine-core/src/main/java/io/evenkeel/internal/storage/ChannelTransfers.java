package io.evenkeel.internal.storage;

/** The limit for one read or write between an array and a file channel. */
public final class ChannelTransfers {

    /**
     * The JDK copies through a direct buffer of the transfer's size. One of this size stays in the CPU cache, and is reused. One
     * above the launcher's {@code jdk.nio.maxCachedBufferSize} is allocated and zeroed for each call.
     */
    public static final int MAX_BYTES = 1 << 18;

    private ChannelTransfers() {}
}

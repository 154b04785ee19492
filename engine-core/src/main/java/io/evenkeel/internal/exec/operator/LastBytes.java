package io.evenkeel.internal.exec.operator;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Retains the last bytes written to it. Not thread-safe. */
final class LastBytes extends OutputStream {

    private final byte[] ring;
    private long written;

    LastBytes(int limit) {
        this.ring = new byte[limit];
    }

    @Override
    public void write(int value) {
        ring[(int) (written++ % ring.length)] = (byte) value;
    }

    /** Returns the last bytes as a string. */
    String text() {
        int length = (int) Math.min(written, ring.length);
        byte[] last = new byte[length];
        for (int i = 0; i < length; i++) {
            last[i] = ring[(int) ((written - length + i) % ring.length)];
        }
        return new String(last, StandardCharsets.UTF_8).strip();
    }
}

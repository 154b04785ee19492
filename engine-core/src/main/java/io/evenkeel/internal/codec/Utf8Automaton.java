package io.evenkeel.internal.codec;

/**
 * A finite automaton that accepts valid UTF-8 (Unicode 15, table 3-7), without a branch on the bytes. Each byte has a word
 * with the next state for every state, and a state is the position of its six bits in these words. A transition is
 * therefore one shift, which ignores the higher bits of its distance. Stateless.
 */
final class Utf8Automaton {
    private static final int STATE_BITS = 6;
    private static final int STATE_MASK = (1 << STATE_BITS) - 1;

    /** The state between two characters. State 0 follows an invalid byte, and is never left. */
    static final int START = STATE_BITS;

    /** The states in which so many continuation bytes are due. */
    private static final int ONE_DUE = 2 * STATE_BITS;

    private static final int TWO_DUE = 3 * STATE_BITS;
    private static final int THREE_DUE = 4 * STATE_BITS;

    /** The states after the first bytes that restrict the second one. */
    private static final int AFTER_E0 = 5 * STATE_BITS;

    private static final int AFTER_ED = 6 * STATE_BITS;
    private static final int AFTER_F0 = 7 * STATE_BITS;
    private static final int AFTER_F4 = 8 * STATE_BITS;

    private static final long[] TRANSITIONS = transitions();

    private Utf8Automaton() {}

    private static long[] transitions() {
        long[] all = new long[1 << Byte.SIZE];
        add(all, START, 0x00, 0x7F, START);
        add(all, START, 0xC2, 0xDF, ONE_DUE);
        add(all, START, 0xE0, 0xE0, AFTER_E0);
        add(all, START, 0xE1, 0xEC, TWO_DUE);
        add(all, START, 0xED, 0xED, AFTER_ED);
        add(all, START, 0xEE, 0xEF, TWO_DUE);
        add(all, START, 0xF0, 0xF0, AFTER_F0);
        add(all, START, 0xF1, 0xF3, THREE_DUE);
        add(all, START, 0xF4, 0xF4, AFTER_F4);
        add(all, ONE_DUE, 0x80, 0xBF, START);
        add(all, TWO_DUE, 0x80, 0xBF, ONE_DUE);
        add(all, THREE_DUE, 0x80, 0xBF, TWO_DUE);
        add(all, AFTER_E0, 0xA0, 0xBF, ONE_DUE);
        add(all, AFTER_ED, 0x80, 0x9F, ONE_DUE);
        add(all, AFTER_F0, 0x90, 0xBF, TWO_DUE);
        add(all, AFTER_F4, 0x80, 0x8F, TWO_DUE);
        return all;
    }

    private static void add(long[] transitions, int from, int firstByte, int lastByte, int to) {
        for (int next = firstByte; next <= lastByte; next++) {
            transitions[next] |= (long) to << from;
        }
    }

    /** Returns the state after the eight bytes of a little-endian word. */
    static int afterWord(int state, long word) {
        long next = state;
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            next = TRANSITIONS[(int) (word >>> shift) & 0xFF] >>> next;
        }
        return (int) next & STATE_MASK;
    }

    /** Returns the state after a byte. */
    static int afterByte(int state, byte next) {
        return (int) (TRANSITIONS[next & 0xFF] >>> state) & STATE_MASK;
    }
}

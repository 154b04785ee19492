package io.evenkeel.internal.format.text;

/** A malformed byte under a policy that rejects them; the caller, which knows the file, adds its name. */
public final class MalformedLineException extends Exception {

    private final int index;

    /**
     * @param index the byte's offset in the line
     */
    MalformedLineException(int index) {
        super("malformed byte at " + index + " of the line");
        this.index = index;
    }

    /** Returns the byte's offset in the line. */
    public int index() {
        return index;
    }
}

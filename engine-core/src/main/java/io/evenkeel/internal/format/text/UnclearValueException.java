package io.evenkeel.internal.format.text;

/** An ambiguous string; the message names both readings and how to resolve it. */
public final class UnclearValueException extends Exception {

    private static final long serialVersionUID = 1;

    private final String readings;

    /**
     * @param readings the two readings
     * @param advice how to resolve the ambiguity
     */
    UnclearValueException(String readings, String advice) {
        super(readings + "; " + advice, null, false, false);
        this.readings = readings;
    }

    /** Returns the two readings, for readers that have no option to resolve it. */
    public String readings() {
        return readings;
    }
}

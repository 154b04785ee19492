package io.evenkeel.avro;

/** Signals a field or value that cannot be converted. A caller that knows the file translates it. */
final class FieldException extends RuntimeException {

    /** The step from an array to its elements. */
    static final String ELEMENT = "[]";

    private final String place;
    private final String reason;

    /** Takes the dotted path of the field, which is empty for the current value. */
    FieldException(String place, String reason) {
        super((place.isEmpty() ? "" : "column '" + place + "': ") + reason, null, false, false);
        this.place = place;
        this.reason = reason;
    }

    /** Returns the same failure as seen from the enclosing value, given the step from there. */
    FieldException within(String step) {
        return new FieldException(
                place.isEmpty() || place.startsWith(ELEMENT) ? step + place : below(step, place), reason);
    }

    static String below(String place, String name) {
        return place.isEmpty() ? name : place + "." + name;
    }
}

package io.evenkeel.file;

/**
 * A row that could not be read. Immutable.
 *
 * @param file the file that contains the row
 * @param place the position where the row starts, such as {@code line 17} or {@code byte 4096}
 * @param column the column or field path of the invalid value; empty if the whole row is invalid
 * @param value the invalid value, or the beginning of the row
 * @param reason a description of the problem
 */
public record BadRow(String file, String place, String column, String value, String reason) {

    /** Returns all components as a single message. */
    @Override
    public String toString() {
        return file + ": " + place + (column.isEmpty() ? "" : ", column '" + column + "'") + ": " + reason
                + (column.isEmpty() && value.isEmpty() ? "" : ": '" + value + "'");
    }
}

package io.evenkeel.internal.parquet;

/** Signals a value or column that cannot be converted. A caller that knows the file and row translates it. */
final class BadValueException extends RuntimeException {

    private final String column;

    /**
     * @param column the dotted path of the column
     */
    BadValueException(String column, String reason) {
        super(reason, null, false, false);
        this.column = column;
    }

    String reason() {
        return (column.isEmpty() ? "" : "column '" + column + "': ") + getMessage();
    }
}

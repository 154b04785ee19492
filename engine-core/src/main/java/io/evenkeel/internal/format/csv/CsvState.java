package io.evenkeel.internal.format.csv;

/**
 * The state of the CSV grammar at a position in a file. The same states determine the row starts of splits and the
 * parsing of rows, so that the two can't disagree.
 *
 * <p>A field that begins with a quote extends to the next quote that is not doubled; in other fields a quote is a
 * character like any other. Rows end at LF, CR LF or CR outside of quotes. The byte after an escape character is part
 * of the field.
 */
enum CsvState {
    /** Before the first byte of a row. */
    ROW_START(0),
    /** After a CR that ended a row: an LF here belongs to it, anything else begins a row. */
    AFTER_CARRIAGE_RETURN(1),
    /** After a separator. */
    FIELD_START(2),
    /** In an unquoted field, or in unexpected text after a closing quote. */
    PLAIN(3),
    /** In quotes. */
    QUOTED(4),
    /** After a quote in quotes: the first of two, or the closing one. */
    QUOTE_IN_QUOTED(5),
    /** After an escape character in quotes. */
    ESCAPE_IN_QUOTED(6),
    /** After an escape character in a field that is not quoted. */
    ESCAPE_IN_PLAIN(7),
    /** In a line that starts with the comment character; quotes and separators have no meaning here. */
    COMMENT(8);

    private final int number;

    CsvState(int number) {
        this.number = number;
    }

    /** Returns its number; numbers are consecutive from 0. */
    int number() {
        return number;
    }

    /** The classes of bytes in the grammar. */
    enum ByteClass {
        SEPARATOR(0),
        QUOTE(1),
        CARRIAGE_RETURN(2),
        LINE_FEED(3),
        OTHER(4),
        /** An escape character that applies only inside quotes. */
        ESCAPE_OF_QUOTED(5),
        ESCAPE(6),
        /** A blank where it belongs to the separator before it. */
        BLANK(7),
        /** The comment character, which is special only as the first byte of a row. */
        COMMENT_MARK(8);

        private final int number;

        ByteClass(int number) {
            this.number = number;
        }

        /** Returns its number; numbers are consecutive from 0. */
        int number() {
            return number;
        }

        /** Returns the class of a byte, given the syntax characters. */
        static ByteClass of(byte value, CsvMarks marks) {
            if (value == marks.separator()) {
                return SEPARATOR;
            }
            if (value == marks.quote() && marks.quote() != CsvMarks.NONE) {
                return QUOTE;
            }
            if (value == marks.escape() && marks.escape() != CsvMarks.NONE) {
                return marks.escapesPlain() ? ESCAPE : ESCAPE_OF_QUOTED;
            }
            if (value == marks.comment() && marks.comment() != CsvMarks.NONE) {
                return COMMENT_MARK;
            }
            if (value == ' ' && marks.hasBlanks()) {
                return BLANK;
            }
            return switch (value) {
                case '\r' -> CARRIAGE_RETURN;
                case '\n' -> LINE_FEED;
                default -> OTHER;
            };
        }
    }

    CsvState next(ByteClass byteClass) {
        return switch (this) {
            case ESCAPE_IN_QUOTED -> QUOTED;
            case ESCAPE_IN_PLAIN -> PLAIN;
            case QUOTED ->
                switch (byteClass) {
                    case QUOTE -> QUOTE_IN_QUOTED;
                    case ESCAPE, ESCAPE_OF_QUOTED -> ESCAPE_IN_QUOTED;
                    case SEPARATOR, CARRIAGE_RETURN, LINE_FEED, OTHER, BLANK, COMMENT_MARK -> QUOTED;
                };
            case COMMENT ->
                switch (byteClass) {
                    case CARRIAGE_RETURN -> AFTER_CARRIAGE_RETURN;
                    case LINE_FEED -> ROW_START;
                    case SEPARATOR, QUOTE, ESCAPE, ESCAPE_OF_QUOTED, OTHER, BLANK, COMMENT_MARK -> COMMENT;
                };
            case ROW_START, AFTER_CARRIAGE_RETURN, FIELD_START, PLAIN, QUOTE_IN_QUOTED ->
                switch (byteClass) {
                    case SEPARATOR -> FIELD_START;
                    case CARRIAGE_RETURN -> AFTER_CARRIAGE_RETURN;
                    case LINE_FEED -> ROW_START;
                    case QUOTE -> this == PLAIN ? PLAIN : QUOTED;
                    case ESCAPE -> ESCAPE_IN_PLAIN;
                    case OTHER, ESCAPE_OF_QUOTED -> PLAIN;
                    case BLANK -> this == FIELD_START ? FIELD_START : PLAIN;
                    case COMMENT_MARK -> this == ROW_START || this == AFTER_CARRIAGE_RETURN ? COMMENT : PLAIN;
                };
        };
    }
}

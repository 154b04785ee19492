package io.evenkeel.internal.lambda;

import java.util.regex.Matcher;

/** The part of a string that a regular expression has to match. */
public enum MatchMode {
    WHOLE,
    PREFIX,
    ANYWHERE;

    /** Calls the corresponding method of a matcher. */
    public boolean run(Matcher matcher) {
        return switch (this) {
            case WHOLE -> matcher.matches();
            case PREFIX -> matcher.lookingAt();
            case ANYWHERE -> matcher.find();
        };
    }
}

package io.evenkeel.kafka;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Which topics are read. Immutable. */
sealed interface TopicSelection {

    /** Returns their name for plans and messages. */
    String describe();

    /** The topics with these names. */
    record Named(List<String> names) implements TopicSelection {

        public Named {
            names = names.stream().distinct().toList();
            if (names.isEmpty() || names.stream().anyMatch(String::isBlank)) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT, "at least one topic is required, and its name must not be empty");
            }
        }

        @Override
        public String describe() {
            return String.join(",", names);
        }
    }

    /** The topics whose names match a pattern. */
    record Matching(Pattern pattern) implements TopicSelection {

        static Matching of(String pattern) {
            try {
                return new Matching(Pattern.compile(pattern));
            } catch (PatternSyntaxException e) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "'" + pattern + "' is not a valid regular expression: " + e.getMessage(),
                        e);
            }
        }

        List<String> among(Collection<String> names) {
            return names.stream()
                    .filter(name -> pattern.matcher(name).matches() && !PositionTopic.isOne(name))
                    .sorted()
                    .toList();
        }

        @Override
        public String describe() {
            return pattern.pattern();
        }
    }
}

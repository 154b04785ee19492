package io.evenkeel.internal.lambda;

import io.evenkeel.internal.lambda.Value.Captured;
import io.evenkeel.internal.lambda.Value.Expression;
import java.lang.reflect.Method;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Turns the matching of constant regular expressions on a traced {@link ExecutionPath} into expressions. A {@link
 * Matcher} may match once, and then return its groups or replace all matches. Any other use of it ends the path. Methods return null for a
 * call that they do not understand. Confined to one thread.
 */
final class RegexCalls {
    /**
     * A group is tested for null only in such a pattern. In any other, a null would just end the vectorised evaluation.
     */
    private static final Pattern OPTIONAL_PARTS = Pattern.compile("\\||\\)[?*{]");

    private static final Value WHOLE_MATCH = new Value.Constant(0, int.class);

    /** @param mode null until it has matched */
    private record State(
            Value string, Pattern pattern, @Nullable MatchMode mode) {}

    private final ExecutionPath path;
    private final ExpressionBuilder expressions;
    private final IdentityHashMap<Value, State> matchers = new IdentityHashMap<>();

    RegexCalls(ExecutionPath path, ExpressionBuilder expressions) {
        this.path = path;
        this.expressions = expressions;
    }

    /** Interprets a method of {@link Pattern} or {@link Matcher}, or {@link String#matches}. */
    @Nullable
    Value call(Method method, List<Value> arguments) {
        Value first = arguments.get(0);
        Value last = arguments.get(arguments.size() - 1);
        return switch (ExpressionBuilder.nameOf(method) + '/' + method.getParameterCount()) {
            case "Pattern.compile/1" -> compile(first);
            case "Pattern.matcher/1" -> matcher(first, last);
            case "Pattern.matches/2" -> match(matcher(compile(first), last), MatchMode.WHOLE);
            case "String.matches/1" -> match(matcher(compile(last), first), MatchMode.WHOLE);
            case "Matcher.matches/0" -> match(first, MatchMode.WHOLE);
            case "Matcher.lookingAt/0" -> match(first, MatchMode.PREFIX);
            case "Matcher.find/0" -> match(first, MatchMode.ANYWHERE);
            case "Matcher.group/0" -> group(first, WHOLE_MATCH);
            case "Matcher.group/1" -> group(first, last);
            case "Matcher.replaceAll/1" -> replace(Expression.REPLACE_ALL, first, last);
            case "Matcher.replaceFirst/1" -> replace(Expression.REPLACE_FIRST, first, last);
            default -> null;
        };
    }

    /** Makes any further use of the matchers so far end the path. */
    void forgetMatchers() {
        matchers.clear();
    }

    private static @Nullable Value compile(Value syntax) {
        try {
            return syntax instanceof Captured constant
                    ? new Captured(Pattern.compile((String) constant.object()))
                    : null;
        } catch (PatternSyntaxException e) {
            return null;
        }
    }

    private @Nullable Value matcher(@Nullable Value pattern, Value string) {
        if (!(pattern instanceof Captured constant)
                || string.type() != String.class
                || path.findings.isNullable(string)) {
            return null;
        }
        Value matcher = new Value.Instance(Matcher.class, true);
        matchers.put(matcher, new State(string, (Pattern) constant.object(), null));
        return matcher;
    }

    private @Nullable Value match(@Nullable Value matcher, MatchMode mode) {
        State fresh = matchers.remove(matcher);
        if (fresh == null || fresh.mode() != null) {
            return null;
        }
        State used = new State(fresh.string(), fresh.pattern(), mode);
        Value found = operation(Expression.HAS_GROUP, int.class, used, WHOLE_MATCH);
        if (found == null) {
            return null;
        } else if (path.holds(found, sign -> sign == 0)) {
            return new Value.Constant(0, boolean.class);
        }
        matchers.put(matcher, used);
        return new Value.Constant(1, boolean.class);
    }

    private @Nullable Value group(Value matcher, Value group) {
        State state = matchers.get(matcher);
        if (state == null || state.mode() == null) {
            return null;
        }
        Value isPresent = OPTIONAL_PARTS.matcher(state.pattern().pattern()).find()
                ? operation(Expression.HAS_GROUP, int.class, state, group)
                : null;
        return isPresent != null && path.holds(isPresent, sign -> sign == 0)
                ? Value.Special.NULL
                : operation(Expression.GROUP, String.class, state, group);
    }

    /** Both methods reset the matcher, so an earlier match does not matter. */
    private @Nullable Value replace(String name, Value matcher, Value replacement) {
        State state = matchers.remove(matcher);
        return state == null || replacement.type() != String.class
                ? null
                : expressions.operator(name, String.class, state.string(), new Captured(state.pattern()), replacement);
    }

    private @Nullable Value operation(String name, Class<?> type, State state, Value group) {
        return expressions.operator(
                name,
                type,
                state.string(),
                new Captured(state.pattern()),
                new Captured(Objects.requireNonNull(state.mode())),
                group);
    }
}

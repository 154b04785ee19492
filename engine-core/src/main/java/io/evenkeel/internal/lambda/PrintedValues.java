package io.evenkeel.internal.lambda;

import io.evenkeel.internal.lambda.Value.Choice;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the {@linkplain JdkCalls#isInert inert} values that the JDK converts to strings. The string of an array or a
 * lambda contains its identity hash code, and so does that of a list with such an element. Stateless.
 */
final class PrintedValues {

    private static final Set<String> PRINTERS =
            Set.of("valueOf", "toString", "append", "insert", "format", "formatted");

    private static final Set<String> STORES = Set.of("add", "addFirst", "addLast", "set");

    /** Makes {@code String.format} print the hash code of an argument. */
    private static final Pattern HASH_CONVERSION = Pattern.compile("%[-0-9$<.]*[hH]");

    private PrintedValues() {}

    /** Returns the arguments that a method of the JDK prints as objects. */
    static List<Value> of(Method method, List<Value> arguments) {
        if (!PRINTERS.contains(method.getName())) {
            return List.of();
        }
        int first = Modifier.isStatic(method.getModifiers()) ? 0 : 1;
        List<Value> printed =
                new ArrayList<>(arguments.subList(0, method.getName().equals("toString") ? first : 0));
        for (int i = first; i < arguments.size(); i++) {
            if (method.getParameterTypes()[i - first] == Object.class) {
                printed.add(arguments.get(i));
            }
        }
        return List.copyOf(printed);
    }

    /** Records what a pure method of the JDK does with the elements of local arrays and lists. */
    static void noteElements(Method method, List<Value> arguments, Findings findings) {
        if (method.getDeclaringClass() == String.class && method.getName().startsWith("format")) {
            findings.printsElements();
            if (mayPrintHash(arguments.get(arguments.size() - 2))) {
                findings.hashesElements();
            }
        }
        of(method, arguments).forEach(findings::prints);
        if (method.getDeclaringClass() == ArrayList.class && STORES.contains(method.getName())) {
            findings.holds(arguments.get(arguments.size() - 1));
        }
    }

    private static boolean mayPrintHash(Value format) {
        if (format instanceof Choice choice) {
            return choice.alternatives().stream().anyMatch(PrintedValues::mayPrintHash);
        }
        return !(format instanceof Value.Captured constant && constant.object() instanceof String text)
                || HASH_CONVERSION.matcher(text).find();
    }

    /** Returns whether the string of a value may contain its identity hash code. */
    static boolean showsIdentity(Value value) {
        return value instanceof Choice choice
                ? choice.alternatives().stream().anyMatch(PrintedValues::showsIdentity)
                : value.type().isArray()
                        || value instanceof Value.ColumnValue
                        || value.equals(JdkCalls.STANDARD_CONSTANT);
    }

    /** Returns whether the string of a value may contain those of its elements. */
    static boolean showsElements(Value value) {
        return value instanceof Choice choice
                ? choice.alternatives().stream().anyMatch(PrintedValues::showsElements)
                : value.type() == ArrayList.class;
    }
}

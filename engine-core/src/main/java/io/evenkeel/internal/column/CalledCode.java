package io.evenkeel.internal.column;

import io.evenkeel.internal.codec.MethodCode;
import io.evenkeel.internal.codec.MethodCode.Instruction;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * The code of a method that a function calls, where it is certain which one that is: a static one, or one of a final class. Those of
 * the JDK are not looked into. Immutable.
 */
record CalledCode(List<Instruction> instructions, boolean isStatic, List<Type> parameters) {

    /** The code that a call comes to; none if that can't be told. */
    static Optional<CalledCode> of(Instruction call, @Nullable ClassLoader loader) {
        return of(call, loader, new Given.Other());
    }

    /** The same where something may be known of the object that it is called on. */
    static Optional<CalledCode> of(Instruction call, @Nullable ClassLoader loader, Given object) {
        boolean isStatic = call.opcode() == Opcodes.INVOKESTATIC;
        if (!isStatic && call.opcode() != Opcodes.INVOKEVIRTUAL) {
            return Optional.empty();
        }
        return MethodCode.named(call.owner(), loader)
                .filter(owner -> owner.getClassLoader() != null
                        && (isStatic
                                || Modifier.isFinal(owner.getModifiers())
                                || object.equals(new Given.Exactly(owner))))
                .flatMap(owner -> MethodCode.of(owner, call.name(), call.type()))
                .map(code ->
                        new CalledCode(code.instructions(), isStatic, List.of(Type.getArgumentTypes(call.type()))));
    }

    /** The variable in which the method finds an argument; of one that is not static the object itself is below all. */
    int variable(int argument) {
        int variable = isStatic ? 0 : 1;
        for (Type parameter : parameters.subList(0, argument)) {
            variable += parameter.getSize();
        }
        return variable;
    }
}

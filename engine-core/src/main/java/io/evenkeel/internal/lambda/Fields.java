package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.lambda.Value.Captured;
import io.evenkeel.internal.lambda.Value.Choice;
import io.evenkeel.internal.lambda.Value.Computed;
import io.evenkeel.internal.lambda.Value.Input;
import io.evenkeel.internal.lambda.Value.Instance;
import io.evenkeel.internal.lambda.Value.Special;
import io.evenkeel.internal.lambda.Value.Struct;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Schema;
import java.io.Externalizable;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.FieldInsnNode;

/** Interprets accesses to fields. Only final fields, and those of local objects and of beans in columns, are pure. Confined to one thread. */
final class Fields {

    private static final Set<String> SERIALIZATION_HOOKS = Set.of("readObject", "readResolve", "writeReplace");

    private final Findings findings;
    private final ValueOperations values;

    private final LocalObjects objects;

    Fields(Findings findings, ValueOperations values, LocalObjects objects) {
        this.objects = objects;
        this.findings = findings;
        this.values = values;
    }

    Value get(Value owner, RecordField getter) {
        Field field = getter.field();
        FieldInsnNode access = new FieldInsnNode(
                Opcodes.GETFIELD,
                Type.getInternalName(getter.type()),
                field.getName(),
                Type.getDescriptor(field.getType()));
        return values.convert(get(values.cast(owner, getter.type()), access, getter.type()), Object.class);
    }

    Value get(Value owner, FieldInsnNode access, Class<?> context) {
        findings.dereference(owner);
        if (owner instanceof Choice choice) {
            return values.each(choice, alternative -> get(alternative, access, context));
        }
        Class<?> type = ClassFiles.load(Type.getType(access.desc), context);
        Field field = resolve(ClassFiles.load(access.owner, context), access.name, type);
        if (field != null && objects.contains(owner)) {
            return objects.get(owner, field);
        }
        if (field != null && field.getDeclaringClass().isRecord()) {
            String accessor = PartsRead.accessor(field.getDeclaringClass(), field.getName());
            if (owner instanceof Input input) {
                return findings.typed(input.part(accessor, type));
            } else if (owner instanceof Struct struct) {
                Value part =
                        struct.parts().get(PartsRead.accessors(struct.type()).indexOf(accessor));
                return part == Special.UNREAD ? new Computed(type) : part;
            } else if (owner instanceof Value.Expression found) {
                return Objects.requireNonNullElse(
                        Objects.requireNonNull(findings.expressions()).lookups.component(found, field),
                        new Computed(type));
            }
        }
        if (field != null && owner instanceof Input bean && findings.isBean(bean)) {
            Input part = bean.part(PartsRead.accessor(field.getDeclaringClass(), field.getName()), type);
            if (findings.shapeOf(part) != null) {
                return findings.typed(part);
            }
        }
        boolean isFinal = field != null && Modifier.isFinal(field.getModifiers());
        if (!isFinal && !(owner instanceof Instance instance && instance.isLocal())) {
            findings.impure("reads the mutable field " + access.name);
        }
        if (field != null && isFinal && owner instanceof Captured holder && isKnown(holder, field)) {
            try {
                field.setAccessible(true);
                return findings.captured(field.get(holder.object()), type);
            } catch (IllegalAccessException | InaccessibleObjectException e) {
                return new Computed(type);
            }
        }
        if (field != null && owner instanceof Input bean && RecordShape.isBean(bean.type())) {
            return values.orOther(
                    bean.part(PartsRead.accessor(field.getDeclaringClass(), field.getName()), type), type);
        }
        return values.compute(type, owner);
    }

    Value put(Value owner, FieldInsnNode access, Value value, Class<?> context) {
        if (!(owner instanceof Instance instance && instance.isLocal())) {
            return findings.unknown("writes the field " + access.name, List.of(owner, value), void.class);
        } else if (objects.contains(owner)) {
            Class<?> type = ClassFiles.load(Type.getType(access.desc), context);
            Field field = Objects.requireNonNull(resolve(ClassFiles.load(access.owner, context), access.name, type));
            objects.put(owner, field, type.isPrimitive() ? values.convert(value, type) : value);
            if (findings.beans != null) {
                return new Computed(void.class);
            }
        }
        return values.compute(void.class, value);
    }

    Value getStatic(FieldInsnNode access, Class<?> context) {
        Class<?> type = ClassFiles.load(Type.getType(access.desc), context);
        Field field = resolve(ClassFiles.load(access.owner, context), access.name, type);
        Value constant = field == null || findings.path == null ? null : findings.path.staticField(field, context);
        Value comparator = field == null ? null : ComparatorCalls.constant(field, values);
        if (field != null && constant != null) {
            ExpressionBuilder expressions = findings.expressions();
            if (expressions != null && EnumOperations.isSwitchTable(field)) {
                expressions.enums.addSwitchTable(constant);
            } else if (expressions != null && ConstantFields.isReadOnlyTable(field)) {
                expressions.lookups.add(constant);
            }
            return comparator != null && constant != Special.NULL ? comparator : constant;
        } else if (field != null && field.getDeclaringClass() == ColumnType.class && type == ColumnType.class) {
            return valueOf(field);
        }
        findings.mayThrow(); // the class may fail to initialise
        if (field == null || !Modifier.isFinal(field.getModifiers())) {
            findings.impure("reads the mutable static field " + access.name);
        } else if ((type == Schema.class || type == ColumnType.class)
                && findings.isLambdaCreator(field.getDeclaringClass())) {
            return valueOf(field);
        } else if (EnumOperations.isSwitchTable(field)) {
            return new Instance(type, true);
        } else if (ConstantFields.isReadOnlyArray(field)) {
            findings.adopts(type);
            return new Instance(type, true);
        } else if (ConstantFields.isImmutableCollection(field) || ConstantFields.isReadOnlyTable(field)) {
            return JdkCalls.IMMUTABLE_COLLECTION;
        } else if (JdkCalls.CONSTANT_HOLDERS.contains(field.getDeclaringClass())) {
            return JdkCalls.STANDARD_CONSTANT;
        }
        return comparator != null ? comparator : new Computed(type);
    }

    /** Returns the value of a constant. It is unknown while the initialiser of its class is still running. */
    private static Value valueOf(Field constant) {
        try {
            Object value = constant.trySetAccessible() ? constant.get(null) : null;
            return value == null ? new Computed(constant.getType()) : new Captured(value);
        } catch (IllegalAccessException e) {
            return new Computed(constant.getType());
        }
    }

    /** Returns whether a final field has its present value in each copy of the function that the result is used for. */
    private boolean isKnown(Captured holder, Field field) {
        if (findings.path == null) {
            return survivesSerialization(holder, field);
        } else if (findings.path.purpose != ExecutionPath.Purpose.PORTABLE_DECISION) {
            return true; // it is used only with this copy
        }
        // An enum is sent by its name, and deserializing a record calls its constructor again.
        return survivesSerialization(holder, field)
                && !(holder.object() instanceof Enum<?>)
                && (!holder.type().isRecord() || RecordShape.isPlain(holder.type()));
    }

    /** The driver and the executors analyse different copies of a function, which must have the same behaviour. */
    private static boolean survivesSerialization(Captured holder, Field field) {
        if (Modifier.isTransient(field.getModifiers())
                || holder.object() instanceof Externalizable
                || !Serializable.class.isAssignableFrom(field.getDeclaringClass())) {
            return false;
        }
        for (Class<?> type = holder.type(); type != null && !ClassFiles.isJdk(type); type = type.getSuperclass()) {
            if (MethodResolver.declared(type).values().stream()
                    .anyMatch(method -> SERIALIZATION_HOOKS.contains(method.getName()))) {
                return false;
            }
        }
        return true;
    }

    /** Resolves a field as JVMS 5.4.3.2 does. */
    static @Nullable Field resolve(Class<?> owner, String name, Class<?> type) {
        for (Field field : owner.getDeclaredFields()) {
            if (field.getName().equals(name) && field.getType() == type) {
                return field;
            }
        }
        for (Class<?> parent : owner.getInterfaces()) {
            Field field = resolve(parent, name, type);
            if (field != null) {
                return field;
            }
        }
        return owner.getSuperclass() == null ? null : resolve(owner.getSuperclass(), name, type);
    }
}

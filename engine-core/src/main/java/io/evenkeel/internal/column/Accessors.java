package io.evenkeel.internal.column;

import io.evenkeel.internal.codec.MethodCode;
import io.evenkeel.record.Groups;
import io.evenkeel.record.Pair;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** The methods of record classes that do nothing but give a component. Stateless. */
final class Accessors {

    /** Kept with each record class, so that they go when it goes. */
    private static final ClassValue<Map<String, Integer>> KNOWN = new ClassValue<>() {
        @Override
        protected Map<String, Integer> computeValue(Class<?> type) {
            return Map.copyOf(find(type));
        }
    };

    private static final String PAIR = Type.getInternalName(Pair.class);

    private static final Map<String, String> OF_PAIRS =
            Map.of("key", PartsRead.KEY, "left", PartsRead.KEY, "value", PartsRead.VALUE, "right", PartsRead.VALUE);

    private static final List<String> GROUPS = Stream.of(Groups.OfTwo.class, Groups.OfThree.class, Groups.OfFour.class)
            .map(Type::getInternalName)
            .toList();

    private Accessors() {}

    /** The places of the components by accessor, as {@link #name} writes it. */
    static Map<String, Integer> of(Class<?> record) {
        return KNOWN.get(record);
    }

    /** An accessor with its class. Those of pairs have two names for each part, of which one is used here. */
    static String name(String owner, String name, String type) {
        if (GROUPS.contains(owner) && PartsRead.SIDES.contains(name)) {
            return name;
        }
        String ofPair = isPair(owner) ? OF_PAIRS.get(name) : null;
        return ofPair == null ? owner + '.' + name + type : ofPair;
    }

    static boolean isPair(String owner) {
        return owner.equals(PAIR);
    }

    private static Map<String, Integer> find(Class<?> record) {
        if (record == Pair.class) {
            return Map.of(PartsRead.KEY, 0, PartsRead.VALUE, 1);
        }
        Map<String, Integer> found = new HashMap<>();
        String owner = Type.getInternalName(record);
        RecordComponent[] components = record.getRecordComponents();
        for (int i = 0; i < components.length; i++) {
            String name = components[i].getName();
            String type = "()" + Type.getDescriptor(components[i].getType());
            if (isCompilers(record, name, type)) {
                found.put(name(owner, name, type), i);
            }
        }
        return found;
    }

    private static boolean isCompilers(Class<?> record, String name, String type) {
        return MethodCode.of(record, name, type)
                .map(MethodCode::instructions)
                .filter(code -> code.size() == 3
                        && code.get(1).opcode() == Opcodes.GETFIELD
                        && code.get(1).name().equals(name))
                .isPresent();
    }
}

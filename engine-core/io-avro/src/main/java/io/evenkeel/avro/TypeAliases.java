package io.evenkeel.avro;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.avro.Schema;

/**
 * Adds the names that a file has for its types to a reader schema, as aliases. The library reads a record of another
 * name or namespace, but applies the aliases of its fields only if the full names match. In a union it also matches
 * enums and fixed types by their full names, where the specification ignores the namespace. Confined to one call.
 */
final class TypeAliases {

    /** The types of the reader schema that each named type of the file is read as. */
    private final Map<Schema, Set<Schema>> readAs = new HashMap<>();

    /** The types of the file that need an alias. Any alias makes the library validate the file's schema. */
    private final Set<Schema> unmatched = new HashSet<>();

    private TypeAliases() {}

    /** Changes the reader schema. An alias applies everywhere, so a type that is read as several others gets none. */
    static void add(Schema file, Schema reader) {
        if (file.equals(reader)) {
            return;
        }
        TypeAliases walk = new TypeAliases();
        walk.visit(file, reader);
        walk.readAs.forEach((stored, wanted) -> {
            if (wanted.size() == 1 && walk.unmatched.contains(stored)) {
                String namespace = stored.getNamespace();
                wanted.iterator().next().addAlias(stored.getName(), namespace == null ? "" : namespace);
            }
        });
    }

    private void visit(Schema file, Schema reader) {
        List<Schema> stored = AvroTypes.branches(List.of(file));
        List<Schema> wanted = AvroTypes.branches(List.of(reader));
        for (Schema branch : stored) {
            List<Schema> own = ofSameKind(branch, stored);
            List<Schema> candidates = ofSameKind(branch, wanted);
            for (Schema candidate : candidates) {
                boolean isOnlyChoice =
                        own.size() == 1 && candidates.size() == 1 && branch.getType() == Schema.Type.RECORD;
                if (hasFullName(branch, candidate)
                        || isOnlyChoice
                        || (isOnlyOfName(own, candidate)
                                && isOnlyOfName(candidates, branch)
                                && hasName(branch, candidate))) {
                    match(branch, candidate, reader.isUnion());
                }
            }
        }
    }

    private void match(Schema stored, Schema wanted, boolean isInUnion) {
        if (stored.getType() == Schema.Type.ARRAY) {
            visit(stored.getElementType(), wanted.getElementType());
        } else if (stored.getType() == Schema.Type.MAP) {
            visit(stored.getValueType(), wanted.getValueType());
        } else if (isNamedType(wanted)) {
            boolean isRecord = wanted.getType() == Schema.Type.RECORD;
            if (!hasFullName(stored, wanted) && (isRecord ? hasFieldAliases(wanted) : isInUnion)) {
                unmatched.add(stored);
            }
            if (readAs.computeIfAbsent(stored, unused -> new HashSet<>()).add(wanted) && isRecord) {
                for (Schema.Field field : wanted.getFields()) {
                    stored.getFields().stream()
                            .filter(own -> own.name().equals(field.name())
                                    || field.aliases().contains(own.name()))
                            .forEach(own -> visit(own.schema(), field.schema()));
                }
            }
        }
    }

    private static List<Schema> ofSameKind(Schema type, List<Schema> types) {
        return types.stream().filter(each -> each.getType() == type.getType()).toList();
    }

    /** Returns whether the reader schema's type has the full name of the file's, or has it as an alias. */
    private static boolean hasFullName(Schema stored, Schema wanted) {
        return stored.getFullName().equals(wanted.getFullName())
                || (isNamedType(wanted) && wanted.getAliases().contains(stored.getFullName()));
    }

    private static boolean isOnlyOfName(List<Schema> types, Schema other) {
        return types.stream().filter(type -> hasName(type, other)).count() == 1;
    }

    private static boolean hasName(Schema type, Schema other) {
        return type.getName().equals(other.getName());
    }

    private static boolean isNamedType(Schema type) {
        return Set.of(Schema.Type.RECORD, Schema.Type.ENUM, Schema.Type.FIXED).contains(type.getType());
    }

    private static boolean hasFieldAliases(Schema record) {
        return record.getFields().stream().anyMatch(field -> !field.aliases().isEmpty());
    }
}

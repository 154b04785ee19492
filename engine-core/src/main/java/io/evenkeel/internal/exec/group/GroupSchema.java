package io.evenkeel.internal.exec.group;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.project.RowDecoder;
import java.util.List;

/**
 * The types of a grouping's keys and values, with the hasher and the decoders that all its parts share. Confined to the task's thread.
 *
 * @param values one decoder for each input
 */
record GroupSchema(GroupHasher hasher, RowDecoder keys, List<RowDecoder> values) {

    /** @param pairTypes of each input; all have the same key type */
    static GroupSchema of(List<RowType> pairTypes) {
        RowType keyType = pairTypes.get(0).parts().get(0);
        return new GroupSchema(
                new GroupHasher(keyType),
                new RowDecoder(keyType),
                pairTypes.stream()
                        .map(pairs -> new RowDecoder(pairs.parts().get(1)))
                        .toList());
    }

    /** Returns the number of inputs. */
    int sides() {
        return values.size();
    }

    RowType keyType() {
        return keys.rowType();
    }

    RowType valueType(int side) {
        return values.get(side).rowType();
    }

    RowType pairType(int side) {
        return RowType.pair(keyType(), valueType(side));
    }
}

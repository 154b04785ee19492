package io.evenkeel.internal.exec.group;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.project.RowDecoder;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The types of a grouping's keys and values, with the hasher and the decoders that all its parts share. Confined to the task's thread.
 *
 * @param values one decoder for each input
 */
record GroupSchema(GroupHasher hasher, RowDecoder keys, List<RowDecoder> values) {

    /** Returns the schema of the first inputs. */
    static GroupSchema of(ReduceInputs inputs, int sides) {
        return of(
                GroupHasher.of(inputs),
                IntStream.range(0, sides).mapToObj(inputs::pairType).toList());
    }

    /** @param pairTypes of each input; all have the same key type */
    static GroupSchema of(GroupHasher hasher, List<RowType> pairTypes) {
        RowType keyType = pairTypes.get(0).parts().get(0);
        return new GroupSchema(
                hasher,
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

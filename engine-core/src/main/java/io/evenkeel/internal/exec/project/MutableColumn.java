package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import java.util.function.Consumer;

/** The loader of a lazy vector that has a new object for each row of an encoded one. Confined to the task's thread. */
record MutableColumn(Vector encoded, int rows) implements Consumer<Vector> {
    @Override
    public void accept(Vector into) {
        Dictionary.decodeAll(encoded, rows, into);
    }
}

package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.lambda.PartsRead;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * A shortcut for batches in front of a sink that calls a function for each row. It forwards single rows to that sink, and
 * reads what that sink reads. Confined to the task's thread.
 */
public abstract class ForwardingSink implements ColumnSink {
    protected final ColumnSink calling;

    /** @param calling calls the function for a row, and passes its results on */
    protected ForwardingSink(ColumnSink calling) {
        this.calling = calling;
    }

    @Override
    public final boolean accept(Object row) throws Exception {
        return calling.accept(row);
    }

    @Override
    public final @Nullable BitSet componentsRead(ComponentReads reads) {
        return calling.componentsRead(reads);
    }

    @Override
    public final PartsRead partsRead() {
        return calling.partsRead();
    }

    @Override
    public final boolean endsInSingleRows() {
        return true;
    }
}

package io.evenkeel.internal.task;

import io.evenkeel.error.Cleanup;
import io.evenkeel.error.Closing;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A pipeline of operators over rows. Rows pass through operators by nested calls, which the JIT compiles into one loop.
 * A pipeline too deep for the stack is split into links, and a loop moves each row from link to link. Confined to the
 * task's thread.
 */
final class PipedRows {

    /** The maximum number of operators that a row passes through by nested calls. */
    static final int MOST_CALLS = 100;

    private final LastRow lastRow;
    private Records<Object> rows;

    /** The links so far, if there is more than one. */
    private @Nullable LinkedRows links;

    /** The current nesting depth of row-by-row operators. */
    private int calls;

    /** Takes ownership of the rows, which are closed with the pipeline's output. */
    PipedRows(Records<Object> rows, LastRow lastRow) {
        this.rows = rows;
        this.lastRow = lastRow;
    }

    /** Appends an operator; closes the rows if that fails. */
    void put(Operator<Object, Object> operator, TaskContext context) throws Exception {
        try {
            if (!operator.isRowByRow()) {
                rows = rows();
                links = null;
                calls = 0;
            } else if (++calls > MOST_CALLS) {
                LinkedRows chain = links == null ? new LinkedRows() : links;
                links = chain;
                rows = lastRow.watchIntermediate(chain.cut(rows));
                calls = 1;
            }
            rows = operator.open(rows, context);
        } catch (Throwable e) {
            Closing.after(e, rows());
            throw e;
        }
    }

    /** Wraps input rows and takes ownership of them. */
    interface Wrapper {
        Records<Object> around(Records<Object> input) throws Exception;
    }

    /** Wraps the rows of a short pipeline, which has no links; if that fails, they are closed. */
    void wrap(Wrapper wrapper) throws Exception {
        try {
            rows = wrapper.around(rows);
        } catch (Throwable e) {
            Closing.after(e, rows);
            throw e;
        }
    }

    /** Returns the output of the last operator. */
    Records<Object> rows() {
        return links == null ? rows : links.endingWith(rows);
    }

    /** A chain of links, each of which reads the output of the previous one, a row at a time. */
    private static final class LinkedRows implements Records<Object> {

        private final List<Records<Object>> links = new ArrayList<>();
        private final List<Joint> joints = new ArrayList<>();

        /** The link that may have more rows; all downstream links have consumed their input. */
        private int at;

        /** Ends a link and returns the input of the next one. */
        Records<Object> cut(Records<Object> link) {
            links.add(link);
            Joint joint = new Joint();
            joints.add(joint);
            return joint;
        }

        LinkedRows endingWith(Records<Object> last) {
            if (links.size() == joints.size()) {
                links.add(last);
            }
            return this;
        }

        @Override
        public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
            while (toLastLink()) {
                if (links.get(at).tryAdvance(sink)) {
                    return true;
                }
                at--;
            }
            return false;
        }

        @Override
        public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
            while (toLastLink()) {
                if (!links.get(at).forEachRemaining(sink)) {
                    return false;
                }
                at--;
            }
            return true;
        }

        /**
         * Advances the next row to the last link, unless one is already there. Returns false at the end of the input.
         */
        private boolean toLastLink() throws Exception {
            while (at < joints.size()) {
                if (links.get(at).tryAdvance(joints.get(at))) {
                    at++;
                } else if (at == 0) {
                    return false;
                } else {
                    at--;
                }
            }
            return true;
        }

        @Override
        public void close() throws IOException {
            Cleanup cleanup = new Cleanup();
            for (int link = links.size() - 1; link >= 0; link--) {
                cleanup.run(links.get(link)::close);
            }
            cleanup.throwFailure();
        }
    }

    /** A one-row buffer between two links. Its reader sees the end of input, and resumes when another row arrives. */
    private static final class Joint implements Records<Object>, Sink<Object> {

        private @Nullable Object row;
        private boolean isFull;

        @Override
        public boolean accept(Object given) {
            row = given;
            isFull = true;
            return true;
        }

        @SuppressWarnings("NullAway") // rows may be null
        private Object take() {
            Object taken = row;
            row = null;
            isFull = false;
            return taken;
        }

        @Override
        public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
            if (!isFull) {
                return false;
            }
            sink.accept(take());
            return true;
        }

        @Override
        public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
            return !isFull || sink.accept(take());
        }

        @Override
        public void close() {
            row = null;
            isFull = false;
        }
    }
}

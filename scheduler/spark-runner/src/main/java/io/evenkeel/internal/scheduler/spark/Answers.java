package io.evenkeel.internal.scheduler.spark;

import java.io.Serializable;
import java.util.function.ObjIntConsumer;
import scala.collection.Iterator;
import scala.runtime.AbstractFunction1;
import scala.runtime.AbstractFunction2;
import scala.runtime.BoxedUnit;

/** The Scala functions of a Spark job that delivers its results task by task. */
final class Answers {

    private Answers() {}

    /** Returns the only element of a result task. */
    static final class OnlyElement extends AbstractFunction1<Iterator<byte[]>, byte[]> implements Serializable {

        @Override
        public byte[] apply(Iterator<byte[]> results) {
            return results.next();
        }
    }

    /** Passes a task's result and index on, at the driver. */
    static final class Handler extends AbstractFunction2<Object, byte[], BoxedUnit> {

        private final ObjIntConsumer<byte[]> results;

        Handler(ObjIntConsumer<byte[]> results) {
            this.results = results;
        }

        @Override
        public BoxedUnit apply(Object task, byte[] result) {
            results.accept(result, (Integer) task);
            return BoxedUnit.UNIT;
        }
    }
}

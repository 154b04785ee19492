package io.evenkeel.internal.scheduler.spark;

import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import scala.collection.JavaConverters;
import scala.collection.immutable.$colon$colon;
import scala.collection.immutable.Nil$;

/** Conversions that link against both Scala 2.12 and 2.13. Stateless. */
final class ScalaCollections {

    private ScalaCollections() {}

    /**
     * Returns a Scala sequence. An override with this return type implements Spark's method under both versions: {@code Seq}
     * means this type in 2.13, and javac adds a bridge for its supertype, which it means in 2.12.
     */
    @SuppressWarnings("unchecked") // Nil is a list of anything
    static <T> scala.collection.immutable.Seq<T> seq(List<? extends T> elements) {
        scala.collection.immutable.List<T> list = (scala.collection.immutable.List<T>) (Object) Nil$.MODULE$;
        for (int i = elements.size() - 1; i >= 0; i--) {
            list = new $colon$colon<>(elements.get(i), list);
        }
        return list;
    }

    static <T> scala.collection.Iterator<T> toScala(Iterator<T> elements) {
        return JavaConverters.asScalaIterator(elements);
    }

    static <T, R> Iterator<R> toJava(scala.collection.Iterator<T> elements, Function<T, R> mapping) {
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return elements.hasNext();
            }

            @Override
            public R next() {
                return mapping.apply(elements.next());
            }
        };
    }
}

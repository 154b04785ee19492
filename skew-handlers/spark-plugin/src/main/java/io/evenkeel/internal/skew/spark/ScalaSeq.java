package io.evenkeel.internal.skew.spark;

import java.util.ArrayList;
import java.util.List;
import scala.collection.Iterator;
import scala.collection.JavaConverters;

/**
 * Scala's sequences, whose type in signatures is another one for each version of Scala: methods with them can only be
 * called by name. Stateless.
 */
public final class ScalaSeq {

    private ScalaSeq() {}

    public static List<Object> toList(Object seq) {
        List<Object> list = new ArrayList<>();
        Iterator<?> elements = ((scala.collection.Seq<?>) seq).iterator();
        while (elements.hasNext()) {
            list.add(elements.next());
        }
        return list;
    }

    /** The kind of sequence that Spark's own methods take. */
    static Object of(List<?> elements) throws ReflectiveOperationException {
        Object buffer =
                JavaConverters.class.getMethod("asScalaBuffer", List.class).invoke(null, elements);
        return scala.collection.Iterable.class.getMethod("toSeq").invoke(buffer);
    }
}

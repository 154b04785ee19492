package io.evenkeel.internal.skew.spark;

import java.util.ArrayList;
import java.util.List;
import scala.collection.Iterator;
import scala.collection.JavaConverters;

/**
 * Converts Scala sequences. Their type in signatures differs between Scala versions, so methods that use them can only
 * be called by reflection. Stateless.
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

    /** Returns the kind of sequence that Spark's methods accept. */
    static Object of(List<?> elements) throws ReflectiveOperationException {
        Object buffer =
                JavaConverters.class.getMethod("asScalaBuffer", List.class).invoke(null, elements);
        return scala.collection.Iterable.class.getMethod("toSeq").invoke(buffer);
    }
}

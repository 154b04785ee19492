package io.evenkeel.internal.skew.spark;

import io.evenkeel.internal.record.RowText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.spark.sql.catalyst.CatalystTypeConverters;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.catalyst.expressions.Expression;
import scala.Product;
import scala.Product2;

/** Reads the keys of SQL queries: columns of a row, or expressions over them. Confined to one thread. */
final class ColumnKeys implements KeyReader {

    private final Expression hash;
    private final List<Expression> columns;

    private ColumnKeys(Expression hash) {
        this.hash = hash;
        this.columns = ScalaSeq.toList(((Product) hash).productElement(0)).stream()
                .map(Expression.class::cast)
                .toList();
    }

    /** Deserializes the expression that follows the first byte of a {@link ShuffledBy} message. */
    static ColumnKeys read(byte[] message) throws IOException, ClassNotFoundException {
        ClassLoader loader = Expression.class.getClassLoader();
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(message, 1, message.length - 1)) {
            @Override
            protected Class<?> resolveClass(ObjectStreamClass type) throws IOException, ClassNotFoundException {
                try {
                    return Class.forName(type.getName(), false, loader);
                } catch (ClassNotFoundException e) {
                    return super.resolveClass(type); // primitive types
                }
            }
        }) {
            return new ColumnKeys((Expression) in.readObject());
        }
    }

    @Override
    public long hash(Product2<?, ?> record) {
        return (Long) hash.eval((InternalRow) record._2());
    }

    @Override
    public String text(Product2<?, ?> record) {
        InternalRow row = (InternalRow) record._2();
        return RowText.of(columns.stream()
                .map(column -> RowText.of(CatalystTypeConverters.convertToScala(column.eval(row), column.dataType())))
                .collect(Collectors.joining(", ")));
    }
}

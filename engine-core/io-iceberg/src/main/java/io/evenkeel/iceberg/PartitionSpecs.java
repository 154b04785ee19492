package io.evenkeel.iceberg;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.record.RowClass;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;

/** Parses the partitioning of a table, in the notation of Spark SQL. Stateless. */
final class PartitionSpecs {

    private static final Pattern TRANSFORM = Pattern.compile(
            "(?i)\\s*(year|month|day|hour|bucket|truncate)s?\\s*\\(\\s*(?:(\\d{1,9})\\s*,)?(.+)\\)\\s*");

    private PartitionSpecs() {}

    /** Parses fields such as {@code day(time)}, whose columns may be named like the properties of a row class. */
    static PartitionSpec parse(List<String> fields, Schema schema, RowClass rows) {
        PartitionSpec.Builder spec = PartitionSpec.builderFor(schema);
        for (String field : fields) {
            Matcher call = TRANSFORM.matcher(field);
            if (schema.findField(field) != null || !field.contains("(")) {
                spec.identity(column(field, schema, rows));
                continue;
            }
            String transform = call.matches() ? call.group(1).toLowerCase(Locale.ROOT) : "";
            boolean takesNumber = transform.equals("bucket") || transform.equals("truncate");
            if (transform.isEmpty() || takesNumber != (call.group(2) != null)) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "'" + field + "' is not a partition field; use a column c, year(c), month(c), day(c),"
                                + " hour(c), bucket(16, c) or truncate(4, c)");
            }
            String column = column(call.group(3).strip(), schema, rows);
            switch (transform) {
                case "year" -> spec.year(column);
                case "month" -> spec.month(column);
                case "day" -> spec.day(column);
                case "hour" -> spec.hour(column);
                case "bucket" -> spec.bucket(column, Integer.parseInt(call.group(2)));
                default -> spec.truncate(column, Integer.parseInt(call.group(2)));
            }
        }
        return spec.build();
    }

    private static String column(String name, Schema schema, RowClass rows) {
        return schema.findField(name) != null
                ? name
                : IcebergTypes.schema(schema).column(name, rows).name();
    }

    /** Returns the fields in a form that does not depend on their names and ids. */
    static List<String> describe(PartitionSpec spec) {
        return spec.fields().stream()
                .filter(field -> !field.transform().isVoid())
                .map(field -> field.transform() + "(" + spec.schema().findColumnName(field.sourceId()) + ")")
                .toList();
    }
}

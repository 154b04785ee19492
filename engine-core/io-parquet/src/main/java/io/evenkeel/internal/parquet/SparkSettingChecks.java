package io.evenkeel.internal.parquet;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.SparkResultSettings;
import io.evenkeel.internal.config.SparkResultSettings.Use;
import io.evenkeel.internal.record.NestedProperties;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.parquet.schema.LogicalTypeAnnotation.DateLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeUnit;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimestampLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;

/** Rejects the Spark settings that would change how the columns of an input are read. Immutable. */
public record SparkSettingChecks(Configuration configuration, Footers files) {

    /** Checks the settings that concern column types. */
    public void checkTypes() {
        check(
                Use.READ_PARQUET_TIMES,
                field -> is(field, PrimitiveTypeName.INT96)
                        || field.getLogicalTypeAnnotation() instanceof DateLogicalTypeAnnotation
                        || field.getLogicalTypeAnnotation() instanceof TimestampLogicalTypeAnnotation);
        check(Use.READ_PARQUET_INT96, field -> is(field, PrimitiveTypeName.INT96));
        check(
                Use.READ_PARQUET_BINARY,
                field -> is(field, PrimitiveTypeName.BINARY) && field.getLogicalTypeAnnotation() == null);
        check(
                Use.READ_PARQUET_NANOS,
                field -> field.getLogicalTypeAnnotation() instanceof TimestampLogicalTypeAnnotation timestamp
                        && timestamp.getUnit() == TimeUnit.NANOS);
        check(Use.READ_PARQUET_IDS, field -> field.getId() != null);
    }

    /** Checks the setting that concerns the matching of columns with the properties of a row class. */
    public void checkNames(Class<?> type) {
        SparkResultSettings.check(configuration, Use.READ_OTHER_CASE, () -> {
            NestedProperties properties = new NestedProperties(type);
            return files.read().stream().map(Footer::names).anyMatch(properties::matchesInOtherCase)
                    || fields().filter(field -> !field.isPrimitive())
                            .map(group -> group.asGroupType().getFields().stream()
                                    .map(Type::getName)
                                    .toList())
                            .anyMatch(properties::matchesInOtherCase);
        });
    }

    private void check(Use use, Predicate<Type> isAffected) {
        SparkResultSettings.check(configuration, use, () -> fields().anyMatch(isAffected));
    }

    private static boolean is(Type field, PrimitiveTypeName name) {
        return field.isPrimitive() && field.asPrimitiveType().getPrimitiveTypeName() == name;
    }

    /** Returns the fields of all files, at all depths. */
    private Stream<Type> fields() {
        return files.read().stream().flatMap(file -> withNested(file.columns()));
    }

    private static Stream<Type> withNested(Type field) {
        return field.isPrimitive()
                ? Stream.of(field)
                : Stream.concat(
                        Stream.of(field),
                        field.asGroupType().getFields().stream().flatMap(SparkSettingChecks::withNested));
    }
}

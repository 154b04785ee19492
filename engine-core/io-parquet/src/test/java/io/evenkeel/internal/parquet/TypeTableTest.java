package io.evenkeel.internal.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.format.text.FieldType;
import io.evenkeel.internal.record.DataFormat;
import io.evenkeel.internal.record.DecimalTypes;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.internal.record.TypeMapping;
import io.evenkeel.internal.record.ValueType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.parquet.schema.PrimitiveType;
import org.junit.jupiter.api.Test;

/** Generates the tables of {@code docs/types.md} from the code, and compares the page with them. */
class TypeTableTest {

    private static final Map<ScalarType, String> NAMES = Map.of(ScalarType.ENUM, "enums");

    record Nested(int value) {}

    @SuppressWarnings("ArrayRecordComponent") // only its types are used
    record Composites(
            Optional<String> optional,
            int[] array,
            Set<String> collection,
            List<Nested> listOfRows,
            Map<LocalDate, String> map,
            Map<Nested, String> mapOfRows,
            Nested row,
            Object any) {}

    @Test
    void theManualHasTheTables() throws IOException {
        String page = Files.readString(Path.of(System.getProperty("evenkeel.root", ""), "docs", "types.md"));
        for (String table : List.of(scalars(), conversions(), composites())) {
            assertThat(page.contains(table))
                    .as("docs/types.md must contain%n%n%s", table)
                    .isTrue();
        }
    }

    private static String scalars() {
        return table(
                List.of("Java type", "as a string", "Parquet column"),
                Arrays.stream(ScalarType.values()).map(kind -> {
                    Class<?> type = kind == ScalarType.ENUM
                            ? ChronoUnit.class
                            : kind.classes().get(0);
                    PrimitiveType column = ScalarWriting.of(
                                    new ValueType.Scalar(type, kind),
                                    "c",
                                    "c",
                                    new WriteTypes(false, DecimalTypes.NONE))
                            .column();
                    return List.of(
                            NAMES.getOrDefault(
                                    kind,
                                    kind.classes().stream()
                                            .map(TypeTableTest::name)
                                            .collect(Collectors.joining(", "))),
                            FieldType.of(type).orElseThrow().title().replace("ChronoUnit", "the enum"),
                            "`"
                                    + Objects.requireNonNullElse(
                                            column.getLogicalTypeAnnotation(), column.getPrimitiveTypeName())
                                    + "`");
                }));
    }

    private static String conversions() {
        return table(
                List.of("Java type", "stored as"),
                TypeMapping.convertedClasses().stream()
                        .sorted(Comparator.comparing(Class::getName))
                        .map(type -> List.of(
                                "`" + type.getName() + "`",
                                name(TypeMapping.of(type).stored().javaClass()))));
    }

    private static String composites() {
        List<String> names = List.of(
                "`Optional` of a single value",
                "array of single values",
                "collection of single values",
                "collection or array of anything else",
                "map with single values as keys",
                "map with other keys",
                "row class",
                "`Object`");
        List<Property> properties = RowClass.of(Composites.class).properties();
        return table(
                Stream.concat(
                                Stream.of("Java type"),
                                Arrays.stream(DataFormat.values()).map(DataFormat::name))
                        .toList(),
                IntStream.range(0, names.size())
                        .mapToObj(i -> Stream.concat(
                                        Stream.of(names.get(i)),
                                        Arrays.stream(DataFormat.values())
                                                .map(format -> support(
                                                        format,
                                                        properties.get(i).type())))
                                .toList()));
    }

    private static String support(DataFormat format, ValueType type) {
        boolean isWritten = format.holds(type, false);
        return format.holds(type, true) ? (isWritten ? "yes" : "read") : (isWritten ? "write" : "no");
    }

    private static String name(Class<?> type) {
        return "`" + type.getSimpleName() + "`";
    }

    private static String table(List<String> header, Stream<List<String>> rows) {
        return Stream.concat(Stream.of(header, Collections.nCopies(header.size(), "---")), rows)
                .map(cells -> "| " + String.join(" | ", cells) + " |\n")
                .collect(Collectors.joining("", "\n", "\n"));
    }
}

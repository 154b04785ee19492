package io.evenkeel.internal.parquet;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Function;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeUnit;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;
import org.apache.parquet.schema.Types;
import org.jspecify.annotations.Nullable;

/**
 * A column of any kind, with random values of it: what is written, and what a program is to get of it. Immutable.
 *
 * @param type the column, which may be a group
 * @param values draws one that is there
 */
record RandomColumn(Type type, Function<SplittableRandom, Drawn> values) {

    /** Writes a value as the next one of a field. */
    @FunctionalInterface
    interface Writing {
        void into(Group group, String field);
    }

    /** A value, and how it is written. */
    record Drawn(@Nullable Object expected, Writing writing) {}

    /** A kind of single values, without its name. */
    private record Kind(
            PrimitiveTypeName physical,
            int length,
            @Nullable LogicalTypeAnnotation meaning,
            Function<SplittableRandom, Drawn> values) {

        RandomColumn named(String name, Type.Repetition repetition) {
            return new RandomColumn(
                    Types.primitive(physical, repetition)
                            .length(length)
                            .as(meaning)
                            .named(name),
                    values);
        }
    }

    private static Drawn of(Object expected, int value) {
        return new Drawn(expected, (group, field) -> group.add(field, value));
    }

    private static Drawn of(Object expected, long value) {
        return new Drawn(expected, (group, field) -> group.add(field, value));
    }

    private static Drawn of(Object expected, byte[] value) {
        return new Drawn(expected, (group, field) -> group.add(field, Binary.fromConstantByteArray(value)));
    }

    private static Kind ints(@Nullable LogicalTypeAnnotation meaning, Function<SplittableRandom, Drawn> values) {
        return new Kind(PrimitiveTypeName.INT32, 0, meaning, values);
    }

    private static Kind longs(@Nullable LogicalTypeAnnotation meaning, Function<SplittableRandom, Drawn> values) {
        return new Kind(PrimitiveTypeName.INT64, 0, meaning, values);
    }

    private static Kind text(LogicalTypeAnnotation meaning) {
        return new Kind(PrimitiveTypeName.BINARY, 0, meaning, random -> {
            String text = "text é " + random.nextInt(20);
            return of(text, text.getBytes(StandardCharsets.UTF_8));
        });
    }

    private static Kind bytes(PrimitiveTypeName physical, int length, @Nullable LogicalTypeAnnotation meaning) {
        return new Kind(physical, length, meaning, random -> {
            byte[] value = new byte[length == 0 ? random.nextInt(5) : length];
            random.nextBytes(value);
            return of(value, value);
        });
    }

    private static Kind decimal(PrimitiveTypeName physical, int length, int digits, int scale) {
        return new Kind(physical, length, LogicalTypeAnnotation.decimalType(scale, digits), random -> {
            BigInteger unscaled = new BigInteger(Math.min(60, 3 * digits), new java.util.Random(random.nextLong()));
            unscaled = random.nextBoolean() ? unscaled : unscaled.negate();
            Object expected = new BigDecimal(unscaled, scale);
            if (physical == PrimitiveTypeName.INT32) {
                return of(expected, unscaled.intValueExact());
            } else if (physical == PrimitiveTypeName.INT64) {
                return of(expected, unscaled.longValueExact());
            }
            byte[] shortest = unscaled.toByteArray();
            ByteBuffer padded = ByteBuffer.allocate(Math.max(length, shortest.length));
            while (padded.remaining() > shortest.length) {
                padded.put((byte) (unscaled.signum() < 0 ? -1 : 0));
            }
            return of(expected, padded.put(shortest).array());
        });
    }

    private static Kind time(TimeUnit unit, boolean inUtc) {
        long perSecond = perSecond(unit);
        LogicalTypeAnnotation meaning = LogicalTypeAnnotation.timeType(inUtc, unit);
        Function<SplittableRandom, Drawn> values = random -> {
            long value = random.nextLong(86_400 * perSecond);
            Object expected = LocalTime.ofNanoOfDay(value * (1_000_000_000 / perSecond));
            return unit == TimeUnit.MILLIS ? of(expected, (int) value) : of(expected, value);
        };
        return unit == TimeUnit.MILLIS ? ints(meaning, values) : longs(meaning, values);
    }

    private static Kind timestamp(TimeUnit unit, boolean inUtc) {
        long perSecond = perSecond(unit);
        return longs(LogicalTypeAnnotation.timestampType(inUtc, unit), random -> {
            long value = random.nextLong(-2_000_000_000, 8_000_000_000L) * perSecond + random.nextLong(perSecond);
            Instant instant = Instant.ofEpochSecond(
                    Math.floorDiv(value, perSecond), Math.floorMod(value, perSecond) * (1_000_000_000 / perSecond));
            return of(inUtc ? instant : LocalDateTime.ofInstant(instant, ZoneOffset.UTC), value);
        });
    }

    private static long perSecond(TimeUnit unit) {
        return switch (unit) {
            case MILLIS -> 1_000;
            case MICROS -> 1_000_000;
            case NANOS -> 1_000_000_000;
        };
    }

    private static List<Kind> kinds() {
        List<Kind> kinds = new ArrayList<>(List.of(
                ints(null, random -> {
                    int value = random.nextInt(3) == 0 ? random.nextInt() : random.nextInt(10);
                    return of(value, value);
                }),
                longs(null, random -> {
                    long value = random.nextInt(3) == 0 ? random.nextLong() : random.nextInt(10);
                    return of(value, value);
                }),
                ints(LogicalTypeAnnotation.intType(8, false), random -> {
                    int value = random.nextInt(256);
                    return of(value, value);
                }),
                ints(LogicalTypeAnnotation.intType(32, false), random -> {
                    int value = random.nextInt();
                    return of(Integer.toUnsignedLong(value), value);
                }),
                longs(LogicalTypeAnnotation.intType(64, false), random -> {
                    long value = random.nextLong();
                    return of(new BigInteger(Long.toUnsignedString(value)), value);
                }),
                new Kind(PrimitiveTypeName.BOOLEAN, 0, null, random -> {
                    boolean value = random.nextBoolean();
                    return new Drawn(value, (group, field) -> group.add(field, value));
                }),
                new Kind(PrimitiveTypeName.FLOAT, 0, null, random -> {
                    float value = random.nextInt(9) / 7f;
                    return new Drawn(value, (group, field) -> group.add(field, value));
                }),
                new Kind(PrimitiveTypeName.DOUBLE, 0, null, random -> {
                    double value = random.nextInt(9) / 7d;
                    return new Drawn(value, (group, field) -> group.add(field, value));
                }),
                new Kind(PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY, 2, LogicalTypeAnnotation.float16Type(), random -> {
                    int sixteenths = random.nextInt(-2_000, 2_000);
                    return of(sixteenths / 16f, halfOfSixteenths(sixteenths));
                }),
                ints(LogicalTypeAnnotation.dateType(), random -> {
                    int value = random.nextInt(-100_000, 100_000);
                    return of(LocalDate.ofEpochDay(value), value);
                }),
                new Kind(PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY, 16, LogicalTypeAnnotation.uuidType(), random -> {
                    UUID value = new UUID(random.nextLong(), random.nextLong());
                    return of(
                            value,
                            ByteBuffer.allocate(16)
                                    .putLong(value.getMostSignificantBits())
                                    .putLong(value.getLeastSignificantBits())
                                    .array());
                }),
                new Kind(PrimitiveTypeName.INT96, 0, null, random -> {
                    long nanos = random.nextLong(86_400_000_000_000L);
                    int day = random.nextInt(2_400_000, 2_500_000);
                    return of(
                            Instant.ofEpochSecond((day - 2_440_588L) * 86_400, nanos),
                            ByteBuffer.allocate(12)
                                    .order(ByteOrder.LITTLE_ENDIAN)
                                    .putLong(nanos)
                                    .putInt(day)
                                    .array());
                }),
                text(LogicalTypeAnnotation.stringType()),
                text(LogicalTypeAnnotation.enumType()),
                text(LogicalTypeAnnotation.jsonType()),
                bytes(PrimitiveTypeName.BINARY, 0, null),
                bytes(PrimitiveTypeName.BINARY, 0, LogicalTypeAnnotation.bsonType()),
                bytes(PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY, 5, null),
                decimal(PrimitiveTypeName.INT32, 0, 9, 2),
                decimal(PrimitiveTypeName.INT64, 0, 18, 0),
                decimal(PrimitiveTypeName.BINARY, 0, 30, 7),
                decimal(PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY, 11, 20, 20)));
        for (TimeUnit unit : TimeUnit.values()) {
            for (boolean inUtc : new boolean[] {true, false}) {
                kinds.add(time(unit, inUtc));
                kinds.add(timestamp(unit, inUtc));
            }
        }
        return kinds;
    }

    /** All of these numbers have 11 bits or fewer, as 16-bit ones do. */
    private static byte[] halfOfSixteenths(int sixteenths) {
        int sign = sixteenths < 0 ? 0x8000 : 0;
        int size = Math.abs(sixteenths);
        int bits = 0;
        if (size > 0) {
            int top = 31 - Integer.numberOfLeadingZeros(size);
            bits = (top - 4 + 15) << 10 | (size << (10 - top) & 0x3FF);
        }
        return ByteBuffer.allocate(2)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putShort((short) (sign | bits))
                .array();
    }

    /** A column whose kind, layout and depth are random. */
    static RandomColumn random(SplittableRandom random, String name, Type.Repetition repetition, int depth) {
        if (depth == 0 || random.nextInt(3) > 0) {
            List<Kind> kinds = kinds();
            return kinds.get(random.nextInt(kinds.size())).named(name, repetition);
        }
        return switch (random.nextInt(5)) {
            case 0 -> group(random, name, repetition, depth);
            case 1 -> map(random, name, repetition, depth);
            case 2 -> flatList(random, name, repetition, depth);
            default -> list(random, name, repetition, depth);
        };
    }

    /** Writes a field that may be missing, or be there several times, as its repetition says. */
    Drawn field(SplittableRandom random) {
        if (type.isRepetition(Type.Repetition.OPTIONAL) && random.nextInt(4) == 0) {
            return new Drawn(null, (group, field) -> {});
        }
        return type.isRepetition(Type.Repetition.REPEATED) ? several(random) : values.apply(random);
    }

    private Drawn several(SplittableRandom random) {
        List<@Nullable Object> expected = new ArrayList<>();
        List<Writing> writings = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            Drawn each = values.apply(random);
            expected.add(each.expected());
            writings.add(each.writing());
        }
        return new Drawn(expected, (group, field) -> writings.forEach(each -> each.into(group, field)));
    }

    private static Type.Repetition repetition(SplittableRandom random, int of) {
        return List.of(Type.Repetition.values()).get(random.nextInt(of));
    }

    private static RandomColumn group(SplittableRandom random, String name, Type.Repetition repetition, int depth) {
        List<RandomColumn> columns = new ArrayList<>();
        for (int i = 0; i < 2 + random.nextInt(2); i++) {
            columns.add(random(random, "f" + i, repetition(random, 3), depth - 1));
        }
        return new RandomColumn(
                Columns.group(
                        repetition,
                        name,
                        null,
                        columns.stream().map(RandomColumn::type).toList()),
                each -> {
                    Map<String, @Nullable Object> expected = new LinkedHashMap<>();
                    List<Drawn> drawn = new ArrayList<>();
                    for (RandomColumn column : columns) {
                        Drawn value = column.field(each);
                        drawn.add(value);
                        expected.put(column.type().getName(), value.expected());
                    }
                    return new Drawn(expected, (above, field) -> {
                        Group group = above.addGroup(field);
                        for (int i = 0; i < drawn.size(); i++) {
                            drawn.get(i)
                                    .writing()
                                    .into(group, columns.get(i).type().getName());
                        }
                    });
                });
    }

    private static RandomColumn list(SplittableRandom random, String name, Type.Repetition repetition, int depth) {
        RandomColumn element = random(random, "item", repetition(random, 2), depth - 1);
        Type entries = Columns.group(Type.Repetition.REPEATED, "list", null, List.of(element.type()));
        return new RandomColumn(
                Columns.group(repetition, name, LogicalTypeAnnotation.listType(), List.of(entries)), each -> {
                    List<@Nullable Object> expected = new ArrayList<>();
                    List<Drawn> drawn = new ArrayList<>();
                    for (int i = each.nextInt(4); i > 0; i--) {
                        drawn.add(element.field(each));
                        expected.add(drawn.get(drawn.size() - 1).expected());
                    }
                    return new Drawn(expected, (above, field) -> {
                        Group list = above.addGroup(field);
                        drawn.forEach(value -> value.writing().into(list.addGroup("list"), "item"));
                    });
                });
    }

    /** A list of two levels, without a group around each element. */
    private static RandomColumn flatList(SplittableRandom random, String name, Type.Repetition repetition, int depth) {
        RandomColumn element = random(random, "array", Type.Repetition.REPEATED, depth - 1);
        return new RandomColumn(
                Columns.group(repetition, name, LogicalTypeAnnotation.listType(), List.of(element.type())), each -> {
                    Drawn elements = element.several(each);
                    return new Drawn(
                            elements.expected(),
                            (above, field) -> elements.writing().into(above.addGroup(field), "array"));
                });
    }

    private static RandomColumn map(SplittableRandom random, String name, Type.Repetition repetition, int depth) {
        RandomColumn key = kinds().get(0).named("key", Type.Repetition.REQUIRED);
        RandomColumn value = random(random, "value", repetition(random, 2), depth - 1);
        boolean isSet = random.nextInt(4) == 0;
        Type entries = Columns.group(
                Type.Repetition.REPEATED,
                "key_value",
                null,
                isSet ? List.of(key.type()) : List.of(key.type(), value.type()));
        return new RandomColumn(
                Columns.group(repetition, name, LogicalTypeAnnotation.mapType(), List.of(entries)), each -> {
                    Map<@Nullable Object, @Nullable Object> expected = new LinkedHashMap<>();
                    List<Drawn> drawn = new ArrayList<>();
                    for (int i = each.nextInt(4); i > 0; i--) {
                        Drawn one = key.field(each);
                        Drawn other = isSet ? new Drawn(null, (group, field) -> {}) : value.field(each);
                        drawn.add(one);
                        drawn.add(other);
                        expected.put(one.expected(), other.expected());
                    }
                    return new Drawn(expected, (above, field) -> {
                        Group map = above.addGroup(field);
                        for (int i = 0; i < drawn.size(); i += 2) {
                            Group entry = map.addGroup("key_value");
                            drawn.get(i).writing().into(entry, "key");
                            drawn.get(i + 1).writing().into(entry, "value");
                        }
                    });
                });
    }
}

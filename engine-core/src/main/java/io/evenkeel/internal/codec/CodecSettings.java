package io.evenkeel.internal.codec;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.Alias;
import io.evenkeel.internal.config.Setting;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The serialization settings for classes that no built-in codec covers. Immutable.
 *
 * @param serializer the fallback serializer
 * @param kryoRegistrationRequired whether Kryo rejects unregistered classes
 * @param kryoClassesToRegister names of the classes that Kryo writes as a number instead of a name; their order is part
 *     of the encoding
 */
public record CodecSettings(
        Serializer serializer, boolean kryoRegistrationRequired, List<String> kryoClassesToRegister) {

    /** The fallback serializer for values that no built-in codec covers. */
    public enum Serializer {
        KRYO,
        JAVA
    }

    public static final Setting<Serializer> SERIALIZER = Setting.of(
                    "evenkeel.serializer",
                    "kryo",
                    "one of kryo, java, or the name of Spark's class for either",
                    "Serialiser for values that no built-in codec covers: kryo, or java for Java" + " serialisation.",
                    CodecSettings::serializer)
            .withAliases(Alias.of("spark.serializer")
                    .ignoring(
                            "(?!org\\.apache\\.spark\\.serializer\\.(Kryo|Java)Serializer).+\\..+",
                            "Kryo encodes what no codec covers"));

    public static final Setting<Boolean> KRYO_REGISTRATION_REQUIRED = Setting.flag(
                    "evenkeel.kryo.registrationRequired",
                    false,
                    "Whether Kryo rejects unregistered classes, other than those of the JDK and the engine.")
            .withAliases("spark.kryo.registrationRequired");

    public static final Setting<String> KRYO_CLASSES_TO_REGISTER = Setting.text(
                    "evenkeel.kryo.classesToRegister",
                    "",
                    "class names separated by commas",
                    "Classes to register with Kryo, which then writes an id instead of the class name.")
            .withAliases("spark.kryo.classesToRegister");

    /** Copies the list. */
    public CodecSettings {
        kryoClassesToRegister = List.copyOf(kryoClassesToRegister);
    }

    private static Serializer serializer(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "kryo", "org.apache.spark.serializer.kryoserializer" -> Serializer.KRYO;
            case "java", "org.apache.spark.serializer.javaserializer" -> Serializer.JAVA;
            default -> throw new IllegalArgumentException("no such serializer");
        };
    }

    public static CodecSettings from(Configuration configuration) {
        return new CodecSettings(
                configuration.get(SERIALIZER),
                configuration.get(KRYO_REGISTRATION_REQUIRED),
                Arrays.stream(configuration.get(KRYO_CLASSES_TO_REGISTER).split(",", -1))
                        .map(String::strip)
                        .filter(name -> !name.isEmpty())
                        .toList());
    }
}

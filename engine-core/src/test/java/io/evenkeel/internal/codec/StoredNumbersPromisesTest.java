package io.evenkeel.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.esotericsoftware.kryo.kryo5.Kryo;
import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.promise.PromiseList;
import io.evenkeel.testing.stored.StoredRows;
import java.io.ObjectStreamClass;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Numbers and names that stand in stored bytes stay as they are: {@code src/test/promises/stored.txt}. */
class StoredNumbersPromisesTest {

    private final CodecRegistry registry = CodecRegistryTest.registry(Map.of());

    @Test
    void numbersAndNamesStayAsTheyAre() {
        NavigableSet<String> built = new TreeSet<>();
        for (Codec<Object> codec : registry.numbered()) {
            built.add(PromiseList.line("codec " + codec.descriptor(), "number " + codec.number()));
        }
        Kryo kryo = EngineKryo.create(getClass().getClassLoader(), CodecSettings.from(Configuration.empty()));
        int applications = kryo.getNextRegistrationId();
        for (int i = 0; i < applications; i++) {
            Class<?> type = kryo.getRegistration(i).getType();
            built.add(PromiseList.line("Kryo's " + type.getTypeName(), "number " + i));
        }
        built.add(PromiseList.line("Kryo's classes that applications register", "numbers from " + applications));
        ObjectStreamClass failure = ObjectStreamClass.lookup(EngineException.class);
        built.add(PromiseList.line("Java's " + failure.getName(), "version " + failure.getSerialVersionUID()));
        for (String name : StoredNames.moved()) {
            built.add(PromiseList.line("moved " + name, "found by this name"));
        }
        hashes().forEach((type, hash) -> built.add(PromiseList.line("key of " + type, "hash " + hash)));

        PromiseList list = PromiseList.of("engine-core", "stored");
        list.check(list.difference(built));
    }

    /** The hash decides in which bucket a key lies: that of the last key of each class in {@link StoredRows}. */
    private static Map<String, String> hashes() {
        Map<String, String> hashes = new TreeMap<>();
        for (Pair<Object, Object> pair : StoredRows.buckets()) {
            Object key = pair.key();
            String type = key == null ? "null" : StoredNames.of(key.getClass());
            // Which class the JDK has for a small collection is its own business.
            if (!type.startsWith("java.util.ImmutableCollections")) {
                hashes.put(type, Long.toHexString(StructuralHash.hash(key)));
            }
        }
        return hashes;
    }

    @Test
    void movedClassesAreFoundByEveryNameTheyHad() {
        assertThat(StoredNames.moved())
                .isNotEmpty()
                .allSatisfy(name -> assertThat(StoredNames.find(name, getClass().getClassLoader()))
                        .isNotNull());
    }

    @Test
    void everyCodecHasStoredRows() {
        Set<Codec<Object>> written = StoredRows.codecs().stream()
                .map(rows -> registry.forValue(rows.get(0)))
                .collect(Collectors.toSet());

        assertThat(registry.numbered())
                .filteredOn(codec -> !(codec instanceof JavaCodec))
                .as("codecs, each of which needs a partition in StoredRows")
                .allMatch(written::contains);
    }

    @Test
    void refusesANumberThatIsUsedTwice() {
        assertThatThrownBy(() -> new CodecNumbers(List.of(new Numbered("one", 7), new Numbered("other", 7))))
                .hasMessage("the codecs one and other have the same number, 7");
        assertThatThrownBy(() -> new CodecNumbers(List.of(new Numbered("none", 0))))
                .hasMessageContaining("the codec none has no number");
    }

    private record Numbered(String descriptor, int number) implements Codec<Object> {

        @Override
        public boolean accepts(@Nullable Object value) {
            return false;
        }

        @Override
        public void write(Object value, ByteWriter out) {
            throw new UnsupportedOperationException(descriptor);
        }

        @Override
        public Object read(ByteReader in) {
            throw new UnsupportedOperationException(descriptor);
        }

        @Override
        public boolean canonical() {
            return false;
        }
    }
}

package io.evenkeel.internal.codec;

import static java.time.DayOfWeek.MONDAY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.EngineException;
import java.time.DayOfWeek;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

@SuppressWarnings({"EqualsHashCode", "ArrayRecordComponent"}) // only the hash codes are tested
class ExecutorKeysTest {

    private record Slot(DayOfWeek day) {}

    private static final class Builder {
        private int total = 17;

        Builder append(Object part) {
            total = 37 * total + part.hashCode();
            return this;
        }
    }

    private record Built(Object part) {
        @Override
        public int hashCode() {
            return new Builder().append(part).total;
        }
    }

    private record Streamed(Object part) {
        @Override
        public int hashCode() {
            return List.of(part).stream().mapToInt(Object::hashCode).sum();
        }
    }

    private static final class Lazy {
        private final Object part;
        private int hash;

        Lazy(Object part) {
            this.part = part;
        }

        @Override
        public int hashCode() {
            if (hash == 0) {
                hash = part.hashCode();
            }
            return hash;
        }
    }

    private record Eager(Object part, int hash) {
        Eager(Object part) {
            this(part, Objects.hash(part, 1));
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    private record ByName(Slot slot, String city) {
        @Override
        public int hashCode() {
            return new Builder().append(slot.day().name()).append(city).total;
        }
    }

    private record ById(int id, Slot slot) {
        @Override
        public int hashCode() {
            return id;
        }
    }

    private record WithClass(long id) {
        @Override
        public int hashCode() {
            return new Builder().append(getClass()).append(id).total;
        }
    }

    private static class Base {
        int extra() {
            return 0;
        }

        @Override
        public int hashCode() {
            return 31 + extra();
        }
    }

    private static final class Overriding extends Base {
        private final Object part;

        Overriding(Object part) {
            this.part = part;
        }

        @Override
        int extra() {
            return part.hashCode();
        }
    }

    private interface Identified {
        Object part();

        default int partHash() {
            return part().hashCode();
        }
    }

    private record Defaulted(Object part) implements Identified {
        @Override
        public int hashCode() {
            return partHash();
        }
    }

    private static final class Bag {
        private final transient List<Object> parts;

        Bag(Object part) {
            parts = List.of(part);
        }

        @Override
        public int hashCode() {
            return new Builder().append(parts).total;
        }
    }

    private record Message(long id) {
        private static final Builder DESCRIPTOR = new Builder();

        @Override
        public int hashCode() {
            return new Builder().append(DESCRIPTOR).append(id).total;
        }
    }

    private static final List<Function<Object, Object>> NOT_FOLLOWED =
            List.of(Built::new, Streamed::new, Lazy::new, Eager::new, Overriding::new, Defaulted::new, Bag::new);

    private static int hashInExecutor(Object key) {
        Class<?> type = key.getClass();
        return ExecutorKeys.checking(type, StableHashCode.isFollowed(type), StableHashCode.function(type))
                .applyAsInt(key);
    }

    @Test
    void rejectsHashedEnumsAndClassesInExecutorsOnly() {
        List<Object> parts = List.of(
                MONDAY,
                String.class,
                Currency.getInstance("NOK"),
                new Slot(MONDAY),
                List.of("a", MONDAY),
                Map.of("a", Optional.of(new Slot(MONDAY))),
                new Lazy(MONDAY),
                new WithClass(1));
        for (Function<Object, Object> wrapper : NOT_FOLLOWED) {
            for (Object part : parts) {
                Object key = wrapper.apply(part);

                assertThatThrownBy(() -> hashInExecutor(key), "%s", key)
                        .isInstanceOf(EngineException.class)
                        .hasMessageContaining(key.getClass().getName() + " can't be a key when tasks run in several")
                        .hasMessageContaining("hash the name");
                assertThat(StableHashCode.of(key)).isEqualTo(key.hashCode());
            }
        }
    }

    @Test
    void rejectsPartsThatAreHashedByIdentity() {
        assertThatThrownBy(() -> hashInExecutor(new Builder())).hasMessageContaining("Builder can't be part of a key");
        assertThatThrownBy(() -> hashInExecutor(new Message(1))).hasMessageContaining("Builder, which differs");
    }

    @Test
    void acceptsKeysThatHoldAnEnumWithoutHashingIt() {
        Slot slot = new Slot(MONDAY);
        for (Object part : List.of("text", List.of(1), new ByName(slot, "Oslo"), new ById(3, slot))) {
            assertThat(hashInExecutor(part)).isEqualTo(part.hashCode());
            for (Function<Object, Object> wrapper : NOT_FOLLOWED) {
                Object key = wrapper.apply(part);

                assertThat(hashInExecutor(key)).as("%s", key).isEqualTo(key.hashCode());
            }
        }
    }
}

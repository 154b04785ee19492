package io.evenkeel.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class GeneratedMembersTest {
    record Validated(long id, String name, List<String> tags) {
        Validated {
            tags = List.copyOf(tags);
            if (id < 0 || name.isEmpty()) {
                throw new IllegalArgumentException(name);
            }
        }
    }

    record Incremented(long id, int version) {
        Incremented {
            version++;
        }
    }

    record Prefixed(long id, String name) {
        Prefixed {
            name = "x" + name;
        }
    }

    record Chosen(long low, long high) {
        Chosen(long low, long high) {
            this.low = low;
            this.high = low == 7 ? low : high;
        }
    }

    @Test
    void onlyAConstructorThatMayChangeAScalarIsCheckedWhenARecordIsDecoded() {
        RecordShape validated = RecordShape.of(Validated.class);
        assertThat(RecordConstructors.checked(validated)).isSameAs(validated.constructor());
        assertThat(List.of(Incremented.class, Prefixed.class, Chosen.class))
                .noneMatch(type -> GeneratedMembers.keepsScalars(RecordShape.of(type)));
    }
}

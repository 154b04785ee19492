package io.evenkeel.internal.format.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codegen.PropertyReader;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** Generated code reads the same properties as reflection. */
class ObjectFieldsTest {
    record Order(long id, boolean paid, Optional<String> note) {}

    record Doubled(int number) {
        @Override
        public int number() {
            return 2 * number;
        }
    }

    public static class Bean {
        private int size;

        public int getSize() {
            return size;
        }

        public void setSize(int size) {
            this.size = size;
        }
    }

    static final class Overriding extends Bean {
        @Override
        public int getSize() {
            return -1;
        }
    }

    private static void check(Class<?> type, boolean isGenerated, IntFunction<Object> rows) {
        List<Property> properties = RowClass.of(type).properties();
        assertThat(PropertyReader.of(type, properties).isPresent()).isEqualTo(isGenerated);
        ObjectFields fields = new ObjectFields(properties);
        for (int number = 0; number < 1_200; number++) {
            Object row = rows.apply(number);
            fields.load(row);
            for (int i = 0; i < properties.size(); i++) {
                assertThat(fields.get(i)).isEqualTo(properties.get(i).get(row));
            }
        }
    }

    @Test
    void records() {
        check(Order.class, true, n -> new Order(n, n % 2 == 0, n % 3 == 0 ? Optional.empty() : Optional.of("n" + n)));
        check(Doubled.class, false, Doubled::new);
    }

    @Test
    void beansAndTheirSubclasses() {
        check(Bean.class, true, n -> {
            Bean bean = n % 10 == 0 ? new Overriding() : new Bean();
            bean.setSize(n);
            return bean;
        });
    }
}

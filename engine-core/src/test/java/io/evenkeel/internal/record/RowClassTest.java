package io.evenkeel.internal.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Time;
import java.time.Instant;
import java.time.LocalTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Which properties a class has, and that values reach the right ones. */
class RowClassTest {

    abstract static class Named {
        private final String first;
        private final String last;

        Named(String last, String first) {
            this.first = first.strip();
            this.last = Objects.requireNonNull(last, "last");
        }

        public String getFirst() {
            return first;
        }

        public String getLast() {
            return last;
        }
    }

    /** Has the members of a Kotlin data class with a property in its body. */
    static final class Person extends Named {
        private final long id;
        private final boolean isActive;
        private final String city;
        private String note = "";

        Person(long a, String b, String c, String d, boolean e) {
            super(d, c);
            Objects.requireNonNull(b);
            id = a;
            city = b;
            isActive = e;
        }

        public long getId() {
            return id;
        }

        public boolean isActive() {
            return isActive;
        }

        public String getCity() {
            return city;
        }

        public String getNote() {
            return note;
        }

        public void setNote(String note) {
            this.note = note;
        }

        public long component1() {
            return id;
        }

        public String getFullName() {
            return getFirst() + " " + getLast();
        }
    }

    static final class Bean {
        private @Nullable String nick;
        private long millis;
        private List<String> tags = List.of();

        public Optional<String> getNick() {
            return Optional.ofNullable(nick);
        }

        public void setNick(@Nullable String nick) {
            this.nick = nick;
        }

        public Instant getTime() {
            return Instant.ofEpochMilli(millis);
        }

        public void setTime(Instant time) {
            millis = time.toEpochMilli();
        }

        public List<String> getTags() {
            return tags;
        }
    }

    static final class Mixed {
        final String one;
        final String other;

        Mixed(String a, String b) {
            one = a + b;
            other = b + a;
        }
    }

    @Test
    void constructorParametersAreMatchedWithoutTheirNames() throws Exception {
        RowClass rows = RowClass.of(Person.class);
        assertThat(rows.properties())
                .map(Property::name)
                .containsExactly("first", "last", "id", "isActive", "city", "note");
        Object row = rows.create(new Object[] {" Ada ", "King", 7L, true, "London", "n"});
        assertThat(rows.properties().stream().map(property -> String.valueOf(property.get(row))))
                .containsExactly("Ada", "King", "7", "true", "London", "n");
        assertThat(RecordColumns.of(rows).componentOf("active")).hasValue(3);
    }

    @Test
    void parametersThatCannotBeToldApartAreRejected() {
        assertThatThrownBy(() -> RowClass.of(Mixed.class).requireCreatable()).hasMessageContaining("-parameters");
        assertThatThrownBy(() -> RowClass.of(Named.class).requireCreatable()).hasMessageContaining("abstract");
    }

    @Test
    void accessorsNeedNotMirrorFields() throws Exception {
        RowClass rows = RowClass.of(Bean.class);
        assertThat(rows.properties()).map(Property::name).containsExactly("nick", "tags", "time");
        Bean bean = (Bean) rows.create(new Object[] {"Bo", List.of("a"), Instant.ofEpochMilli(5)});
        bean.getTags().add("b");
        assertThat(rows.properties().stream().map(property -> String.valueOf(property.get(bean))))
                .containsExactly("Bo", "[a, b]", "1970-01-01T00:00:00.005Z");
    }

    static final class Invoice {
        final String key;
        final long cents;
        final String city;

        Invoice(String number, long euros, String town) {
            key = "no. " + number;
            cents = euros * 100;
            city = town.strip();
        }
    }

    static final class Account {
        private @Nullable Boolean isActive;

        @Nullable
        String strName;

        long cents;

        public @Nullable Boolean getActive() {
            return isActive;
        }

        public void setActive(@Nullable Boolean active) {
            isActive = active;
        }

        public @Nullable String getName() {
            return strName;
        }

        public void setName(@Nullable String name) {
            strName = name;
        }

        public long getEuros() {
            return cents / 100;
        }

        public void setEuros(long euros) {
            cents = euros * 100;
        }
    }

    @Test
    void aConstructorNormalizesValuesButDoesNotConvertThemAgain() throws Exception {
        Invoice row = (Invoice) RowClass.of(Invoice.class).create(new Object[] {"no. 7", 250L, " Rome "});
        assertThat(List.<Object>of(row.key, row.cents, row.city)).containsExactly("no. 7", 250L, "Rome");
    }

    @Test
    void accessorsUnderOtherNamesDoNotOverwriteFields() throws Exception {
        RowClass rows = RowClass.of(Account.class);
        assertThat(rows.properties()).map(Property::name).containsExactly("isActive", "cents", "euros", "name");
        Object row = rows.create(new Object[] {true, 250L, 2L, "Bo"});
        assertThat(rows.properties().stream().map(property -> String.valueOf(property.get(row))))
                .containsExactly("true", "250", "2", "Bo");
    }

    static final class Renamed {
        private final String nm;
        private long qty;
        private boolean hidden;

        Renamed(String name) {
            nm = name;
        }

        public String getName() {
            return nm;
        }

        public long getQuantity() {
            return qty;
        }

        public boolean isVisible() {
            return !hidden;
        }
    }

    @Test
    void aGetterNamesThePrivateFieldThatItReturns() throws Exception {
        RowClass rows = RowClass.of(Renamed.class);
        assertThat(rows.properties()).map(Property::name).containsExactly("name", "quantity");
        Renamed row = (Renamed) rows.create(new Object[] {"Bo", 3L});
        assertThat(List.<Object>of(row.getName(), row.getQuantity())).containsExactly("Bo", 3L);
    }

    @Test
    void anSqlTimeKeepsItsMilliseconds() {
        TypeMapping mapping = TypeMapping.of(Time.class);
        LocalTime time = LocalTime.parse("00:10:00.123");
        assertThat(mapping.toStored(mapping.fromStored(time))).isEqualTo(time);
    }

    @Test
    void aSetterThatThrowsIsNamed() {
        assertThatThrownBy(() -> RowClass.of(Bean.class).create(new Object[3]))
                .isInstanceOf(RowCreationException.class)
                .hasMessageContaining("setter of property 'time'");
    }
}

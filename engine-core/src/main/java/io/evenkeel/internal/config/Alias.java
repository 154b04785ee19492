package io.evenkeel.internal.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Spark's name for a setting, and how Spark writes values under it. Immutable. */
public final class Alias {

    private static final Pattern BARE_NUMBER = Pattern.compile("\\s*[0-9]+\\s*");

    private final String name;
    private final String unit;
    private final boolean givesWay;
    private final List<Reading> readings;

    private Alias(String name, String unit, boolean givesWay, List<Reading> readings) {
        this.name = name;
        this.unit = unit;
        this.givesWay = givesWay;
        this.readings = List.copyOf(readings);
    }

    /** Returns an alias whose values have the same syntax as under the setting's key. */
    public static Alias of(String name) {
        return new Alias(name, "", false, List.of());
    }

    /** Returns a copy with this default unit, whatever the key's is. */
    public Alias in(String itsUnit) {
        return new Alias(name, itsUnit, givesWay, readings);
    }

    /**
     * Returns a copy that is a fallback (an older or broader name): it is ignored if the same layer has another name of
     * the setting.
     */
    public Alias givingWay() {
        return new Alias(name, unit, true, readings);
    }

    /**
     * Returns a copy that translates values matching a pattern.
     *
     * @param form a case-insensitive regular expression for the whole value
     * @param value the replacement; may contain {@code $1} and so on
     */
    public Alias meaning(String form, String value) {
        return with(new Reading(Pattern.compile(form, Pattern.CASE_INSENSITIVE), value, ""));
    }

    /**
     * Returns a copy that ignores values matching a pattern, which have no equivalent, and notifies the user.
     *
     * @param form a case-insensitive regular expression for the whole value
     * @param advice the behaviour that applies instead, and what to do
     */
    public Alias ignoring(String form, String advice) {
        return with(new Reading(Pattern.compile(form, Pattern.CASE_INSENSITIVE), "", advice));
    }

    private Alias with(Reading reading) {
        List<Reading> more = new ArrayList<>(readings);
        more.add(reading);
        return new Alias(name, unit, givesWay, more);
    }

    public String name() {
        return name;
    }

    /** Returns the default unit; empty if it is the key's. */
    public String unit() {
        return unit;
    }

    boolean givesWay() {
        return givesWay;
    }

    /** Returns the value translated to the key's syntax. */
    String underTheKey(String value) {
        if (!unit.isEmpty() && BARE_NUMBER.matcher(value).matches()) {
            return value.strip() + unit;
        }
        return readingOf(value)
                .map(reading -> reading.form().matcher(value.strip()).replaceFirst(reading.value()))
                .orElse(value);
    }

    /** Returns the advice for a value that is ignored; empty if the value has an equivalent. */
    Optional<String> advice(String value) {
        return readingOf(value).map(Reading::advice).filter(advice -> !advice.isEmpty());
    }

    private Optional<Reading> readingOf(String value) {
        return readings.stream()
                .filter(reading -> reading.form().matcher(value.strip()).matches())
                .findFirst();
    }

    /** The translation of a value pattern: another value, or no value and advice. */
    private record Reading(Pattern form, String value, String advice) {}
}

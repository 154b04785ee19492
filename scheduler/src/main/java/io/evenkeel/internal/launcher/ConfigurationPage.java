package io.evenkeel.internal.launcher;

import io.evenkeel.internal.config.Alias;
import io.evenkeel.internal.config.Setting;
import io.evenkeel.internal.config.SettingCatalog;
import io.evenkeel.internal.config.SparkOnly;
import io.evenkeel.internal.config.SparkResultSettings;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the reference page of all settings, {@code docs/configuration.md}. Immutable. */
public final class ConfigurationPage {

    private static final String HEAD = """
            # Settings

            This page is written by `bin/evenkeel config --markdown`; don't edit it.

            What is set in code wins over flags, flags over `--conf`, `--conf` over the file of `--properties-file`, and that
            over `conf/evenkeel-defaults.conf`. Files are in the format of `java.util.Properties`, in UTF-8: `key=value`,
            `key: value` or `key value`, so a `spark-defaults.conf` will do. A key that begins with `evenkeel.` and is not on
            this page is an error; so are a key and its other name with different values in one place. `bin/evenkeel config`
            prints what holds and where it comes from, `bin/evenkeel config KEY` explains one setting.

            In brackets stand the default of a setting and the values it takes, unless these are true and false.
            """;

    private static final String SPARK_RESULTS = """

            ## Spark settings that change results

            `spark.sql.sources.partitionOverwriteMode` and `spark.sql.session.timeZone` are honoured. The settings below are
            accepted with the values shown, with which Spark returns the same rows. Another value fails only the operation
            that it would change, so other jobs run with a cluster's `spark-defaults.conf`. All of them are also read from
            system properties, where `spark-submit` puts them, except those that are checked when the session starts.

            """;

    private static final String SPARK_ONLY = """

            ## Settings of Spark's without an equal

            These are ignored with a notice that says what applies instead; a star stands for any suffix. Other names that
            begin with `spark.hadoop.` configure [remote stores](stores.md#remote-stores).

            """;

    /** What fits into a line of 118 characters behind the indent of a list's item. */
    private static final Pattern LINE = Pattern.compile("(.{1,116})(?: |$)");

    /** A key, with its value or a star, or a master, in a sentence. */
    private static final Pattern NAME =
            Pattern.compile("(?<![`\\w.])(evenkeel\\.[\\w.]*(?:\\w|\\.\\*)(?:=\\w+)?|local\\[\\S+?])(?!`)");

    private ConfigurationPage() {}

    /** The page, in Markdown, with a line feed at the end of each line. */
    public static String of(SettingCatalog catalog) {
        StringBuilder page = new StringBuilder(HEAD);
        catalog.groups().forEach((group, settings) -> {
            page.append("\n## ").append(group).append("\n\n");
            settings.forEach(setting -> page.append(item(text(setting))));
        });
        page.append(SPARK_RESULTS);
        SparkResultSettings.rules().forEach(rule -> page.append(item(text(rule))));
        page.append(SPARK_ONLY);
        SparkOnly.namesByAdvice().forEach((advice, names) -> {
            String sentence = Character.toUpperCase(advice.charAt(0)) + advice.substring(1);
            String codes = names.stream().map(ConfigurationPage::code).collect(Collectors.joining(" ", " (", ")."));
            page.append(item(marked(sentence) + codes));
        });
        return page.toString();
    }

    private static String text(Setting<?> setting) {
        String value = setting.defaultText().isEmpty() ? "no default" : code(setting.defaultText());
        String form = setting.form().equals("true or false")
                ? ""
                : "; " + setting.form().replace("; ", ", ");
        String idle = setting.idleInLocalMode() ? " No effect in `local[N]`." : "";
        String spark = setting.aliases().isEmpty()
                ? ""
                : setting.aliases().stream()
                        .map(ConfigurationPage::inSpark)
                        .collect(Collectors.joining(", ", " In Spark: ", "."));
        return "**" + code(setting.key()) + "** (" + value + form + "): " + marked(setting.description()) + idle
                + spark;
    }

    private static String text(SparkResultSettings.Rule rule) {
        String names = rule.names().stream().map(ConfigurationPage::code).collect(Collectors.joining(", "));
        String accepted = Stream.of(
                        rule.accepted().replace("\\\\", "\\").replace(".*", "…").split("\\|", -1))
                .map(value -> value.isEmpty() ? "empty" : code(value))
                .collect(Collectors.joining(" or "));
        return names + " (" + accepted + "). Otherwise an error " + rule.use().when() + ": " + rule.remedy() + ".";
    }

    private static String inSpark(Alias alias) {
        return code(alias.name()) + (alias.unit().isEmpty() ? "" : " (without a unit in " + alias.unit() + ")");
    }

    /** An item of a list, in as many lines as it needs. */
    private static String item(String text) {
        return LINE.matcher(text).results().map(line -> line.group(1)).collect(Collectors.joining("\n  ", "* ", "\n"));
    }

    private static String marked(String sentence) {
        return NAME.matcher(sentence).replaceAll("`$1`");
    }

    private static String code(String name) {
        return "`" + name + "`";
    }
}

package io.evenkeel.internal.event.log;

import io.evenkeel.internal.config.ResolvedConfiguration;
import io.evenkeel.internal.error.Credentials;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Redacts key-value pairs: a value is replaced if the pattern matches the key or the value itself, such as a command
 * line with a password. Hadoop settings, many of which hold secrets under other names, are never shown; nor is the
 * token of the web UI, whatever the pattern. Immutable.
 *
 * @param uiToken empty if none is set
 */
record Redaction(Pattern pattern, String uiToken) {

    private static final String REPLACEMENT = Credentials.REDACTED;

    /**
     * Patterns of a prefix and a secret: a Hadoop setting on a command line, the password in
     * {@code scheme://user:password@host} or in Oracle's {@code user/password@host}, and the parameters {@code pwd} and
     * {@code passwd} of a connection string.
     */
    private static final List<Pattern> EMBEDDED = Stream.of(
                    "(spark\\.hadoop\\.[^\\s=]+=)\\S+",
                    "(://[^\\s:/@]*:)(?!\\d+[/,;?])\\S+(?=@)",
                    "(jdbc:oracle:\\w+:[^\\s/@]+/)\\S+(?=@)",
                    "(?i)((?:pwd|passwd)=)(?:\\{[^}]*}|[^\\s;&]+)")
            .map(Pattern::compile)
            .toList();

    /** A key whose whole value is such a parameter. */
    private static final Pattern PASSWORD_KEY = Pattern.compile("(?i)(pwd|passwd)$");

    Map<String, String> of(Map<String, String> values) {
        Map<String, String> shown = new TreeMap<>();
        values.forEach((key, value) -> {
            boolean isHidden = key.startsWith(ResolvedConfiguration.STORES)
                    || PASSWORD_KEY.matcher(key).find()
                    || hides(key)
                    || hides(value)
                    || (!uiToken.isEmpty() && value.contains(uiToken));
            shown.put(key, isHidden ? REPLACEMENT : Credentials.redactSetting(key, withoutEmbeddedSecrets(value)));
        });
        return shown;
    }

    private static String withoutEmbeddedSecrets(String value) {
        String shown = value;
        for (Pattern secret : EMBEDDED) {
            shown = secret.matcher(shown).replaceAll("$1" + Matcher.quoteReplacement(REPLACEMENT));
        }
        return shown;
    }

    private boolean hides(String text) {
        return pattern.matcher(text).find();
    }
}

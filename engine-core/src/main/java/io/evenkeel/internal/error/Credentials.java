package io.evenkeel.internal.error;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Redacts credentials in text that is printed, logged or shown. Idempotent, and linear in the length of the text. Stateless. */
public final class Credentials {

    /** The replacement, as in Spark. */
    public static final String REDACTED = "*********(redacted)";

    /** The setting that holds the token of the web UI. */
    public static final String UI_TOKEN_KEY = "evenkeel.ui.token";

    private static final String KEEP_FIRST_GROUP = "$1" + Matcher.quoteReplacement(REDACTED);
    private static final String NOT_YET = "(?!" + Pattern.quote(REDACTED) + ")";

    /** {@code ://user:password@host}. People leave {@code @} and {@code /} in passwords unescaped, but {@code :80/a@b} is a path. */
    private static final Pattern PASSWORD = Pattern.compile(
            "(://[^\\s:/\\[\"?;]{0,256}:)(?![0-9]*[/?;,#])(?:[^\\s/\"]{1,1024}(?=@)|[^\\s@\"]{1,1024}(?=@))");

    /** {@code https://token@host}. In other schemes, such as {@code abfs}, a name alone is a container or a user. */
    private static final Pattern TOKEN_AS_USER = Pattern.compile("(?i)(https?://)[^\\s:/?#@\"]{1,1024}(?=@)");

    /** {@code jdbc:oracle:thin:user/password@host}. */
    private static final Pattern ORACLE =
            Pattern.compile("(?i)(jdbc:oracle:\\w{1,8}:[^\\s/@:]{1,256}/)(?:\"[^\"]{1,1024}\"|[^\\s@]{1,1024})(?=@)");

    /** A parameter of a URL or connection string. Its value may be in braces or quotes. */
    private static final Pattern PARAMETER = Pattern.compile("(?i)((?:[?&;:(,#]|; )(?:[\\w.-]{0,64}"
            + "(?:password|passwd|passphrase|pwd|secret|token|signature|credentials?"
            + "|(?:access|account|api|private|secret)[_.-]?key(?:[_.-]?id)?)[0-9]?|sig|pass|key|auth)=)" + NOT_YET
            + "(?:\\{[^}\\n]{0,1024}}|'[^'\\n]{0,1024}'|\"[^\"\\n]{0,1024}\"|[^\\s&;\"']+)");

    /** The rest of a URL. A connection string may have spaces after semicolons, and in quoted values. */
    private static final Pattern FROM_URL =
            Pattern.compile("(?:://|jdbc:)(?:\\{[^}\\n]{0,1024}}|='[^'\\n]{0,1024}'|=\"[^\"\\n]{0,1024}\"|; |\\S)++");

    private static final Pattern UI_TOKEN = Pattern.compile("(" + Pattern.quote(UI_TOKEN_KEY) + "=)\\S+");

    private Credentials() {}

    /** Returns the text without passwords, tokens and signatures in its URLs, and without the token of the web UI. */
    public static String redact(String text) {
        String result = text.contains(UI_TOKEN_KEY) ? UI_TOKEN.matcher(text).replaceAll(KEEP_FIRST_GROUP) : text;
        if (!result.contains("://") && !result.contains("jdbc:")) {
            return result;
        }
        result = PASSWORD.matcher(result).replaceAll(KEEP_FIRST_GROUP);
        result = TOKEN_AS_USER.matcher(result).replaceAll(KEEP_FIRST_GROUP);
        result = ORACLE.matcher(result).replaceAll(KEEP_FIRST_GROUP);
        return FROM_URL.matcher(result)
                .replaceAll(url ->
                        Matcher.quoteReplacement(PARAMETER.matcher(url.group()).replaceAll(KEEP_FIRST_GROUP)));
    }

    /** Returns the value of a setting as it may be shown. */
    public static String redactSetting(String key, String value) {
        return key.endsWith(UI_TOKEN_KEY) && !value.isEmpty() ? REDACTED : redact(value);
    }

    /** Returns the redacted stack trace of an exception, as the JVM prints it. */
    public static String stackTrace(Throwable thrown) {
        StringWriter text = new StringWriter();
        thrown.printStackTrace(new PrintWriter(text));
        return redact(text.toString());
    }
}

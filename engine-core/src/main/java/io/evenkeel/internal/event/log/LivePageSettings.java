package io.evenkeel.internal.event.log;

import io.evenkeel.internal.config.Setting;
import io.evenkeel.internal.error.Credentials;

/** The settings of the web UI. */
public final class LivePageSettings {

    public static final Setting<Boolean> ENABLED = Setting.flag(
                    "evenkeel.ui.enabled",
                    false,
                    "Whether the session serves a web UI on the loopback interface. Its address is printed to standard"
                            + " error.")
            .withAliases("spark.ui.enabled");

    public static final Setting<Integer> PORT = Setting.integer(
                    "evenkeel.ui.port", 0, 0, 65_535, "Port of the web UI. A free port is chosen if it is 0 or in use.")
            .withAliases("spark.ui.port");

    public static final Setting<String> TOKEN = Setting.text(
            Credentials.UI_TOKEN_KEY,
            "",
            "any string",
            "If set, the web UI and the history server require this token, as a bearer token or as the password of any"
                    + " user name.");

    private LivePageSettings() {}
}

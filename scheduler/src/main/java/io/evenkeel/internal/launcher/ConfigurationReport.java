package io.evenkeel.internal.launcher;

import io.evenkeel.internal.config.ResolvedConfiguration;
import io.evenkeel.internal.config.Setting;
import io.evenkeel.internal.config.SparkOnly;
import io.evenkeel.internal.config.SparkResultSettings;
import io.evenkeel.internal.error.Credentials;
import java.io.PrintStream;
import java.util.Optional;
import java.util.stream.Collectors;

/** Prints settings. Confined to the launcher's main thread. */
final class ConfigurationReport {

    private final LaunchEnvironment environment;
    private final RunRequest request;

    ConfigurationReport(LaunchEnvironment environment, RunRequest request) {
        this.environment = environment;
        this.request = request;
    }

    /**
     * Prints the reference page, or the setting that the operand names, or all.
     *
     * @throws LaunchException if there is no such setting
     */
    ExitCode print(boolean referencePage) {
        if (request.operands().size() > 1) {
            throw new LaunchException(
                    ExitCode.WRONG_USAGE, "one key at a time, not " + String.join(" ", request.operands()));
        }
        if (referencePage) {
            environment.out().print(ConfigurationPage.of(environment.catalog()));
            return ExitCode.DONE;
        }
        ResolvedConfiguration resolved = request.resolve(environment);
        resolved.notices().forEach(environment::tell);
        if (request.operands().isEmpty()) {
            printAll(resolved);
        } else {
            printOne(request.operands().get(0), resolved);
        }
        return ExitCode.DONE;
    }

    private void printAll(ResolvedConfiguration resolved) {
        environment.catalog().groups().forEach((group, settings) -> {
            environment.out().println("# " + group);
            settings.forEach(setting -> environment.out().println(line(setting, resolved)));
            environment.out().println();
        });
    }

    private void printOne(String name, ResolvedConfiguration resolved) {
        PrintStream out = environment.out();
        Setting<?> setting = environment.catalog().find(name).orElse(null);
        if (setting == null && SparkOnly.isOfStores(name)) {
            out.println(name + " is passed to the module evenkeel-io-hadoop, for remote file systems");
            return;
        }
        Optional<SparkResultSettings.Rule> rule = SparkResultSettings.find(name);
        if (setting == null && rule.isPresent()) {
            out.println(name + " has no equivalent: " + rule.get().remedy());
            return;
        }
        if (setting == null) {
            String advice = SparkOnly.advice(name)
                    .filter(known -> !environment.catalog().isNearlyKnown(name))
                    .orElseThrow(() -> new LaunchException(
                            ExitCode.WRONG_USAGE,
                            "unknown setting '" + name + "'; "
                                    + environment.catalog().hint(name)));
            out.println(name + " has no equivalent: " + advice);
            return;
        }
        out.println(line(setting, resolved));
        out.println();
        out.println(setting.description());
        if (setting.idleInLocalMode()) {
            out.println("Accepted, but without effect in local[N].");
        }
        out.println("Value: " + setting.form());
        out.println("Default: " + (setting.defaultText().isEmpty() ? "empty" : setting.defaultText()));
        if (!setting.aliases().isEmpty()) {
            out.println("Also known as: "
                    + setting.aliases().stream()
                            .map(alias -> alias.unit().isEmpty()
                                    ? alias.name()
                                    : alias.name() + " (default unit " + alias.unit() + ")")
                            .collect(Collectors.joining(", ")));
        }
    }

    private static String line(Setting<?> setting, ResolvedConfiguration resolved) {
        String value = resolved.configuration().values().getOrDefault(setting.key(), setting.defaultText());
        String origin = resolved.originOf(setting).orElse("default");
        return setting.key() + "=" + Credentials.redactSetting(setting.key(), value) + "  (" + origin + ")";
    }
}

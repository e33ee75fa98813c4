package io.chronik.cli.schema;

import io.chronik.admin.schema.RegistryClient;
import io.chronik.commands.output.Fields;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik schema config`.
@Command(
        name = "config",
        description = "Show or set the compatibility level and the mode of a subject, or of the whole registry.",
        footer = {
            "",
            "Examples:",
            "  chronik schema config",
            "  chronik schema config orders-value --compatibility full_transitive",
            "  chronik schema config --mode readonly",
            "  chronik schema config orders-value --reset",
        })
final class SchemaConfig extends RegistryCommand {
    private record Settings(
            Optional<String> subject,
            String compatibility,
            boolean compatibilityInherited,
            String mode,
            boolean modeInherited) {}

    @Parameters(
            paramLabel = "SUBJECT",
            arity = "0..1",
            description = "A subject, or a context such as :.staging: (default: the whole registry).")
    private @Nullable String subject;

    @Option(
            names = {"-c", "--compatibility"},
            paramLabel = "LEVEL",
            description =
                    "Set the compatibility level: backward, forward or full, each also with _transitive, or none.")
    private @Nullable String compatibility;

    @Option(
            names = {"-m", "--mode"},
            paramLabel = "MODE",
            description = "Set the mode: readwrite, readonly, readonly_override or import.")
    private @Nullable String mode;

    @Option(names = "--force", description = "Allow the mode import although there are schemas.")
    private boolean force;

    @Option(names = "--reset", description = "Remove the config and the mode, so that the defaults apply again.")
    private boolean reset;

    @Override
    protected void checkUsage() {
        // An unset shell variable must not change the whole registry.
        if (subject != null && subject.isEmpty()) throw usage("the subject is empty; omit it for the whole registry");
        if (reset && (compatibility != null || mode != null))
            throw usage("--reset cannot be combined with --compatibility or --mode");
        if (force && mode == null) throw usage("--force only applies to --mode");
        if (compatibility != null && !constant(compatibility).matches("NONE|(BACKWARD|FORWARD|FULL)(_TRANSITIVE)?"))
            throw usage("unknown compatibility level " + compatibility);
        if (mode != null && !constant(mode).matches("READWRITE|READONLY|READONLY_OVERRIDE|IMPORT"))
            throw usage("unknown mode " + mode);
    }

    @Override
    int run(RegistryClient client) {
        String scope = Objects.requireNonNullElse(subject, "");
        change(client, scope);
        Settings settings = new Settings(
                Optional.ofNullable(subject),
                client.compatibility(scope, true).orElse(""),
                client.compatibility(scope, false).isEmpty(),
                client.mode(scope, true).orElse(""),
                client.mode(scope, false).isEmpty());
        output.show(settings, out -> {
            Fields fields = new Fields(out, 15);
            fields.print("COMPATIBILITY", described(settings.compatibility, settings.compatibilityInherited));
            fields.print("MODE", described(settings.mode, settings.modeInherited));
        });
        return 0;
    }

    /// A read-only subject rejects a change of its config, so that mode is left first and entered last.
    private void change(RegistryClient client, String scope) {
        if (reset) {
            client.deleteMode(scope);
            client.deleteConfig(scope);
        }
        boolean locks = mode != null && constant(mode).startsWith("READONLY");
        if (mode != null && !locks) client.setMode(scope, constant(mode), force);
        if (compatibility != null) client.setCompatibility(scope, constant(compatibility));
        if (mode != null && locks) client.setMode(scope, constant(mode), force);
    }

    private static String constant(String written) {
        return written.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    private static String described(String value, boolean isInherited) {
        return isInherited ? value + " (inherited)" : value;
    }
}

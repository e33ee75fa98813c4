package io.chronik.host.config.loader;

import io.chronik.host.config.ListenerSettingName;
import io.chronik.host.config.loader.ConfigProviders.Resolution;
import io.chronik.host.config.validation.DataDirectoryValidator;
import io.chronik.metadata.config.ConfigKey;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.config.Placeholder;
import io.chronik.metadata.config.Treatment;
import io.chronik.metadata.config.ValueSuggestion;
import io.chronik.metadata.security.SecurityMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigResource;

/// Validates each setting by itself: whether the name is known, the value is valid, and the setting is honoured,
/// ignored or rejected. It keeps the valid settings in `accepted`, and collects problems and notices.
final class SettingValidator {
    private static final Map<String, String> OTHER_NAMES =
            Map.of("insecure.listener.allow", "chronik.insecure.listener.allow");
    private static final Set<String> OF_THE_CLUSTER =
            Set.of(SecurityMode.NAME, "chronik.tls.authorities", "chronik.tls.certificate", "chronik.tls.request");

    private final KafkaConfigCatalog catalog;
    private final ConfigProviders providers;
    private final Map<String, String> environment;
    private final boolean unknownIsAProblem;
    private final Set<String> rejected = new HashSet<>();
    private final TreeMap<String, RawSetting> accepted = new TreeMap<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> notices = new ArrayList<>();

    /// `environment` is used to suggest what `~` and `${HOME}` were meant to be.
    SettingValidator(
            KafkaConfigCatalog catalog,
            ConfigProviders providers,
            Map<String, String> environment,
            boolean unknownIsAProblem) {
        this.catalog = catalog;
        this.providers = providers;
        this.environment = environment;
        this.unknownIsAProblem = unknownIsAProblem;
    }

    /// The canonical name of a setting that has an alias.
    static String keptName(String name) {
        return OTHER_NAMES.getOrDefault(name, name);
    }

    /// Whether a name that is not in the catalog is still recognized.
    static boolean isRemembered(String name) {
        return ForeignSettings.reason(name).isPresent()
                || ListenerSettingName.of(name).isPresent()
                || ConfigProviders.isDeclaration(name);
    }

    /// Per-listener settings come last, when the listeners are known.
    void validateAll(Collection<RawSetting> settings) {
        for (RawSetting setting : settings)
            if (ListenerSettingName.of(setting.name()).isEmpty()) validate(setting);
        for (RawSetting setting : settings)
            if (ListenerSettingName.of(setting.name()).isPresent()) validate(setting);
    }

    private void validate(RawSetting written) {
        boolean hasPlaceholder =
                !Placeholder.in(written.name(), written.value()).isEmpty();
        if (ConfigProviders.isDeclaration(written.name())) accepted.put(written.name(), written);
        else if (hasPlaceholder && !isDirectoryWithShellVariable(written)) validatePlaceholders(written);
        else validateValue(written);
    }

    /// [DataDirectoryValidator] has better advice for these, and lets a node keep the directory that it already uses.
    private static boolean isDirectoryWithShellVariable(RawSetting setting) {
        return isDirectory(setting.name())
                && Placeholder.in(setting.name(), setting.value()).stream()
                        .allMatch(placeholder -> placeholder.provider().isEmpty());
    }

    private static boolean isDirectory(String name) {
        return name.equals("log.dirs") || name.equals("log.dir");
    }

    /// A value from a provider may be a secret, even in the wrong setting, so no message quotes it.
    private void validatePlaceholders(RawSetting written) {
        String name = written.name();
        String base =
                ListenerSettingName.of(name).map(ListenerSettingName::base).orElse(name);
        Optional<Treatment> treatment = catalog.treatment(ConfigResource.Type.BROKER, base);
        if (treatment.isEmpty()) {
            validateValue(written); // Unknown or ignored, whatever the value is.
            return;
        }
        if (treatment.get() instanceof Treatment.Ignored(String reason)) {
            ignore(name, reason);
            return;
        }
        switch (providers.resolve(name, written.value())) {
            case Resolution.Failed(String problem) -> reject(written, problem);
            case Resolution.Value(String text) -> validateProvided(written, base, text);
        }
    }

    private void validateProvided(RawSetting written, String base, String value) {
        Optional<String> unmet = catalog.unmetRequirement(ConfigResource.Type.BROKER, base, value);
        if (unmet.isPresent()) {
            reject(written, "Invalid value from a config provider for " + written.name() + ": " + unmet.get());
            return;
        }
        int before = problems.size();
        validateValue(new RawSetting(written.name(), value, written.origin()));
        problems.subList(before, problems.size()).replaceAll(providers::redact);
    }

    private void reject(RawSetting setting, String problem) {
        rejected.add(setting.name());
        problems.add(problem + " (" + setting.origin() + ")");
    }

    private void validateValue(RawSetting setting) {
        Optional<ConfigKey> key = catalog.find(ConfigResource.Type.BROKER, setting.name());
        if (key.isPresent()) validateKnown(setting, key.get());
        else validateUnknown(setting);
    }

    private void validateKnown(RawSetting setting, ConfigKey key) {
        boolean directory = isDirectory(key.name());
        // A blank value counts as unset, except for the data directory, where the default would be a surprise.
        if (setting.value().isBlank() && key.defaultValue() == null && !directory) return;
        Optional<String> wrong = directory
                ? DataDirectoryValidator.problem(setting.value(), environment)
                        .map(problem -> key.name() + " " + setting.value() + ": " + problem)
                : catalog.valueProblem(ConfigResource.Type.BROKER, key.name(), setting.value())
                        .or(() -> textProblem(key, setting.value()));
        if (wrong.isPresent()) {
            reject(setting, wrong.get());
            return;
        }
        boolean changesNothing = setting.value().strip().equals(key.defaultValue());
        if (OF_THE_CLUSTER.contains(key.name()) && !changesNothing) {
            rejectUnsupported(
                    setting, "it belongs to the cluster, not to a node's configuration; `chronik security` sets it");
            return;
        }
        if (key.name().equals("chronik.node.drain") && !changesNothing) {
            ignore(key.name(), "it takes effect only as a dynamic setting; run `chronik node drain`");
            return;
        }
        switch (catalog.treatment(ConfigResource.Type.BROKER, key.name()).orElseThrow()) {
            case Treatment.Honoured() -> {}
            case Treatment.Ignored(String reason) -> ignore(key.name(), reason);
            case Treatment.Rejected(String advice) -> {
                if (!changesNothing && !setting.value().isBlank()) rejectUnsupported(setting, advice);
            }
        }
        accepted.put(key.name(), setting);
    }

    /// A string setting accepts any text, so this looks for quotes, comments and control characters that were not
    /// meant to be part of it.
    private static Optional<String> textProblem(ConfigKey key, String value) {
        if (!key.honoured() || key.sensitive()) return Optional.empty();
        String invalid = "Invalid value " + value + " for " + key.name() + ": ";
        if (value.chars()
                .anyMatch(character -> Character.isISOControl(character) && !Character.isWhitespace(character)))
            return Optional.of(invalid + "it contains control characters; remove them");
        String bare = ValueSuggestion.bare(value);
        return bare.equals(value.strip())
                ? Optional.empty()
                : Optional.of(invalid + "quotes and a trailing comment would become part of the value; write "
                        + key.name() + "=" + bare);
    }

    private void validateUnknown(RawSetting setting) {
        Optional<ListenerSettingName> ofOneListener = ListenerSettingName.of(setting.name());
        if (ofOneListener.isPresent()) {
            validateListenerSetting(setting, ofOneListener.get());
            return;
        }
        Optional<String> foreign = ForeignSettings.reason(setting.name());
        if (foreign.isPresent() || ForeignSettings.isOfClients(setting.name())) {
            String variable = setting.origin().startsWith("KAFKA_") ? " (" + setting.origin() + ")" : "";
            ignore(setting.name(), foreign.orElse("it is a property of clients, not of brokers") + variable);
            return;
        }
        String line = "Unknown setting " + setting.name() + " (" + setting.origin() + ")" + meant(setting.name());
        if (unknownIsAProblem) problems.add(line + "; correct or remove it, or set config.unknown=warn");
        else notices.add(line + "; skipped");
    }

    private void validateListenerSetting(RawSetting setting, ListenerSettingName name) {
        ListenerSettingName.Verdict verdict = name.verdict(catalog, setting.value());
        if (verdict.problem().isPresent()) {
            problems.add(setting.name() + ": " + verdict.problem().get() + " (" + setting.origin() + ")");
            return;
        }
        Optional<String> outOfScope = rejected.contains("listeners")
                ? Optional.empty()
                : ListenerScope.of(accepted).whyUnused(setting, name, verdict.treatment());
        if (outOfScope.isPresent()) {
            ignore(setting.name(), outOfScope.get());
            return;
        }
        switch (verdict.treatment()) {
            case Treatment.Honoured() -> accepted.put(name.keptName(), setting);
            case Treatment.Ignored(String reason) -> ignore(setting.name(), reason);
            case Treatment.Rejected(String advice) -> rejectUnsupported(setting, advice);
        }
    }

    private String meant(String name) {
        for (ConfigResource.Type type : List.of(ConfigResource.Type.TOPIC, ConfigResource.Type.GROUP)) {
            Optional<List<String>> synonyms = catalog.find(type, name).map(ConfigKey::synonyms);
            if (synonyms.isEmpty()) continue;
            String owner = ": it belongs to " + type.name().toLowerCase(Locale.ROOT) + "s";
            return synonyms.get().isEmpty()
                    ? owner
                    : owner + "; did you mean " + synonyms.get().getFirst() + ", the node's default for it?";
        }
        List<String> names = catalog.keys(ConfigResource.Type.BROKER).stream()
                .map(ConfigKey::name)
                .toList();
        return NameSuggestion.closest(name.toLowerCase(Locale.ROOT), names)
                .map(closest -> ": did you mean " + closest + "?")
                .orElse("");
    }

    private void ignore(String name, String reason) {
        notices.add(name + " is ignored" + (reason.isEmpty() ? "" : ": " + withoutFullStop(reason)));
    }

    private void rejectUnsupported(RawSetting setting, String advice) {
        rejected.add(setting.name());
        problems.add(setting.name() + " (" + setting.origin() + "): " + advice);
    }

    private static String withoutFullStop(String sentence) {
        return sentence.endsWith(".") ? sentence.substring(0, sentence.length() - 1) : sentence;
    }

    Map<String, RawSetting> accepted() {
        return accepted;
    }

    /// The known settings that are missing from `accepted` because of a problem.
    Set<String> rejected() {
        return rejected;
    }

    List<String> problems() {
        return problems;
    }

    List<String> notices() {
        return notices;
    }
}

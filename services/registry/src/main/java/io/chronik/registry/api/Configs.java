package io.chronik.registry.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.registry.state.Change;
import io.chronik.registry.state.CompatibilityLevel;
import io.chronik.registry.state.Config;
import io.chronik.registry.state.RegistrySetting;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.state.SubjectName;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides the calls under `/config`, for a subject, a context or the whole registry.
final class Configs {
    /// A request and its response call the level `compatibility`; a read calls it `compatibilityLevel`.
    private static final String LEVEL_IN_UPDATES = "compatibility";

    private static final Set<String> ALWAYS_OFF = Set.of("validateFields", "validateRules");

    private enum Policy {
        STRICT,
        LENIENT
    }

    private Configs() {}

    static RegistryDecision get(Exchange exchange) {
        SubjectName scope = exchange.scope();
        if (exchange.flag("defaultToGlobal") || exchange.call().route() == RegistryRoute.GET_GLOBAL_CONFIG) {
            return RegistryDecision.reply(describe(exchange, exchange.config(scope)));
        }
        Config own = exchange.state().subject(scope).config();
        if (own.isEmpty() && !scope.equals(SubjectName.GLOBAL)) {
            throw ErrorCode.CONFIG_NOT_FOUND.because(Exchange.describe(scope) + " does not have subject-level"
                    + " compatibility configured. Set defaultToGlobal=true to get the config that applies.");
        }
        return RegistryDecision.reply(describe(exchange, own));
    }

    /// Changes the fields that the request has, and returns them. A null removes a setting.
    static RegistryDecision set(Exchange exchange) {
        SubjectName scope = exchange.scope();
        RegistryLimits.checkSubjectOrContext(scope);
        JsonBody body = JsonBody.parse(exchange.request().body(), ErrorCode.UNPROCESSABLE);
        Map<RegistrySetting, String> changes = new EnumMap<>(RegistrySetting.class);
        for (Map.Entry<String, JsonNode> field : body.json().properties()) {
            String name = field.getKey();
            Optional<RegistrySetting> key = key(name);
            if (key.isEmpty()) requireUnset(name, field.getValue());
            else if (field.getValue().isNull()) changes.putIfAbsent(key.get(), "");
            else changes.put(key.get(), value(key.get(), body, name));
        }
        checkAlias(exchange, scope, changes.getOrDefault(RegistrySetting.ALIAS, ""));
        exchange.requireWritable(scope);

        Config old = exchange.state().subject(scope).config();
        Config changed = old.with(changes);
        return RegistryDecision.write(
                changed.equals(old) ? List.of() : List.of(new Change.SetConfig(scope, changed)),
                toJson(new Config(changes), LEVEL_IN_UPDATES));
    }

    /// Returns the config that was removed.
    static RegistryDecision delete(Exchange exchange) {
        SubjectName scope = exchange.scope();
        Config old = exchange.state().subject(scope).config();
        if (old.isEmpty() && !scope.isContext()) {
            throw ErrorCode.SUBJECT_NOT_FOUND.because("Subject '" + scope + "' has no config of its own.");
        }
        exchange.requireWritable(scope);
        return RegistryDecision.write(
                old.isEmpty() ? List.of() : List.of(new Change.SetConfig(scope, Config.EMPTY)),
                describe(exchange, old));
    }

    /// Removes both the config and the mode.
    static List<Change> clear(RegistryState state, SubjectName scope) {
        List<Change> changes = new ArrayList<>();
        if (!state.subject(scope).config().isEmpty()) changes.add(new Change.SetConfig(scope, Config.EMPTY));
        if (state.subject(scope).mode() != null) changes.add(new Change.SetMode(scope, null));
        return changes;
    }

    private static Optional<RegistrySetting> key(String field) {
        if (field.equals(LEVEL_IN_UPDATES)) return Optional.of(RegistrySetting.COMPATIBILITY_LEVEL);
        return Stream.of(RegistrySetting.values())
                .filter(key -> key.field().equals(field))
                .findFirst();
    }

    /// Clients send settings that this registry lacks. What `false` means is only known for some of them.
    private static void requireUnset(String field, JsonNode value) {
        boolean isOff = value.isNull()
                || "".equals(value.textValue())
                || (ALWAYS_OFF.contains(field) && value.asText().equals("false"));
        if (isOff) return;
        throw ErrorCode.UNPROCESSABLE.because("The setting '" + field + "' is not supported. The settings are "
                + Stream.of(RegistrySetting.values())
                        .map(key -> key == RegistrySetting.COMPATIBILITY_LEVEL ? LEVEL_IN_UPDATES : key.field())
                        .collect(Collectors.joining(", "))
                + ".");
    }

    private static String value(RegistrySetting key, JsonBody body, String field) {
        String value = switch (key) {
            case COMPATIBILITY_LEVEL ->
                body.constant(field, CompatibilityLevel.class, ErrorCode.INVALID_LEVEL)
                        .name();
            case COMPATIBILITY_POLICY ->
                body.constant(field, Policy.class, ErrorCode.INVALID_LEVEL).name();
            case NORMALIZE, VALIDATE_NEW_SCHEMAS -> Boolean.toString(body.bool(field));
            case COMPATIBILITY_GROUP, ALIAS -> body.string(field);
            case DEFAULT_METADATA, OVERRIDE_METADATA -> body.metadata(field).orElse("");
            case DEFAULT_RULE_SET, OVERRIDE_RULE_SET -> body.ruleSet(field).orElse("");
        };
        int maxBytes = key == RegistrySetting.COMPATIBILITY_GROUP
                ? RegistryLimits.MAX_NAME_BYTES
                : RegistryLimits.MAX_CONTRACT_BYTES;
        RegistryLimits.checkSize(value, maxBytes, "The setting '" + field + "'", ErrorCode.UNPROCESSABLE);
        return value;
    }

    /// Validation follows an alias as the node, and its errors describe the schema.
    private static void checkAlias(Exchange exchange, SubjectName scope, String alias) {
        if (alias.isEmpty()) return;
        if (scope.isContext()) {
            throw ErrorCode.UNPROCESSABLE.because("Only a subject can have an alias. Set it at /config/{subject}.");
        }
        SubjectName target = SubjectName.parse(alias, scope.context());
        RegistryLimits.checkSubject(target);
        exchange.authorize(Access.READ, target);
    }

    /// Clients expect a level in every config that they read, so an inherited one is filled in.
    private static ObjectNode describe(Exchange exchange, Config config) {
        String level = exchange.config(exchange.scope()).level().name();
        return toJson(
                config.with(Map.of(RegistrySetting.COMPATIBILITY_LEVEL, level)),
                RegistrySetting.COMPATIBILITY_LEVEL.field());
    }

    private static ObjectNode toJson(Config config, String levelField) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        config.values().forEach((key, value) -> {
            switch (key) {
                case COMPATIBILITY_LEVEL -> json.put(levelField, value);
                case COMPATIBILITY_POLICY, COMPATIBILITY_GROUP, ALIAS -> json.put(key.field(), value);
                case NORMALIZE, VALIDATE_NEW_SCHEMAS -> json.put(key.field(), Boolean.parseBoolean(value));
                case DEFAULT_METADATA, OVERRIDE_METADATA, DEFAULT_RULE_SET, OVERRIDE_RULE_SET ->
                    SchemaJson.putStored(json, key.field(), value);
            }
        });
        return json;
    }
}

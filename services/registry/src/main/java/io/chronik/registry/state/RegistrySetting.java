package io.chronik.registry.state;

/// The settings of a subject, a context or the whole registry. The names are stored.
public enum RegistrySetting {
    COMPATIBILITY_LEVEL("compatibilityLevel"),
    /// `STRICT` or `LENIENT`.
    COMPATIBILITY_POLICY("compatibilityPolicy"),
    /// A metadata property. Only versions that agree on its value are compared.
    COMPATIBILITY_GROUP("compatibilityGroup"),
    NORMALIZE("normalize"),
    /// Another subject that this name stands for.
    ALIAS("alias"),
    DEFAULT_METADATA("defaultMetadata"),
    OVERRIDE_METADATA("overrideMetadata"),
    DEFAULT_RULE_SET("defaultRuleSet"),
    OVERRIDE_RULE_SET("overrideRuleSet"),
    /// `false` lets a new schema have the flaws that an imported one may have.
    VALIDATE_NEW_SCHEMAS("validateNewSchemas");

    private final String field;

    RegistrySetting(String field) {
        this.field = field;
    }

    /// The name in the REST API.
    public String field() {
        return field;
    }
}

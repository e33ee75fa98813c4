package io.chronik.host.config;

import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.config.Treatment;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;

/// The parts of a setting name for one listener, or for one SASL mechanism on it:
/// `listener.name.NAME.[MECHANISM.]BASE`.
public record ListenerSettingName(String listener, String mechanism, String base) {
    private static final Pattern NAME = Pattern.compile(
            "listener\\.name\\.([^.]+)\\.(?:(plain|scram-sha-256|scram-sha-512|oauthbearer|gssapi)\\.)?(.+)",
            Pattern.CASE_INSENSITIVE);
    private static final Set<String> OF_LISTENERS = Set.of(
            "sasl.enabled.mechanisms",
            "sasl.server.max.receive.size",
            "connections.max.reauth.ms",
            "max.connections",
            "max.connection.creation.rate",
            "connection.failed.authentication.delay.ms");
    /// Kafka's own callback handlers, which do what Chronik does anyway. The second is the first's name in Kafka 3.
    private static final Set<String> KAFKAS_HANDLERS = Set.of(
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler",
            "org.apache.kafka.common.security.oauthbearer.secured.OAuthBearerValidatorCallbackHandler",
            "org.apache.kafka.common.security.plain.internals.PlainServerCallbackHandler",
            "org.apache.kafka.common.security.scram.internals.ScramServerCallbackHandler");

    /// How the setting is treated. An honoured one is stored under [#keptName].
    public record Verdict(Treatment treatment, Optional<String> problem) {
        static Verdict ignored(String reason) {
            return new Verdict(new Treatment.Ignored(reason), Optional.empty());
        }

        static Verdict rejected(String advice) {
            return new Verdict(new Treatment.Rejected(advice), Optional.empty());
        }

        static Verdict honoured(Optional<String> problem) {
            return new Verdict(new Treatment.Honoured(), problem);
        }
    }

    public static Optional<ListenerSettingName> of(String name) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) return Optional.empty();
        String mechanism = parts.group(2) == null ? "" : parts.group(2).toLowerCase(Locale.ROOT);
        return Optional.of(new ListenerSettingName(parts.group(1).toLowerCase(Locale.ROOT), mechanism, parts.group(3)));
    }

    /// The normalized name that [NodeSettings#ofListener] looks for.
    public String keptName() {
        return "listener.name." + listener + "." + (mechanism.isEmpty() ? "" : mechanism + ".") + base;
    }

    public Verdict verdict(KafkaConfigCatalog catalog, String value) {
        if (base.equals("principal.builder.class"))
            return value.strip().equals(DefaultKafkaPrincipalBuilder.class.getName())
                    ? Verdict.ignored("it names the default")
                    : Verdict.rejected("Chronik loads no plug-ins; remove it");
        if (base.equals("sasl.jaas.config"))
            return mechanism.isEmpty()
                    ? Verdict.rejected("name the mechanism too, as in listener.name." + listener + ".plain." + base)
                    : Verdict.honoured(Optional.empty());
        if (base.equals("sasl.server.callback.handler.class"))
            return KAFKAS_HANDLERS.contains(value.strip())
                    ? Verdict.honoured(Optional.empty())
                    : Verdict.rejected("Chronik loads no plug-ins; remove it");
        if (OF_LISTENERS.contains(base)
                || base.startsWith("ssl.")
                || base.startsWith("chronik.ssl.")
                || base.startsWith("sasl.oauthbearer."))
            return catalog.treatment(ConfigResource.Type.BROKER, base)
                    .map(treatment ->
                            new Verdict(treatment, catalog.valueProblem(ConfigResource.Type.BROKER, base, value)))
                    .orElseGet(() -> Verdict.rejected("there is no such setting; correct or remove it"));
        if (base.startsWith("sasl.")) return Verdict.ignored("it has no effect on how clients authenticate");
        return Verdict.ignored("it cannot be set for a single listener");
    }
}

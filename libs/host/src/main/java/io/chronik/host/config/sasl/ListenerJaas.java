package io.chronik.host.config.sasl;

import io.chronik.host.config.NodeSettings;
import io.chronik.host.config.sasl.JaasEntry.Malformed;
import io.chronik.metadata.config.ListValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;

/// What the JAAS configuration says for one listener. As in Kafka, each mechanism takes the first of:
/// `listener.name.NAME.MECHANISM.sasl.jaas.config`, the JAAS file's section `NAME.KafkaServer`, its `KafkaServer`.
/// Every module and option is used, reported in `notices`, or rejected in `problems`. Neither quotes a value.
final class ListenerJaas {
    private static final String PLAIN_MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule";
    private static final String SCRAM_MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule";
    private static final String BEARER_MODULE = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule";
    private static final String KERBEROS_MODULE = "Krb5LoginModule";
    private static final String ALLOWED = "org.apache.kafka.allowed.login.modules";
    private static final String DISALLOWED = "org.apache.kafka.disallowed.login.modules";
    private static final String USER = "user_";
    /// What a Kafka broker uses to authenticate itself to other brokers.
    private static final Set<String> OWN_CREDENTIALS =
            Set.of("username", "password", "tokenauth", "clientId", "clientSecret", "scope");
    private static final Set<String> TLS_OPTIONS = Set.of(
            "ssl.truststore.location",
            "ssl.truststore.password",
            "ssl.truststore.type",
            "ssl.truststore.certificates",
            "ssl.keystore.location",
            "ssl.keystore.password",
            "ssl.keystore.type",
            "ssl.keystore.key",
            "ssl.keystore.certificate.chain",
            "ssl.key.password",
            "ssl.enabled.protocols",
            "ssl.cipher.suites");

    private final NodeSettings settings;
    private final String listener;
    private final Properties system;
    private final List<String> problems;
    private final List<String> notices;
    private final Map<String, String> plainUsers = new HashMap<>();
    private final Map<String, String> jwksTls = new TreeMap<>();

    /// `settings` are the listener's.
    ListenerJaas(
            NodeSettings settings, String listener, Properties system, List<String> problems, List<String> notices) {
        this.settings = settings;
        this.listener = listener;
        this.system = system;
        this.problems = problems;
        this.notices = notices;
    }

    /// `mechanisms` are those enabled on the listener.
    void read(List<String> mechanisms, JaasFile file) {
        List<String> fromFile = new ArrayList<>();
        for (String mechanism : mechanisms) {
            String name = mechanism.toLowerCase(Locale.ROOT) + ".sasl.jaas.config";
            String text = settings.set().getOrDefault(name, "");
            if (text.isBlank()) fromFile.add(mechanism);
            else readSetting(mechanism, text, "listener.name." + listener.toLowerCase(Locale.ROOT) + "." + name);
        }
        file.sectionOf(listener).ifPresent(section -> {
            String origin = "section " + section + " of " + file.path();
            for (JaasEntry module : file.sections().getOrDefault(section, List.of()))
                readFromFile(module, mechanisms, fromFile, origin);
        });
    }

    /// Passwords by user name.
    Map<String, String> plainUsers() {
        return plainUsers;
    }

    /// The `ssl.*` options for the connection to the JWKS endpoint.
    Map<String, String> jwksTls() {
        return jwksTls;
    }

    private void readSetting(String mechanism, String text, String origin) {
        JaasEntry module;
        try {
            module = JaasEntry.parse(text);
        } catch (Malformed malformed) {
            // SCRAM takes nothing from it.
            if (moduleOf(mechanism).equals(SCRAM_MODULE))
                notices.add(origin + " is ignored: " + malformed.getMessage());
            else problems.add(origin + ": " + malformed.getMessage());
            return;
        }
        if (!module.module().equals(moduleOf(mechanism)))
            foreignModule(mechanism.equals(SaslConfigParser.PLAIN), origin);
        take(new JaasEntry(moduleOf(mechanism), module.options()), origin);
    }

    private void readFromFile(JaasEntry module, List<String> enabled, List<String> fromFile, String origin) {
        String name = module.module();
        String ignored = origin + ": " + name + " is ignored on listener " + listener + ": ";
        if (fromFile.stream().map(ListenerJaas::moduleOf).anyMatch(name::equals)) take(module, origin);
        else if (enabled.stream().map(ListenerJaas::moduleOf).anyMatch(name::equals))
            notices.add(ignored + "the listener's sasl.jaas.config takes precedence");
        else if (Set.of(PLAIN_MODULE, SCRAM_MODULE, BEARER_MODULE).contains(name))
            notices.add(ignored + "its mechanism is not in sasl.enabled.mechanisms");
        else if (name.endsWith(KERBEROS_MODULE)) notices.add(ignored + "Chronik has no Kerberos");
        else foreignModule(fromFile.contains(SaslConfigParser.PLAIN), origin + ": " + name);
    }

    /// For PLAIN, such a module would have decided who may authenticate.
    private void foreignModule(boolean forPlain, String origin) {
        if (forPlain)
            problems.add(origin + ": Chronik loads no login modules; the users are those of " + PLAIN_MODULE + " as "
                    + USER + "NAME=\"PASSWORD\"");
        else notices.add(origin + ": the login module is ignored: Chronik loads none");
    }

    private void take(JaasEntry module, String origin) {
        checkAllowed(module.module(), origin);
        Map<String, List<String>> ignored = new LinkedHashMap<>();
        module.options().forEach((name, value) -> {
            boolean bearer = module.module().equals(BEARER_MODULE);
            if (module.module().equals(PLAIN_MODULE) && name.startsWith(USER))
                plainUsers.putIfAbsent(name.substring(USER.length()), value);
            else if (bearer && TLS_OPTIONS.contains(name)) jwksTls.putIfAbsent(name, value);
            else if (bearer && name.equals("ssl.engine.factory.class"))
                problems.add(origin + ": option " + name + ": Chronik loads no plug-ins; remove it");
            else if (bearer && name.equals("unsecuredValidatorRequiredScope") && !namesValidator())
                problems.add(origin + ": option " + name + ": Chronik does not check scopes; remove it, and restrict"
                        + " access with sasl.oauthbearer.expected.audience and ACLs");
            else
                ignored.computeIfAbsent(whyIgnored(name), _ -> new ArrayList<>())
                        .add(name);
        });
        ignored.forEach((reason, names) -> notices.add(origin + ": " + String.join(", ", names)
                + (names.size() == 1 ? " is" : " are") + " ignored: " + reason));
    }

    /// Then Kafka does not use its validator for unsecured tokens either.
    private boolean namesValidator() {
        return settings.set().containsKey("oauthbearer.sasl.server.callback.handler.class");
    }

    private static String whyIgnored(String option) {
        if (OWN_CREDENTIALS.contains(option) || option.startsWith("unsecuredLogin") || option.startsWith("extension_"))
            return "nodes do not authenticate to each other with SASL";
        if (option.startsWith(USER))
            return "only PLAIN has users in JAAS; create SCRAM users with `chronik security user set`";
        if (option.startsWith("unsecured")) return "only signed tokens are accepted";
        if (option.equals("ssl.endpoint.identification.algorithm"))
            return "the host name of the JWKS endpoint is always verified";
        return "Chronik has no such option for this login module";
    }

    /// The allow list wins where both are set.
    private void checkAllowed(String module, String origin) {
        String allowed = system.getProperty(ALLOWED);
        if (allowed != null && !ListValue.elements(allowed).contains(module))
            problems.add(origin + ": " + module + " is not in the system property " + ALLOWED + "; add it there");
        else if (allowed == null
                && ListValue.elements(system.getProperty(DISALLOWED, "")).contains(module))
            problems.add(origin + ": " + module + " is in the system property " + DISALLOWED + "; remove it there");
    }

    private static String moduleOf(String mechanism) {
        return switch (mechanism) {
            case SaslConfigParser.PLAIN -> PLAIN_MODULE;
            case SaslConfigParser.BEARER -> BEARER_MODULE;
            default -> SCRAM_MODULE;
        };
    }
}

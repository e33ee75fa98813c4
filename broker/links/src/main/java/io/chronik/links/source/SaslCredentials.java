package io.chronik.links.source;

import io.chronik.host.config.sasl.JaasEntry;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// How a link authenticates with SASL. The Kafka client never sees the link's `sasl.jaas.config`, because it loads
/// the class that the text names, and quotes the text in parse errors. It gets an entry that is written here, with a
/// login module of Kafka and known options. Pure.
record SaslCredentials(String mechanism, SortedMap<String, String> options, String user, String secret) {
    private static final String JAAS = "sasl.jaas.config";
    private static final String MECHANISM = "sasl.mechanism";
    private static final String USERNAME = "sasl.username";
    private static final String PASSWORD = "sasl.password";
    private static final String HANDLER = "sasl.login.callback.handler.class";
    private static final String TOKEN_URL = "sasl.oauthbearer.token.endpoint.url";
    private static final String CLIENT_ID = "sasl.oauthbearer.client.credentials.client.id";
    private static final String CLIENT_SECRET = "sasl.oauthbearer.client.credentials.client.secret";
    private static final String OAUTH = "OAUTHBEARER";
    private static final String PACKAGE = "org.apache.kafka.common.security.";
    private static final String OAUTH_HANDLER = PACKAGE + "oauthbearer.OAuthBearerLoginCallbackHandler";
    private static final List<String> MECHANISMS = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", OAUTH);
    private static final Pattern OAUTH_OPTION = Pattern.compile("clientId|clientSecret|scope|extension_[A-Za-z]+");
    private static final Pattern HTTP_URL = Pattern.compile("https?://[^\\s@/]+(/\\S*)?");

    static SaslCredentials of(Map<String, String> properties) {
        String mechanism = properties.getOrDefault(MECHANISM, "").strip().toUpperCase(Locale.ROOT);
        if (!MECHANISMS.contains(mechanism))
            throw new InvalidSourceConfig(MECHANISM + " must be one of " + String.join(", ", MECHANISMS));
        SortedMap<String, String> options = jaasOptions(properties, mechanism);
        return mechanism.equals(OAUTH) ? oauth(properties, options) : password(properties, mechanism, options);
    }

    private static SortedMap<String, String> jaasOptions(Map<String, String> properties, String mechanism) {
        String text = properties.get(JAAS);
        if (text == null) return new TreeMap<>();
        try {
            JaasEntry entry = JaasEntry.parse(text);
            if (!entry.module().equals(loginModule(mechanism)))
                throw new InvalidSourceConfig(
                        JAAS + " must name the login module " + loginModule(mechanism) + " for " + mechanism);
            return new TreeMap<>(entry.options());
        } catch (JaasEntry.Malformed malformed) {
            throw new InvalidSourceConfig(JAAS + " is not valid: " + malformed.getMessage());
        }
    }

    private static SaslCredentials password(
            Map<String, String> properties, String mechanism, SortedMap<String, String> options) {
        for (String name : properties.keySet()) {
            if (name.startsWith("sasl.oauthbearer.") || name.startsWith("sasl.login."))
                throw new InvalidSourceConfig(name + " applies only to " + OAUTH + "; remove it");
        }
        List<String> known = mechanism.equals("PLAIN")
                ? List.of("username", "password")
                : List.of("username", "password", "tokenauth");
        if (!known.containsAll(options.keySet()))
            throw new InvalidSourceConfig(
                    JAAS + " has an unknown option; " + mechanism + " takes " + String.join(", ", known));
        String user = once(properties, USERNAME, options, "username");
        String password = once(properties, PASSWORD, options, "password");
        options.put("username", user);
        options.put("password", password);
        return new SaslCredentials(mechanism, options, user, password);
    }

    private static SaslCredentials oauth(Map<String, String> properties, SortedMap<String, String> options) {
        if (properties.containsKey(USERNAME) || properties.containsKey(PASSWORD))
            throw new InvalidSourceConfig(
                    OAUTH + " takes " + CLIENT_ID + " and " + CLIENT_SECRET + ", not a user name and password");
        if (!properties.getOrDefault(HANDLER, OAUTH_HANDLER).strip().equals(OAUTH_HANDLER))
            throw new InvalidSourceConfig(HANDLER + " must be " + OAUTH_HANDLER + "; a link loads no other class");
        // A file: URL would send the content of one of the node's files to the source.
        if (!HTTP_URL.matcher(properties.getOrDefault(TOKEN_URL, "").strip()).matches())
            throw new InvalidSourceConfig(
                    OAUTH + " needs " + TOKEN_URL + ", an http or https URL without a user name or password");
        if (!options.keySet().stream().allMatch(OAUTH_OPTION.asMatchPredicate()))
            throw new InvalidSourceConfig(
                    JAAS + " has an unknown option; " + OAUTH + " takes clientId, clientSecret, scope and extension_*");
        String clientId = once(properties, CLIENT_ID, options, "clientId");
        String clientSecret = once(properties, CLIENT_SECRET, options, "clientSecret");
        // Kafka shares a login between clients with the same entry, so the entry must differ when the secret does.
        options.put("clientId", clientId);
        options.put("clientSecret", clientSecret);
        return new SaslCredentials(OAUTH, options, clientId, clientSecret);
    }

    /// The value of a required credential, which is either a property or an option of the JAAS entry.
    private static String once(
            Map<String, String> properties, String property, Map<String, String> options, String option) {
        if (properties.containsKey(property) && options.containsKey(option))
            throw new InvalidSourceConfig(property + " and " + option + " in " + JAAS + " are both set; remove one");
        String value = properties.getOrDefault(property, options.getOrDefault(option, ""));
        if (value.isEmpty())
            throw new InvalidSourceConfig(
                    "the source's credentials are incomplete; set " + property + ", or " + option + " in " + JAAS);
        return value;
    }

    private static String loginModule(String mechanism) {
        return PACKAGE
                + switch (mechanism) {
                    case "PLAIN" -> "plain.PlainLoginModule";
                    case OAUTH -> "oauthbearer.OAuthBearerLoginModule";
                    default -> "scram.ScramLoginModule";
                };
    }

    /// Whether the broker gets a password or a token that it could use itself. With SCRAM it gets only a proof.
    boolean sendsSecret() {
        return !mechanism.startsWith("SCRAM");
    }

    void putInto(Map<String, Object> client) {
        StringBuilder entry = new StringBuilder(loginModule(mechanism)).append(" required");
        options.forEach(
                (name, value) -> entry.append(' ').append(name).append('=').append(quoted(value)));
        client.put(JAAS, entry.append(';').toString());
        client.put(MECHANISM, mechanism);
        client.remove(USERNAME);
        client.remove(PASSWORD);
        if (mechanism.equals(OAUTH)) client.put(HANDLER, OAUTH_HANDLER);
    }

    private static String quoted(String value) {
        return '"'
                + value.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                + '"';
    }

    @Override
    public String toString() {
        return mechanism + " as " + user.replaceAll("\\p{Cntrl}", "?");
    }
}

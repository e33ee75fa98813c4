package io.chronik.commands.client;

import io.chronik.protocol.Failure;
import io.chronik.protocol.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The result of `chronik login` for one cluster.
///
/// @param url the HTTP address at which the user logged in
/// @param expiresMs by the cluster's clock
/// @param endpoints the first one's listener is the default
/// @param namedBootstrap the addresses that the user named, or empty
/// @param caFile the CA certificates that the user named
/// @param clusterCaFile those of `chronik security init`
public record StoredLogin(
        String clusterId,
        String url,
        String id,
        String token,
        String user,
        long expiresMs,
        List<LoginEndpoint> endpoints,
        String namedBootstrap,
        Optional<Path> caFile,
        Optional<Path> clusterCaFile,
        Optional<Long> postgresPort) {

    static StoredLogin parse(JsonObject json) {
        return new StoredLogin(
                json.text("clusterId"),
                json.text("url"),
                json.text("id"),
                json.text("token"),
                json.text("user"),
                json.number("expiresMs", 0, Long.MAX_VALUE).orElse(0L),
                json.objects("endpoints").stream().map(LoginEndpoint::parse).toList(),
                json.find("namedBootstrap").orElse(""),
                json.find("caFile").map(Path::of),
                json.find("clusterCaFile").map(Path::of),
                json.number("postgresPort", 1, 0xffff));
    }

    public void requireUnexpired() {
        if (expiresMs <= System.currentTimeMillis()) throw new Failure(ended("expired at " + expiry()));
    }

    public Instant expiry() {
        return Instant.ofEpochSecond(expiresMs / 1_000);
    }

    String ended(String how) {
        return "the login of " + user + " " + how + "; run `chronik login " + url + "`";
    }

    /// The addresses of the default listener; empty if no listener takes logins.
    public String bootstrap() {
        return endpoints.stream()
                .filter(each -> each.listener().equals(endpoints.getFirst().listener()))
                .map(LoginEndpoint::address)
                .distinct()
                .collect(Collectors.joining(","));
    }

    /// Empty without TLS, and for the system's CAs.
    public Optional<Path> caFileOf(LoginEndpoint endpoint) {
        return (endpoint.clusterCa() ? clusterCaFile : caFile).filter(_ -> endpoint.isEncrypted());
    }

    /// Fails unless the secret is safe on the way to all nodes of the endpoint's listener.
    public void requirePrivate(LoginEndpoint endpoint) {
        if (!endpoints.stream()
                .filter(each -> each.listener().equals(endpoint.listener()))
                .allMatch(LoginEndpoint::isPrivate))
            throw new Failure("the login is not sent to " + endpoint.address() + ": " + endpoint.mechanism()
                    + " without TLS would reveal it to the network; enable TLS or SCRAM on that listener");
    }

    /// The security properties of Kafka's Java client. OAUTHBEARER also needs a callback handler.
    public Map<String, String> javaProperties(LoginEndpoint endpoint) {
        requirePrivate(endpoint);
        String credentials = " required username=\"" + id + "\" password=\"" + token + "\";";
        String module = switch (endpoint.mechanism()) {
            case "OAUTHBEARER" -> "oauthbearer.OAuthBearerLoginModule";
            case "PLAIN" -> "plain.PlainLoginModule";
            default -> "scram.ScramLoginModule";
        };
        Map<String, String> properties = new LinkedHashMap<>();
        properties.put("security.protocol", endpoint.protocol());
        properties.put("sasl.mechanism", endpoint.mechanism());
        properties.put("sasl.jaas.config", "org.apache.kafka.common.security." + module + credentials);
        caFileOf(endpoint).ifPresent(file -> {
            properties.put("ssl.truststore.type", "PEM");
            properties.put("ssl.truststore.location", file.toString());
        });
        return properties;
    }

    /// Omits the secret.
    @Override
    public String toString() {
        return user + " at " + url;
    }
}

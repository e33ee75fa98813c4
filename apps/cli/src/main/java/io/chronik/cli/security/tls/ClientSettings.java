package io.chronik.cli.security.tls;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/// Ready-made connection properties for each kind of client. Pure.
///
/// @param java for Kafka's Java clients and tools, and for `chronik --command-config`
/// @param librdkafka for kcat's `-F` and other clients built on librdkafka
/// @param python the same as a dictionary for confluent-kafka
record ClientSettings(String java, String librdkafka, String python) {
    /// Settings for mutual TLS. `identity` holds both the key and the certificate.
    static ClientSettings byCertificate(String bootstrap, Path authority, Path identity) {
        Map<String, String> java = new LinkedHashMap<>(Map.of("bootstrap.servers", bootstrap));
        java.putAll(javaByCertificate(authority, identity));
        Map<String, String> others = others(bootstrap, "ssl", authority);
        others.put("ssl.certificate.location", identity.toString());
        others.put("ssl.key.location", identity.toString());
        return of(java, others);
    }

    /// The Java properties for mutual TLS, without an address.
    static Map<String, String> javaByCertificate(Path authority, Path identity) {
        Map<String, String> java = java("", "SSL", authority);
        java.remove("bootstrap.servers");
        java.put("ssl.keystore.type", "PEM");
        java.put("ssl.keystore.location", identity.toString());
        return java;
    }

    /// Settings for SCRAM over TLS.
    static ClientSettings byPassword(String bootstrap, Path authority, String user, String password) {
        Map<String, String> java = java(bootstrap, "SASL_SSL", authority);
        java.put("sasl.mechanism", "SCRAM-SHA-512");
        java.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user + "\" password=\""
                        + password + "\";");
        Map<String, String> others = others(bootstrap, "sasl_ssl", authority);
        others.put("sasl.mechanism", "SCRAM-SHA-512");
        others.put("sasl.username", user);
        others.put("sasl.password", password);
        return of(java, others);
    }

    private static Map<String, String> java(String bootstrap, String protocol, Path authority) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("bootstrap.servers", bootstrap);
        settings.put("security.protocol", protocol);
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore.location", authority.toString());
        return settings;
    }

    private static Map<String, String> others(String bootstrap, String protocol, Path authority) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("bootstrap.servers", bootstrap);
        settings.put("security.protocol", protocol);
        settings.put("ssl.ca.location", authority.toString());
        return settings;
    }

    private static ClientSettings of(Map<String, String> java, Map<String, String> others) {
        return new ClientSettings(
                lines(java, (name, value) -> name + "=" + value.replace("\\", "\\\\")),
                lines(others, (name, value) -> name + "=" + value),
                "config = {\n" + lines(others, (name, value) -> "    " + quoted(name) + ": " + quoted(value) + ",")
                        + "}\n");
    }

    private interface Line {
        String of(String name, String value);
    }

    private static String lines(Map<String, String> settings, Line line) {
        return settings.entrySet().stream()
                .map(setting -> line.of(setting.getKey(), setting.getValue()) + "\n")
                .collect(Collectors.joining());
    }

    private static String quoted(String text) {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }
}

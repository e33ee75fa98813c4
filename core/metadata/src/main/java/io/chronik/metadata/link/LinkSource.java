package io.chronik.metadata.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.metadata.security.SecretBytes;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// How a link reaches the cluster that it copies from.
///
/// @param clusterId the id that the cluster reported when the link was created
/// @param properties client properties. Every value is treated as a secret, so that no list of secret names can be
///     incomplete.
public record LinkSource(String bootstrapServers, String clusterId, SortedMap<String, SecretBytes> properties) {
    public LinkSource {
        properties = Collections.unmodifiableSortedMap(new TreeMap<>(properties));
    }

    public static LinkSource of(String bootstrapServers, String clusterId, Map<String, String> properties) {
        SortedMap<String, SecretBytes> hidden = new TreeMap<>();
        properties.forEach((name, value) -> hidden.put(name, SecretBytes.of(value.getBytes(UTF_8))));
        return new LinkSource(bootstrapServers, clusterId, hidden);
    }

    /// The properties in plain text, for configuring a client. Never log or return them.
    public Map<String, String> revealProperties() {
        Map<String, String> plain = new TreeMap<>();
        properties.forEach((name, value) -> plain.put(name, new String(value.bytes(), UTF_8)));
        return plain;
    }
}

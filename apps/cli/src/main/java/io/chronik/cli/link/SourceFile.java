package io.chronik.cli.link;

import io.chronik.commands.client.ClientProperties;
import io.chronik.links.source.InvalidSourceConfig;
import io.chronik.links.source.SourceConfig;
import io.chronik.protocol.Failure;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;

/// The file of `--source-config`: the properties of any Kafka client of the source.
///
/// @param properties with the contents of key stores and trust stores in place of their paths
/// @param ignored the names that only concern the application that the file was written for
record SourceFile(Optional<String> bootstrapServers, Map<String, String> properties, List<String> ignored) {
    private static final List<String> SECURITY_PREFIXES = List.of("ssl.", "sasl.", "security.");
    private static final List<String> REGISTRY_PREFIXES = List.of("schema.registry.", "basic.auth.", "bearer.auth.");

    /// @throws Failure with the file's name and what is wrong in it, but no secret
    static SourceFile read(Path file) {
        Map<String, String> properties;
        try {
            properties =
                    new TreeMap<>(SourceConfig.inlineKeyFiles(ClientProperties.read(file, SourceConfig::isAccepted)));
        } catch (InvalidSourceConfig e) {
            throw new Failure(file + ": " + e.getMessage());
        }
        Optional<String> bootstrapServers = Optional.ofNullable(properties.remove("bootstrap.servers"));
        List<String> ignored = properties.keySet().stream()
                .filter(SourceFile::isForApplication)
                .toList();
        ignored.forEach(properties::remove);
        return new SourceFile(bootstrapServers, properties, ignored);
    }

    /// A security property that a link cannot use stays, so that the node rejects it.
    private static boolean isForApplication(String name) {
        if (SourceConfig.isAccepted(name) || SECURITY_PREFIXES.stream().anyMatch(name::startsWith)) return false;
        return REGISTRY_PREFIXES.stream().anyMatch(name::startsWith)
                || ProducerConfig.configNames().contains(name)
                || ConsumerConfig.configNames().contains(name);
    }

    @Override
    public String toString() {
        return properties.keySet().toString();
    }
}

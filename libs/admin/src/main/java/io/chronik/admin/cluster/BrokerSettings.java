package io.chronik.admin.cluster;

import io.chronik.protocol.AdminResults;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.config.ConfigResource;

/// Reads and changes broker settings.
public final class BrokerSettings {
    /// Stands in place of a node id, for the cluster-wide defaults.
    public static final String ALL_NODES = "";

    private BrokerSettings() {}

    /// The effective settings of a running node, without those that have no value.
    public static Map<String, String> of(Admin admin, int node) {
        ConfigResource resource = resource(Integer.toString(node));
        return AdminResults.resultFor(
                        resource,
                        AdminResults.await(
                                admin.describeConfigs(List.of(resource)).all()))
                .entries()
                .stream()
                .filter(entry -> entry.value() != null)
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    /// The settings of a running node with their documentation and synonyms, or those that are set for [#ALL_NODES].
    public static Config described(Admin admin, String node) {
        var options = new DescribeConfigsOptions().includeDocumentation(true).includeSynonyms(true);
        var responses = admin.describeConfigs(List.of(resource(node)), options).values();
        return AdminResults.await(AdminResults.resultFor(resource(node), responses));
    }

    /// The release of each node that responds, and that allows DESCRIBE_CONFIGS.
    public static Map<Integer, String> releases(Admin admin, Collection<Integer> nodes, int timeoutMs) {
        List<ConfigResource> resources =
                nodes.stream().map(id -> resource(id.toString())).toList();
        Map<Integer, String> releases = new HashMap<>();
        admin.describeConfigs(resources, new DescribeConfigsOptions().timeoutMs(timeoutMs))
                .values()
                .forEach((node, response) -> AdminResults.find(response)
                        .map(config -> config.get("chronik.release"))
                        .map(ConfigEntry::value)
                        .ifPresent(release -> releases.put(Integer.valueOf(node.name()), release)));
        return releases;
    }

    /// The request goes to the node itself, so it must be running.
    public static void set(Admin admin, int node, String name, String value) {
        alter(admin, Integer.toString(node), Map.of(name, Optional.of(value)), false);
    }

    public static void setForAll(Admin admin, String name, String value) {
        alter(admin, ALL_NODES, Map.of(name, Optional.of(value)), false);
    }

    /// Applies all changes or none. An absent value resets the setting.
    public static void alter(Admin admin, String node, Map<String, Optional<String>> values, boolean validateOnly) {
        AdminResults.await(admin.incrementalAlterConfigs(
                        Map.of(resource(node), ConfigChanges.of(values)),
                        new AlterConfigsOptions().validateOnly(validateOnly))
                .all());
    }

    private static ConfigResource resource(String name) {
        return new ConfigResource(ConfigResource.Type.BROKER, name);
    }
}

package io.chronik.admin.cluster;

import io.chronik.protocol.AdminResults;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/// Reads and changes broker settings.
public final class BrokerSettings {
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

    /// The request goes to the node itself, so it must be running.
    public static void set(Admin admin, int node, String name, String value) {
        set(admin, resource(Integer.toString(node)), name, value);
    }

    public static void setForAll(Admin admin, String name, String value) {
        set(admin, resource(""), name, value);
    }

    private static void set(Admin admin, ConfigResource resource, String name, String value) {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        AdminResults.await(
                admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all());
    }

    private static ConfigResource resource(String name) {
        return new ConfigResource(ConfigResource.Type.BROKER, name);
    }
}

package io.chronik.admin.cluster;

import io.chronik.base.Cap;
import io.chronik.protocol.AdminResults;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/// Looks up the number of in-sync replicas (ISR) that acks=all requires.
public final class MinIsr {
    /// A response has all settings of each topic, and a node limits their number.
    private static final Cap TOPICS_PER_REQUEST = Cap.of("admin.configs.page", 1_000, 1);

    private MinIsr() {}

    /// The min.insync.replicas of each of `topics`, its defaults resolved by the cluster.
    public static Map<String, Integer> of(Admin admin, Collection<String> topics) {

        List<ConfigResource> resources = topics.stream()
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                .toList();
        Map<String, Integer> known = new HashMap<>();
        for (List<ConfigResource> page : TOPICS_PER_REQUEST.split(resources)) {
            AdminResults.await(admin.describeConfigs(page).all()).forEach((resource, config) -> {
                ConfigEntry entry = config.get("min.insync.replicas");
                if (entry != null && entry.value() != null) {
                    known.put(resource.name(), Integer.valueOf(entry.value()));
                }
            });
        }
        return known;
    }
}

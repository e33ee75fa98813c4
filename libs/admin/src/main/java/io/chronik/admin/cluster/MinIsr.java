package io.chronik.admin.cluster;

import io.chronik.protocol.AdminResults;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/// Looks up the number of in-sync replicas (ISR) that acks=all requires.
public final class MinIsr {

    private MinIsr() {}

    /// The min.insync.replicas of each of `topics`, its defaults resolved by the cluster.
    public static Map<String, Integer> of(Admin admin, Collection<String> topics) {

        Map<String, Integer> known = new HashMap<>();
        ConfigPages.describe(admin, ConfigResource.Type.TOPIC, topics, false, (topic, response) -> {
            ConfigEntry entry = AdminResults.await(response).get("min.insync.replicas");
            if (entry != null && entry.value() != null) {
                known.put(topic, Integer.valueOf(entry.value()));
            }
        });
        return known;
    }
}

package io.chronik.metadata.controller.configs;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.config.ClientSubscription;
import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;

/// Validates a change of a client metrics subscription.
final class SubscriptionCheck {
    /// Every client that starts is matched against all of them.
    static final int MAX_SUBSCRIPTIONS = 200;

    private SubscriptionCheck() {}

    /// Throws an `ApiException` unless the configs in `set` may be stored.
    static void check(ClusterImage image, ConfigResource resource, Map<String, String> set) {
        if (resource.name().isEmpty()) throw new InvalidRequestException("Subscription name can't be empty");
        if (set.isEmpty()) return;
        ClientSubscription.check(set);
        if (MetadataVersions.finalized(image) < MetadataVersions.CLIENT_METRICS) {
            throw new InvalidConfigurationException(MetadataVersions.notFinalized(
                    image, MetadataVersions.CLIENT_METRICS, "A client metrics subscription"));
        }
        if (image.configOf(resource).isEmpty()
                && ClientSubscription.allOf(image).size() >= MAX_SUBSCRIPTIONS) {
            throw new PolicyViolationException("A cluster can have at most " + MAX_SUBSCRIPTIONS
                    + " client metrics subscriptions. Delete one with kafka-client-metrics --delete.");
        }
    }
}

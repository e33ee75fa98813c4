package io.chronik.kubernetes;

import io.chronik.host.config.NodeSettings;
import io.chronik.server.feature.Feature;
import io.chronik.server.feature.ServingContext;

/// Lets a node that the Helm chart has started carry out the changes of its StatefulSet.
public final class KubernetesFeature implements Feature {
    /// Not a setting, because the image of an earlier release would reject it, and so could not be rolled back to.
    private static final String STATEFUL_SET = "CHRONIK_STATEFULSET";

    @Override
    public String name() {
        return "kubernetes";
    }

    @Override
    public boolean isOptional() {
        return true;
    }

    @Override
    public boolean isEnabled(NodeSettings settings) {
        return System.getenv(STATEFUL_SET) != null;
    }

    @Override
    public void start(ServingContext serving) {
        RolloutDriver.start(serving, System.getenv(STATEFUL_SET));
    }
}

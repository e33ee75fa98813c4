package io.chronik.kubernetes;

import java.util.Set;

/// One change of the cluster or of Kubernetes. Each may be repeated.
sealed interface RolloutStep {
    record SetHold(Pod pod, Pod.Hold hold) implements RolloutStep {}

    /// Deletes a pod. The StatefulSet creates it again if it still wants it.
    record Stop(Pod pod) implements RolloutStep {}

    record SetOwnDrains(Set<Integer> nodes) implements RolloutStep {}

    record SetDrain(int node, boolean isOn) implements RolloutStep {}

    record RemoveVoter(int node) implements RolloutStep {}

    record DeleteService(int node) implements RolloutStep {}

    record Unregister(int node) implements RolloutStep {}
}

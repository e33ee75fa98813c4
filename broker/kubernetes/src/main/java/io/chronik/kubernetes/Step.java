package io.chronik.kubernetes;

import java.util.Set;

/// One change of the cluster or of Kubernetes. Each may be repeated.
sealed interface Step {
    record SetHold(Pod pod, Pod.Hold hold) implements Step {}

    /// Deletes a pod. The StatefulSet creates it again if it still wants it.
    record Stop(Pod pod) implements Step {}

    record SetOwnDrains(Set<Integer> nodes) implements Step {}

    record SetDrain(int node, boolean isOn) implements Step {}

    record RemoveVoter(int node) implements Step {}

    record DeleteService(int node) implements Step {}

    record Unregister(int node) implements Step {}
}

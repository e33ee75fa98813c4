/// Restarts and removes the pods of the Helm chart when the cluster can do without them (`docs/design/kubernetes.md`).
/// `RolloutPlan` decides, and `RolloutDriver` acts.
@NullMarked
package io.chronik.kubernetes;

import org.jspecify.annotations.NullMarked;

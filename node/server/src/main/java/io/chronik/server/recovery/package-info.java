/// Recovery from a lost majority (`docs/design/membership.md`), which runs on the data directories of stopped
/// nodes.
///
/// Start reading at [ClusterRecovery], which inspects the directories ([SurvivorDirectory], [SurvivorChecks],
/// [LiveNodes]) and orders the steps. [LogSurvey] describes the logs to the planner in `metadata`, and [LogRepair]
/// appends what the plan needs to them. [RecoveryStatus] reports on a running node what is still degraded.
@NullMarked
package io.chronik.server.recovery;

import org.jspecify.annotations.NullMarked;

/// The decisions of a recovery from a lost majority (`docs/design/membership.md`). [RecoveryPlanner] turns
/// the surviving metadata and a description of the surviving logs into the metadata of a working cluster.
/// [TransactionOutcomes] decides how the open transactions end, and [Regrowth] gives the topics their
/// replicas back as nodes join.
@NullMarked
package io.chronik.metadata.controller.recovery;

import org.jspecify.annotations.NullMarked;

/// What a node tells the controller so that it elects no replica that has lost records: whether its last
/// shutdown was clean, and how its logs end where a partition has no leader (`docs/design/replication.md`).
@NullMarked
package io.chronik.quorum.election;

import org.jspecify.annotations.NullMarked;

/// `chronik cluster rebalance` and `chronik cluster replicate`. The controller plans and moves; these commands ask for
/// that and show the progress. Start reading at [RebalanceCommand].
@NullMarked
package io.chronik.cli.balancing;

import org.jspecify.annotations.NullMarked;

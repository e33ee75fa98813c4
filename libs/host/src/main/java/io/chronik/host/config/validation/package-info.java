/// Checks that involve several settings: listeners, cluster membership, group timeouts and the data directory. The
/// parsers return typed configuration, and add a line that says how to fix it for each problem.
///
/// Start reading at [ListenerConfigParser] and [ClusterConfigParser], which run at startup.
/// [DynamicConfigValidator] checks changes at run time.
@NullMarked
package io.chronik.host.config.validation;

import org.jspecify.annotations.NullMarked;

/// Decisions that alter the configs of topics, groups and nodes, and what a change triggers, such as an unclean
/// election or a drain.
///
/// Start reading at [AlterConfigs]. Relies on the catalog in `metadata.config`.
@NullMarked
package io.chronik.metadata.controller.configs;

import org.jspecify.annotations.NullMarked;

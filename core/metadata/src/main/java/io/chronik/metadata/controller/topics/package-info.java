/// Decisions that create, grow and delete topics, including the placement of new replicas.
///
/// Start reading at [CreateTopics]. Relies on `metadata.memory` for the memory limits and on `controller.configs`
/// to validate configs.
@NullMarked
package io.chronik.metadata.controller.topics;

import org.jspecify.annotations.NullMarked;

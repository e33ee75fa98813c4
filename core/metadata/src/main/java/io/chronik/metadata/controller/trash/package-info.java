/// The controller's decisions about the trash (`docs/design/retention.md`): restoring a topic, what to purge,
/// and the outcomes of transactions that a deleted topic has missed. `DeleteTopics` moves topics there.
@NullMarked
package io.chronik.metadata.controller.trash;

import org.jspecify.annotations.NullMarked;

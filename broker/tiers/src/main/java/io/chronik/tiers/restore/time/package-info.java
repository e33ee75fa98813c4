/// Works out what a topic was at a time, from the backup points around it (`docs/design/backup.md`). Start at
/// [io.chronik.tiers.restore.time.TopicAtTime].
@NullMarked
package io.chronik.tiers.restore.time;

import org.jspecify.annotations.NullMarked;

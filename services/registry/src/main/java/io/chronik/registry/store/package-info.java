/// A node's copy of the registry's state, which it builds from the committed records of the leader's log.
///
/// [LocalCopy] holds the newest [Snapshot], [LogReplay] computes the next one, and [CatchUpLoop] decides when. Start
/// reading at [RegistryView].
@NullMarked
package io.chronik.registry.store;

import org.jspecify.annotations.NullMarked;

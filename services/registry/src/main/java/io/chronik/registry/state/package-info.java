/// The registry's contents as an immutable snapshot, and the records of the compacted topic that it is built from.
///
/// Start reading at [RegistryState][io.chronik.registry.state.RegistryState]. Each
/// [Change][io.chronik.registry.state.Change] sets or removes one key, whatever the state was before, so the state
/// depends only on the last record of each key and compaction cannot alter it. Nothing here parses a schema or does
/// I/O.
@NullMarked
package io.chronik.registry.state;

import org.jspecify.annotations.NullMarked;

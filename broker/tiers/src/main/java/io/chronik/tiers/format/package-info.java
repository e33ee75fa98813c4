/// The objects that hold a partition's copy, and their keys (`docs/design/tiered-storage.md`). A
/// [io.chronik.tiers.format.Manifest] lists segments, and each segment has unchanged batches and a
/// [io.chronik.tiers.format.BlockIndex]. Nothing here does I/O.
/// A decoder that is given bad bytes throws a `StoreFailure` of the kind `DAMAGED_OBJECT`.
@NullMarked
package io.chronik.tiers.format;

import org.jspecify.annotations.NullMarked;

/// Fetches the mirror partitions that this node leads from their sources (`docs/design/links.md`).
///
/// ```
///   MirrorFetchers ── one per link ──▶ LinkFetcher (a thread) ──▶ SourceSession ──▶ SourceLeaders   Metadata
///                                           │                                   ├─▶ BrokerFetcher   Fetch
///                                           ▼ one per partition                 └─▶ OffsetLookups   ListOffsets
///                                      MirrorTask ── on the partition's lane ──▶ PartitionMirror
/// ```
///
/// A link's thread owns all of these objects, and never waits for a partition or for one broker. What to fetch and
/// what to append is decided in `io.chronik.links.mirror`. The log is the only durable state, so a new leader or a
/// restarted node continues at its end. Start reading at [MirrorFetchers][io.chronik.links.fetch.MirrorFetchers].
@NullMarked
package io.chronik.links.fetch;

import org.jspecify.annotations.NullMarked;

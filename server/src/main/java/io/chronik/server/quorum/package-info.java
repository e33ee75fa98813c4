/// The metadata quorum on this node: the data directory's identity, the Raft host, and the image that committed entries
/// make. Nothing here knows what is decided, or by whom.
///
/// Start reading at [RaftHost][io.chronik.server.quorum.host.RaftHost]; others see it as a
/// [MetadataLog][io.chronik.server.quorum.MetadataLog] and an [AppliedImage][io.chronik.server.quorum.AppliedImage].
@NullMarked
package io.chronik.server.quorum;

import org.jspecify.annotations.NullMarked;

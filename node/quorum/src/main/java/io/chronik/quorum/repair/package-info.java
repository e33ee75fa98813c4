/// Finds damage in the metadata log and the vote before the node joins the quorum ([MetadataCheck]), and replaces
/// them with those of the leader ([MetadataRefetch]). See `docs/design/metadata.md`.
@NullMarked
package io.chronik.quorum.repair;

import org.jspecify.annotations.NullMarked;

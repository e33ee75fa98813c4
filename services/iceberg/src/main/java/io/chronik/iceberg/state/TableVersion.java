package io.chronik.iceberg.state;

import java.util.Optional;

/// One version of a table's metadata, with what a node needs to know of it without Iceberg's library.
///
/// @param isExternal whether an external catalog decides which version is current
public record TableVersion(
        String metadataLocation,
        boolean isExternal,
        TableState state,
        long rows,
        long files,
        long bytes,
        int snapshots,
        Optional<Long> lastCommitMs) {}

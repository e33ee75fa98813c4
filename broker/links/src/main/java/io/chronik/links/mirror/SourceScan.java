package io.chronik.links.mirror;

import io.chronik.log.read.LogView;
import java.nio.ByteBuffer;
import java.util.Optional;

/// Reads a part of the source again that the mirror has already copied. Nothing is appended meanwhile.
sealed interface SourceScan permits EndCheck, MissingMarkers.Search {
    /// Where to fetch next, given that the source has nothing below `sourceStartOffset`. Empty when the scan is
    /// over.
    Optional<Long> nextOffset(long sourceStartOffset);

    /// The source has exactly `batches` from the last fetch offset up to `endOffset`.
    Optional<MirrorFailure> onRead(ByteBuffer batches, long endOffset, LogView log);
}

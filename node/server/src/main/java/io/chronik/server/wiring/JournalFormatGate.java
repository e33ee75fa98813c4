package io.chronik.server.wiring;

import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.source.ImageListener;

/// Allows each format of the commit journal once the metadata version rules out a rollback to a release that cannot
/// replay it. Sectors come first, because a record of whole pages cannot follow an overlapped one.
record JournalFormatGate(Runnable useSectors, Runnable allowOverlap) implements ImageListener {
    @Override
    public void onImage(ImageDelta delta) {
        int version = MetadataVersions.finalized(delta.after());
        if (version >= MetadataVersions.OPERATIONS) useSectors.run();
        if (version >= MetadataVersions.FAULT_TOLERANCE) allowOverlap.run();
    }
}

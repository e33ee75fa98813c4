package io.chronik.server.wiring;

import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.source.ImageListener;

/// Allows each format of the logs' files once the metadata version rules out a rollback to a release that cannot
/// read it. The journal's sectors come first, because a record of whole pages cannot follow an overlapped one.
record LogFormatGate(Runnable useSectors, Runnable allowOverlap, Runnable useCurrentState) implements ImageListener {
    @Override
    public void onImage(ImageDelta delta) {
        int version = MetadataVersions.finalized(delta.after());
        if (version >= MetadataVersions.JOURNAL_SECTORS) useSectors.run();
        if (version >= MetadataVersions.JOURNAL_OVERLAP) allowOverlap.run();
        if (version >= MetadataVersions.WHOLE_COPIES) useCurrentState.run();
    }
}

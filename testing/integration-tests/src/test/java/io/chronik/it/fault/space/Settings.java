package io.chronik.it.fault.space;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Changes so many settings that the metadata gets snapshots, and the audit log is rotated.
final class Settings implements Workload {
    /// A snapshot follows 20,000 changes.
    private static final List<String> GROUPS =
            IntStream.range(0, 1_500).mapToObj(index -> "tenant-" + index).toList();

    private final Site site;
    private int count;

    Settings(Site site) {
        this.site = site;
    }

    @Override
    public void round() {
        site.configureGroups(GROUPS, Map.of("chronik.share.retry.backoff.ms", Integer.toString(++count)));
    }
}

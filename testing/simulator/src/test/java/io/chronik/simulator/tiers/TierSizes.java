package io.chronik.simulator.tiers;

import io.chronik.simulator.environment.SeededRandom;
import io.chronik.tiers.collect.CollectSettings;
import io.chronik.tiers.copy.CopySettings;
import io.chronik.tiers.read.ReadSettings;
import io.chronik.tiers.upkeep.UpkeepSettings;

/// The sizes and times of a seed's nodes. They are far smaller than a node accepts, so that a few seconds of data fill
/// many objects, pages and caches.
record TierSizes(CopySettings copy, ReadSettings read, CollectSettings collect) {
    static final int DISK_PERCENT = 80;
    private static final long MIN_BACKOFF_MS = 10;
    private static final long MAX_BACKOFF_MS = 80;

    static TierSizes of(SeededRandom chance) {
        int blockBytes = (int) chance.between(200, 1_200);
        int objectBytes = (int) chance.between(1_000, 10_000);
        CopySettings copy = new CopySettings(
                chance.between(15, 50),
                chance.between(30, 200),
                chance.between(20, 250),
                chance.percent(30) ? chance.between(100, 400) : -1,
                (int) chance.between(1, 3),
                Long.MAX_VALUE,
                DISK_PERCENT,
                MIN_BACKOFF_MS,
                MAX_BACKOFF_MS,
                new CopySettings.Sizes(objectBytes, blockBytes, (int) chance.between(2, 12), objectBytes),
                new UpkeepSettings(blockBytes, objectBytes, objectBytes / 2));
        ReadSettings read = new ReadSettings(
                chance.between(1, 20) * blockBytes,
                chance.between(500, 10_000),
                (int) chance.between(1, 4) * blockBytes,
                chance.between(0, 8) * blockBytes,
                (int) chance.between(1, 8),
                chance.between(100, 400),
                chance.between(10, 60),
                () -> Long.MAX_VALUE);
        return new TierSizes(
                copy, read, new CollectSettings(chance.between(60, 250), 500, MIN_BACKOFF_MS, MAX_BACKOFF_MS));
    }

    /// The cleanup interval must be long enough to copy a compacted partition anew, which is one commit.
    TierSizes withBackup(SeededRandom chance) {
        CopySettings backingUp = new CopySettings(
                copy.tickMs(),
                copy.taskIntervalMs(),
                copy.uploadIntervalMs(),
                chance.between(150, 700),
                copy.concurrency(),
                copy.bytesPerSecond(),
                copy.diskPercent(),
                copy.minBackoffMs(),
                copy.maxBackoffMs(),
                copy.sizes(),
                copy.upkeep());
        return new TierSizes(
                backingUp, read, new CollectSettings(chance.between(200, 450), 500, MIN_BACKOFF_MS, MAX_BACKOFF_MS));
    }

    boolean backsUp() {
        return copy.backupIntervalMs() >= 0;
    }
}

package io.chronik.tiers.status;

import io.chronik.admin.backup.BackupStatus;
import io.chronik.objectstore.StoreMeter;
import io.chronik.tiers.backfill.NodeBackfill;
import io.chronik.tiers.collect.NodeCollector;
import io.chronik.tiers.copy.Copier;
import io.chronik.tiers.read.RemoteReads;
import java.util.Optional;
import java.util.function.Supplier;

/// The parts of a node that uses an object store, whose state is reported.
///
/// @param backup present on the controller of a cluster that is backed up
public record StorageParts(
        Optional<String> url,
        StoreMeter meter,
        Copier copier,
        RemoteReads reads,
        NodeCollector collector,
        NodeBackfill backfill,
        Supplier<Optional<BackupStatus>> backup) {}

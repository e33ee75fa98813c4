package io.chronik.bench.cases;

import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import io.chronik.bench.load.SecuredAccess;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.Topics;
import io.chronik.bench.load.UsersAndAcls;
import io.chronik.bench.load.app.Application;
import io.chronik.bench.load.app.Backlog;
import io.chronik.bench.load.app.CompactedBacklog;
import io.chronik.bench.load.app.WarmUpLimits;
import io.chronik.bench.load.app.Workload;
import io.chronik.bench.machine.DeviceFigures;
import io.chronik.bench.machine.DiskProbe;
import io.chronik.bench.machine.Volume;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/// One run of an application on a new topic, which is deleted afterwards.
///
/// @param isFirst whether the broker comes from another load
public record ApplicationRun(Case.App app, double seconds, WarmUpLimits warmUp, boolean isFirst) {
    /// A volume then takes about as long to read the backlog as a run lasts.
    private static final long BACKLOG_BYTES_PER_SECOND = 100_000_000;

    /// A longer run at a fixed rate frees enough page cache to stall the disk in the next one.
    private static final int SHORT_SECONDS = 10;

    /// For the file system, the journal, a warm-up, and the free space that a node keeps.
    private static final int SPARE_GIB = 2;

    /// A single Kafka broker is ahead of its volume by the dirty pages.
    private static final int DIRTY_GIB = 2;

    /// The size of a volume that holds one run at its full bandwidth.
    public int sizeGib(Volume.Profile profile) {
        return SPARE_GIB
                + (app.nodes() == 1 ? DIRTY_GIB : 0)
                + (int) Math.ceil(profile.mibPerSecond() * seconds / 1024);
    }

    /// Runs the load without measuring it. Returns whether the JIT compilers became idle.
    public boolean rehearse(Target target, double maxSeconds) {
        return onNewTopic(
                target, application -> application.warmUp(WarmUpLimits.newLoad(maxSeconds), this::syncVolumes));
    }

    /// Writes the backlog if the case needs one and the broker does not have it yet.
    public void prepare(Target target) {
        if (app.hasBacklog()) Backlog.write(target, (long) (BACKLOG_BYTES_PER_SECOND * seconds));
    }

    /// `disks` has a directory on the disk of each node.
    public Measured on(Target target, List<Path> disks) {
        if (!app.isOnVolume() && !app.workload().isFullSpeed() && (isFirst || seconds > SHORT_SECONDS))
            DiskProbe.awaitSteady(disks.getFirst());
        return onNewTopic(target, application -> {
            var _ = application.warmUp(warmUp, this::syncVolumes);
            Volume.Profile volume = app.volume();
            if (volume == null) return application.measureWhile(Application.forSeconds(seconds));
            if (app.hasBacklog())
                return againstQuiet(application, () -> Backlog.measureDuringCatchUp(target, application));
            if (app.kind() == Case.App.Kind.COMPACTION)
                return againstQuiet(
                        application,
                        () -> CompactedBacklog.measureDuringCompaction(target, application, disks.getFirst(), seconds));
            if (app.workload().isFullSpeed()) return untilOnDisk(application, volume, disks);
            double writeMs = DiskProbe.syncedWriteMs(disks.getFirst());
            return application.measureWhile(Application.forSeconds(seconds)).with(Metric.SYNCED_WRITE_MS, writeMs);
        });
    }

    private <T> T onNewTopic(Target target, Function<Application, T> run) {
        Workload workload = app.workload();
        try (Topics topics = new Topics(target)) {
            String topic = workload.replicas() == 1
                    ? topics.create(workload.partitions())
                    : topics.createReplicated(workload.partitions(), workload.replicas(), Clusters.TWO_IN_SYNC);
            try {
                if (!workload.isSecured()) return onTopic(target, topic, run);
                return UsersAndAcls.withApplication(
                        target, () -> onTopic(target.by(SecuredAccess.APPLICATION), topic, run));
            } finally {
                topics.delete(topic);
            }
        }
    }

    private <T> T onTopic(Target target, String topic, Function<Application, T> run) {
        try (Application application = new Application(target, topic, app.workload())) {
            return run.apply(application);
        }
    }

    private void syncVolumes() {
        if (app.isOnVolume()) DeviceFigures.sync();
    }

    private Measured againstQuiet(Application application, Supplier<Measured> disturbed) {
        double quietMs =
                application.measureWhile(Application.forSeconds(seconds)).get(Metric.ACK_P99_MS);
        return disturbed.get().with(Metric.QUIET_ACK_P99_MS, quietMs);
    }

    /// The time ends when everything is on the volumes. A broker without fsync would otherwise be measured by its page
    /// cache.
    private Measured untilOnDisk(Application application, Volume.Profile volume, List<Path> disks) {
        double bytesBefore = writtenBytes(disks);
        long payloadBefore = application.payloadBytes();
        Measured measured = application.measureWhile(Application.forSeconds(seconds), DeviceFigures::sync);
        double payloadBytes = (double) (application.payloadBytes() - payloadBefore) * disks.size();
        return measured.with(Metric.DISK_PER_PAYLOAD_BYTE, (writtenBytes(disks) - bytesBefore) / payloadBytes)
                .with(Metric.SHARE_OF_BANDWIDTH, measured.get(Metric.MIB_PER_SECOND) / volume.mibPerSecond());
    }

    private static double writtenBytes(List<Path> disks) {
        return disks.stream().mapToDouble(DeviceFigures::writtenBytes).sum();
    }
}

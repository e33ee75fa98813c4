package io.chronik.bench.cases;

import io.chronik.bench.cases.Case.App.Extra;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.Topics;
import io.chronik.bench.load.app.Application;
import io.chronik.bench.load.app.Backlog;
import io.chronik.bench.load.app.WarmUpLimits;
import io.chronik.bench.load.app.Workload;
import io.chronik.bench.machine.DeviceFigures;
import io.chronik.bench.probe.DiskProbe;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/// One run of an `app-*` load on a new topic, which is deleted afterwards. `maxSeconds` shortens the run, and the
/// results then say so.
public record ApplicationRun(Case.App app, WarmUpLimits warmUp, double maxSeconds) {
    /// How long a run at a fixed rate lasts. No run is longer.
    public static final int FULL_SECONDS = 60;

    private static final int FULL_SPEED_SECONDS = 10;
    private static final double FULL_BACKLOG_BYTES = 20e9;

    /// Chronik writes segment files late. By this time after the last record, it has written them.
    private static final int DEFERRED_WRITES_SECONDS = 5;

    /// Writes the backlog if the case needs one and the broker does not have it yet. `work` is on the broker's disk.
    public void prepare(Target target, Path work) {
        if (!app.hasBacklog() || Backlog.exists(target)) return;
        long bytes = (long) (FULL_BACKLOG_BYTES * seconds() / FULL_SECONDS);
        long freeBytes = work.toFile().getUsableSpace();
        if (freeBytes < bytes + bytes / 4)
            throw new IllegalStateException("a backlog of " + bytes / 1_000_000 + " MB needs a quarter more free disk"
                    + " space than that, but " + work + " has " + freeBytes / 1_000_000 + " MB");
        Backlog.write(target, bytes);
    }

    /// `work` is on the broker's disk.
    public Measured on(Target target, Path work) {
        Workload workload = app.workload();
        if (!workload.isFullSpeed()) awaitSteadyDisk(work);
        try (Topics topics = new Topics(target)) {
            String topic = createTopic(topics, workload);
            try (Application application = new Application(target, topic, workload)) {
                if (app.extra() != Extra.DISK_WRITES) return measure(target, application);
                DeviceFigures.sync();
                double before = DeviceFigures.writtenBytes(work);
                Measured measured = measure(target, application);
                FirstContact.pause(DEFERRED_WRITES_SECONDS);
                DeviceFigures.sync();
                double written = DeviceFigures.writtenBytes(work) - before;
                return measured.with(Metric.DISK_PER_LOG_BYTE, written / topics.sizeBytes(topic))
                        .with(Metric.DISK_PER_PAYLOAD_BYTE, written / application.payloadBytes());
            } finally {
                topics.delete(topic);
            }
        }
    }

    static String createTopic(Topics topics, Workload workload) {
        return workload.replicas() == 1
                ? topics.create(workload.partitions())
                : topics.createReplicated(workload.partitions(), workload.replicas(), Clusters.TWO_IN_SYNC);
    }

    /// The page cache of the run before has just been freed, which must not count as this run's latency.
    private static void awaitSteadyDisk(Path work) {
        try (DiskProbe probe = new DiskProbe(work)) {
            probe.awaitSteady();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Measured measure(Target target, Application application) {
        int warmUpSeconds = application.warmUp(warmUp, () -> {});
        Measured measured = app.hasBacklog()
                ? Backlog.measureDuringCatchUp(target, application)
                : application.measureWhile(Application.forSeconds(seconds()));
        return measured.with(Metric.WARM_UP_SECONDS, warmUpSeconds)
                .with(Metric.SHARE_OF_FULL_RUN, seconds() / fullSeconds());
    }

    private double seconds() {
        return Math.min(maxSeconds, fullSeconds());
    }

    private int fullSeconds() {
        return app.workload().isFullSpeed() ? FULL_SPEED_SECONDS : FULL_SECONDS;
    }
}

package io.chronik.bench.cases;

import io.chronik.bench.broker.Brokers;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.Topics;
import io.chronik.bench.load.app.Application;
import io.chronik.bench.load.app.Backlog;
import io.chronik.bench.load.app.WarmUpLimits;
import io.chronik.bench.load.app.Workload;
import io.chronik.bench.machine.DeviceFigures;
import java.nio.file.Path;
import java.util.List;

/// One run of a `volume-*` load. Its time ends when everything is on the volumes, because a broker without fsync would
/// otherwise be measured by its page cache. `maxSeconds` shortens the run.
public record VolumeRun(Case.OnVolume load, int warmUpSeconds, double maxSeconds) {
    /// Three volumes of a longer run would not fit into the memory.
    private static final int CLUSTER_SECONDS = 9;

    private static final long BACKLOG_BYTES = 1L << 30;

    /// For the file system, the journal, and the free space that a node keeps.
    private static final int SPARE_GIB = 2;

    public int sizeGib() {
        double mibPerSecond = load.app().workload().isFullSpeed()
                ? load.profile().mibPerSecond()
                : load.app().workload().rate() / 1e3;
        return SPARE_GIB
                + (int) Math.ceil(mibPerSecond * (seconds() + warmUpSeconds) / 1024)
                + (load.app().hasBacklog() ? 1 : 0);
    }

    public Measured on(Brokers brokers, List<Path> volumes) {
        Target target = brokers.target();
        Workload workload = load.app().workload();
        if (load.app().hasBacklog()) Backlog.write(target, BACKLOG_BYTES);
        try (Topics topics = new Topics(target);
                Application application =
                        new Application(target, ApplicationRun.createTopic(topics, workload), workload)) {
            int warmedSeconds = application.warmUp(WarmUpLimits.coldBroker(warmUpSeconds), DeviceFigures::sync);
            if (load.app().hasBacklog()) brokers.forgetPages();
            double bytesBefore = writtenBytes(volumes);
            long payloadBefore = application.payloadBytes();
            Measured measured = load.app().hasBacklog()
                    ? Backlog.measureDuringCatchUp(target, application)
                    : application.measureWhile(Application.forSeconds(seconds()), DeviceFigures::sync);
            double payloadBytes = (double) (application.payloadBytes() - payloadBefore) * volumes.size();
            return measured.with(Metric.DISK_PER_PAYLOAD_BYTE, (writtenBytes(volumes) - bytesBefore) / payloadBytes)
                    .with(
                            Metric.SHARE_OF_BANDWIDTH,
                            measured.get(Metric.MIB_PER_SECOND) / load.profile().mibPerSecond())
                    .with(Metric.WARM_UP_SECONDS, warmedSeconds)
                    .with(Metric.SHARE_OF_FULL_RUN, seconds() / fullSeconds());
        }
    }

    private static double writtenBytes(List<Path> volumes) {
        return volumes.stream().mapToDouble(DeviceFigures::writtenBytes).sum();
    }

    private double seconds() {
        return Math.min(maxSeconds, fullSeconds());
    }

    private int fullSeconds() {
        return load.app().nodes() == 1 ? ApplicationRun.FULL_SECONDS : CLUSTER_SECONDS;
    }
}

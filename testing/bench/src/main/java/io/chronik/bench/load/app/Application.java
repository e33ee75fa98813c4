package io.chronik.bench.load.app;

import static io.chronik.bench.machine.ProcessFigures.compilerCpuSeconds;

import io.chronik.bench.load.CpuSeconds;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import io.chronik.bench.load.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.Recorder;

/// The clients of a [Workload] on an empty topic. They stay connected from the warm-up to the end of the measurement.
/// Each period of load ends when every group has consumed every record, once and in order.
public final class Application implements AutoCloseable {
    /// A JVM whose JIT compilers use less than this part of a core is warm.
    private static final double IDLE_COMPILERS = 0.03;

    private record Group(GroupMember member, SequenceCheck check) {}

    private final Target target;
    private final Workload workload;
    private final KeyedProducer producer;
    private final List<Group> groups = new ArrayList<>();
    private final Recorder latenciesNs = new Recorder(3);

    public Application(Target target, String topic, Workload workload) {
        this.target = target;
        this.workload = workload;
        this.producer = new KeyedProducer(target, topic, workload);
        for (int i = 0; i < workload.groups(); i++) groups.add(startGroup(topic));
    }

    private Group startGroup(String topic) {
        SequenceCheck check = new SequenceCheck(workload.partitions());
        GroupMember member = new GroupMember(target, topic, (record, polledNs) -> {
            check.onRecord(record.partition(), KeyedProducer.sequence(record.key()));
            if (!workload.isFullSpeed()) latenciesNs.recordValue(polledNs - KeyedProducer.dueNs(record.value()));
            return true;
        });
        return new Group(member, check);
    }

    /// Runs the load until the JIT compilers of the brokers and the clients are idle. Returns false if the time ran out
    /// first. `afterEach` runs after each second of load.
    public boolean warmUp(WarmUpLimits limits, Runnable afterEach) {
        groups.forEach(group -> group.member.awaitAssignment());
        List<Long> jvms = new ArrayList<>(target.pids());
        jvms.add(ProcessHandle.current().pid());
        BooleanSupplier inTime = forSeconds(limits.maxSeconds());
        int idleSeconds = 0;
        do {
            double before = compilerCpuSeconds(jvms);
            runWhile(forSeconds(1));
            afterEach.run();
            boolean idle = compilerCpuSeconds(jvms) - before <= IDLE_COMPILERS * jvms.size();
            idleSeconds = idle ? idleSeconds + 1 : 0;
        } while (idleSeconds < limits.idleSeconds() && inTime.getAsBoolean());
        return idleSeconds >= limits.idleSeconds();
    }

    /// True from now until that time has passed.
    public static BooleanSupplier forSeconds(double seconds) {
        long endNs = System.nanoTime() + (long) (seconds * 1e9);
        return () -> System.nanoTime() - endNs < 0;
    }

    /// The time ends with the last consumed record, so the throughput is that of the slowest group.
    public Measured measureWhile(BooleanSupplier running) {
        return measureWhile(running, () -> {});
    }

    /// The same, but the time ends after `last`.
    public Measured measureWhile(BooleanSupplier running, Runnable last) {
        latenciesNs.reset();
        var _ = producer.takeAckLatenciesNs();
        long sentBefore = producer.sent();
        double compilersBefore = compilerCpuSeconds(target.pids());
        CpuSeconds cpuBefore = target.cpu();
        long beginNs = System.nanoTime();

        runWhile(running);
        last.run();

        double seconds = (System.nanoTime() - beginNs) / 1e9;
        CpuSeconds cpu = target.cpu().minus(cpuBefore);
        double compilers = compilerCpuSeconds(target.pids()) - compilersBefore;
        long records = producer.sent() - sentBefore;
        Measured measured = Measured.of(records, records * KeyedProducer.RECORD_BYTES, seconds, cpu)
                .with(Metric.COMPILER_SHARE, compilers / cpu.broker());
        if (workload.isFullSpeed()) return measured;
        return measured.with(latenciesNs.getIntervalHistogram())
                .with(Metric.ACK_P99_MS, producer.takeAckLatenciesNs().getValueAtPercentile(99) / 1e6);
    }

    private void runWhile(BooleanSupplier running) {
        producer.sendWhile(running);
        for (Group group : groups) {
            group.member.awaitConsumed(producer.sent());
            group.check.verifyComplete(producer.sent());
        }
    }

    /// The keys and values of all records so far, including the warm-up.
    public long payloadBytes() {
        return producer.sent() * KeyedProducer.RECORD_BYTES;
    }

    @Override
    public void close() {
        try (producer) {
            closeAll(groups);
        }
    }

    private static void closeAll(List<Group> groups) {
        if (groups.isEmpty()) return;
        try (GroupMember _ = groups.getFirst().member) {
            closeAll(groups.subList(1, groups.size()));
        }
    }
}

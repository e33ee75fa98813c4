package io.chronik.bench.scale;

import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Groups of one [RawMember] on one node. In a run, each of 100 partitions gets a record every 5 s.
public final class ActiveGroups implements Scenario {
    public static final String MISSING_LAGS = "missingLags";
    public static final String REQUESTS_PER_SECOND = "requestsPerSecond";
    private static final int PARTITIONS = 100;
    private static final double WRITE_SECONDS = 5.0 / PARTITIONS;
    private static final int JOINING_AT_ONCE = 40;
    private static final Pattern LAG = Pattern.compile("(?m)^kafka_consumergroup_lag\\{.*consumergroup=\"([^\"]+)\"");

    private final Testbed testbed;
    private final PartitionWriter writer;
    private final ClientThreads clients;
    private final List<RawMember> members = new ArrayList<>();
    private final LongAdder requests = new LongAdder();
    private int written;

    public ActiveGroups(Testbed testbed, int groups) {
        this.testbed = testbed;
        testbed.start(
                1,
                1024,
                Map.of("max.connections", Integer.toString(2 * groups + 1000), "socket.listen.backlog.size", "1024"));
        PartitionSet partitions = PartitionSet.create(testbed, "groups", PARTITIONS, 1, Map.of());
        writer = new PartitionWriter(partitions);
        clients = new ClientThreads(testbed);
        testbed.phase("join " + groups + " groups", () -> join(partitions, groups));
        testbed.phase("warm up", this::produce);
    }

    private void join(PartitionSet partitions, int groups) {
        writer.writeAll();
        written = PARTITIONS;
        for (int i = 0; i < groups; i++) {
            var member = new RawMember(testbed.cluster().node(1), "g" + i, partitions.id(i % PARTITIONS), requests);
            members.add(member);
            clients.start(member::coordinate);
            if (i % JOINING_AT_ONCE == 0) awaitCommits(0);
        }
        awaitCommits(0);
        for (RawMember member : members) {
            clients.start(member::fetch);
            Testbed.sleep(0.001);
        }
    }

    @Override
    public Measured measure() {
        int endOffsetBefore = written / PARTITIONS;
        double cpuBefore = testbed.cpuSeconds();
        double requestsBefore = requests.doubleValue();
        double seconds = testbed.phase("consume", this::produce);
        Measured measured = Measured.of(Metric.CPU_PERCENT, 100 * (testbed.cpuSeconds() - cpuBefore) / seconds)
                .with(REQUESTS_PER_SECOND, (requests.doubleValue() - requestsBefore) / seconds)
                .with(Metric.SECONDS, seconds);
        testbed.phase("verify", () -> awaitCommits(endOffsetBefore));
        if (!testbed.isChronik()) return measured;
        Set<String> missing = members.stream().map(RawMember::group).collect(Collectors.toCollection(HashSet::new));
        testbed.phase(
                "scrape",
                () -> LAG.matcher(testbed.http(1).text("/metrics"))
                        .results()
                        .forEach(lag -> missing.remove(lag.group(1))));
        return measured.with(MISSING_LAGS, missing.size());
    }

    private void produce() {
        long beginNs = System.nanoTime();
        for (int i = 1; Testbed.secondsSince(beginNs) < testbed.runSeconds(); i++) {
            clients.requireNoFailure();
            writer.write(List.of(written++ % PARTITIONS), PartitionWriter.batch(1, 100));
            Testbed.sleep(i * WRITE_SECONDS - Testbed.secondsSince(beginNs));
        }
    }

    private void awaitCommits(int offset) {
        testbed.awaitNone("of " + members.size() + " groups to commit offset " + offset, () -> {
            clients.requireNoFailure();
            return (int) members.stream()
                    .filter(member -> member.committedOffset() < offset)
                    .count();
        });
    }
}

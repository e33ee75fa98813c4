package io.chronik.it.limits;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.DefaultDeadline;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Ports;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;

/// `testing/integration-tests/limits.sh`: fills a node with a small heap until it rejects, and checks that it lives,
/// serves and restarts. Prints the estimated and the measured heap of what was created, from which the estimates are
/// derived.
public final class LimitsCommand {
    private static final String HEAP = System.getProperty("it.heap", "256m");
    private static final double MIB = 1 << 20;
    /// One flood for each kind of memory.
    private static final List<Flood> TOGETHER = List.of(
            Flood.PARTITIONS,
            Flood.CONFIGS,
            Flood.ACLS,
            Flood.USERS,
            Flood.TOKENS,
            Flood.OFFSETS,
            Flood.MEMBER_IDS,
            Flood.TRANSACTIONAL_IDS,
            Flood.PRODUCERS,
            Flood.FETCH_SESSIONS);

    private LimitsCommand() {}

    /// Each argument is a run on a new node: a flood, several joined by `+`, or `together`. Without any, all are run.
    public static void main(String[] arguments) throws Exception {
        DefaultDeadline.apply();
        List<String> runs = arguments.length > 0
                ? List.of(arguments)
                : Stream.concat(Stream.of(Flood.values()).map(Flood::name), Stream.of("together"))
                        .toList();
        System.out.printf("%-18s %9s %14s %13s %9s%n", "flood", "created", "estimated MiB", "measured MiB", "heap MiB");
        for (String run : runs) {
            run(
                    run.equals("together")
                            ? TOGETHER
                            : Stream.of(run.split("\\+"))
                                    .map(name -> Flood.valueOf(name.toUpperCase(Locale.ROOT)))
                                    .toList());
        }
        System.exit(0);
    }

    private static void run(List<Flood> floods) throws Exception {
        int port = Integer.getInteger("it.port", Ports.free(3));
        NodeProcess process = NodeProcess.in(TempDirs.create("chronik-limits"), port)
                .jvm("-Xmx" + HEAP)
                .jvm("-XX:MarkSweepAlwaysCompactCount=1"); // Or a collection leaves garbage that would be measured.
        try (LimitedNode node = new LimitedNode(process)) {
            try {
                node.start();
                for (Flood flood : floods) fill(node, flood);
                node.assertServes();
                node.restart();
                node.assertServes();
                node.metrics();
                System.out.printf(
                        Locale.ROOT, "  serves, also after kill -9, with %.1f MiB%n", liveBytes(process) / MIB);
            } catch (RuntimeException | AssertionError failure) {
                System.err.println(process.tail());
                throw failure;
            }
        }
    }

    private static void fill(LimitedNode node, Flood flood) throws Exception {
        String used = LimitedNode.series("used_bytes", flood.kind());
        long estimatedBefore = requireNonNull(node.metrics().get(used));
        long liveBefore = liveBytes(node.process());
        Flood.Outcome outcome = flood.run(node.creator(), 0);
        assertThat(outcome.rejection().error()).as("%s", outcome).isEqualTo(Errors.POLICY_VIOLATION);
        long estimated = requireNonNull(node.metrics().get(used)) - estimatedBefore;
        long live = liveBytes(node.process());
        System.out.printf(
                Locale.ROOT,
                "%-18s %9d %14.1f %13.1f %9.1f%n",
                flood.name().toLowerCase(Locale.ROOT),
                outcome.created(),
                estimated / MIB,
                (live - liveBefore) / MIB,
                live / MIB);
    }

    /// The total of a class histogram, which collects the garbage first.
    private static long liveBytes(NodeProcess node) throws IOException, InterruptedException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Process histogram = new ProcessBuilder(jcmd, Long.toString(node.pid()), "GC.class_histogram").start();
        String total = new String(histogram.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(histogram.waitFor()).as(total).isZero();
        return Long.parseLong(total.substring(total.lastIndexOf(' ') + 1));
    }
}

package io.chronik.it.years;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.DefaultDeadline;
import io.chronik.it.cluster.Leaders;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/// `testing/integration-tests/years.sh`: takes a [Site] through the steps of a [Calendar], while each [Workload] uses a
/// feature and checks it.
public final class TwoYearsCommand {
    /// Uploads, backup points and the commits of tables are due after it.
    private static final Duration AFTER_WORK = Duration.ofMinutes(6);
    private static final List<String> LED_IN_TURN =
            List.of(Orders.TOPIC, Transactions.LEDGER, Transactions.PROFILES, Archive.TOPIC);

    private final SharedClock clock;
    private final Site site;
    private final Events events;
    private final Workloads workloads;
    private final long startNs;

    private TwoYearsCommand(Site site, Workloads workloads, Random random, long startNs) throws IOException {
        this.clock = new SharedClock();
        this.site = site;
        this.events = new Events(site, random);
        this.workloads = workloads;
        this.startNs = startNs;
    }

    public static void main(String[] args) throws IOException {
        long startNs = System.nanoTime();
        DefaultDeadline.apply();
        long seed = Long.getLong("it.seed", System.currentTimeMillis());
        Random random = new Random(seed);
        Path oldBuild = Path.of(args[0]);
        Site site = new Site(oldBuild);
        System.out.println("seed " + seed + ", files in " + site.directory());
        try (site) {
            site.startSecured(oldBuild);
            try (Workloads workloads = workloads(site)) {
                new TwoYearsCommand(site, workloads, random, startNs)
                        .run(Calendar.of(Integer.parseInt(args[1]), random));
            }
        }
        TempDirs.delete(site.directory());
    }

    private static Workloads workloads(Site site) {
        Transactions transactions = new Transactions(site);
        return new Workloads(List.of(
                new Orders(site),
                transactions,
                new Archive(site),
                new Group(site, "classic"),
                new Group(site, "consumer"),
                new AbsentGroup(site),
                new Queue(site),
                new Schemas(site),
                new Queries(site),
                new Trash(site),
                new Tokens(site),
                new Backup(site, transactions.ledger()),
                new Standby(site, transactions.ledger()),
                new Disks(site)));
    }

    private void run(List<Calendar.Step> steps) throws IOException {
        for (Calendar.Step step : steps) take(step);
        workloads.run(Workload::checkAtEnd);
        workloads.assertNoneHasFailed();
        assertThat(clock.elapsed()).isGreaterThanOrEqualTo(Calendar.LENGTH);
        checkHealth();
        report("healthy after " + steps.size() + " steps");
    }

    private void take(Calendar.Step step) throws IOException {
        clock.advance(step.time());
        site.awaitInSync();
        workloads.tickUntil(clock, Workload::checkExpired);
        workloads.run(Workload::beforeEvent);
        int coordinator = events.apply(step.event());
        Leaders.move(
                site.cluster(),
                coordinator,
                site.topics().stream().filter(topic -> topic.startsWith("_")).toList());
        workloads.run(Workload::work);
        clock.advance(AFTER_WORK);
        for (int node : site.running()) {
            Leaders.move(site.cluster(), node, LED_IN_TURN);
            workloads.run(Workload::checkRecords);
        }
        workloads.run(Workload::check);
        report("after " + step.time().toHours() + " hours: " + step.event());
    }

    /// Only the administrator's certificate has needed an operator.
    private void checkHealth() {
        site.chronik("scrub start --wait");
        Site.await("a healthy cluster").untilAsserted(() -> site.chronik("health --strict"));
        assertThat(site.withCa("rotate")).contains("renews it by itself");
        for (int node : site.cluster().ids())
            assertThat(site.cluster().node(node).logLines().stream().filter(line -> line.contains("Z ERROR ")))
                    .as("the errors of node %d", node)
                    .isEmpty();
    }

    private void report(String text) {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs);
        System.out.printf("%4d s  day %3d  %s%n", seconds, clock.elapsed().toDays(), text);
    }
}

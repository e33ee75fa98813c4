package io.chronik.it.fault.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.cluster.load.Pace;
import io.chronik.it.node.Clients;
import io.chronik.it.node.FileTrees;
import io.chronik.it.node.Node;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Soak;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicListing;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Fails each site at which a node allocates disk space, while every feature is in use. See [Allocations].
@Tag("nightly")
class EveryAllocationFailsTest {
    private static final List<Allocations.Pass> PASSES = Soak.NIGHTLY
            ? List.of(new Allocations.Pass(false, 0), new Allocations.Pass(true, 0), new Allocations.Pass(true, 200))
            : List.of(new Allocations.Pass(true, 100));

    /// The writers that append on behalf of a feature.
    private static final List<String> NAMED_TOPICS = List.of(
            "__consumer_offsets",
            "__transaction_state",
            "__share_group_state",
            "__chronik_schemas",
            "dlq.jobs",
            "mirror",
            "payments");

    /// A pass lasts until these have failed.
    private static final List<String> FREQUENT = """
            allocate partitions/ID-N/N.log
            create partitions/ID-N/N.log
            create partitions/ID-N/N.log.cleaned
            create partitions/ID-N/N.timeindex
            create partitions/ID-N/N.txnindex
            create partitions/ID-N/compaction-swap.tmp
            create partitions/ID-N/log-start-offset-checkpoint.tmp
            create partitions/ID-N/partition.metadata.tmp
            mkdir partitions/ID-N
            rename partitions/ID-N/N.log
            rename partitions/ID-N/N.log.deleted
            rename partitions/ID-N/compaction-swap
            write audit.log
            write metadata/__cluster_metadata-N/N.log
            write partitions/ID-N/N.log
            write partitions/ID-N/N.log.cleaned
            write partitions/ID-N/leader-epoch-checkpoint.tmp
            write partitions/ID-N/producers.snapshot.tmp
            write partitions/ID-N/start-producers.snapshot.tmp
            write partitions/__chronik_schemas-N/N.log
            write partitions/__consumer_offsets-N/N.log
            write partitions/__share_group_state-N/N.log
            write partitions/__transaction_state-N/N.log
            write partitions/dlq.jobs-N/N.log
            write partitions/mirror-N/N.log
            write partitions/payments-N/N.log
            """.lines().toList();

    /// These must fail at least once, and in each pass of a nightly run.
    private static final List<String> RARE = """
            create audit.log
            create metadata/__cluster_metadata-N/N.checkpoint.part
            create search/indexes/ID/_N.fdt
            create sql/copies/ID/unfinished
            rename audit.log.N
            rename iceberg/keys/ID/N
            rename metadata/__cluster_metadata-N/N.checkpoint
            rename sql/copies/ID/N/N.parquet
            write high-watermarks.tmp
            write iceberg/children/N/N/N
            write metadata/__cluster_metadata-N/N.checkpoint.part
            write partitions/ID-N/cleaner-state-checkpoint.tmp
            write scrub-progress.tmp
            write search/indexes/ID/_N.nvd
            write sql/copies/ID/unfinished
            """.lines().toList();

    private static final List<String> ALL =
            Stream.concat(FREQUENT.stream(), RARE.stream()).toList();

    private final Path directory = TempDirs.create("chronik-it-allocations");

    @Test
    void theNodeRecoversByItselfAndHasEveryAcknowledgedRecord() throws Exception {
        Allocations allocations = new Allocations(directory.resolve("allocations"));
        try (NodeProcess node = Site.configure(NodeProcess.in(directory.resolve("node")), directory);
                NodeProcess source = Nodes.quick(NodeProcess.in(directory.resolve("source")))) {
            var sourceIsReady = source.launch();
            // Appends allocate only until a segment's preallocation is ahead of them.
            allocations.under(node).set("log.roll.ms", "2000").start();
            assertThat(Clients.get(sourceIsReady)).isTrue();
            try (Admin admin = Clients.admin(node)) {
                run(new Site(node, List.of(node), admin, directory), source, allocations);
            }
        } catch (RuntimeException | AssertionError failure) {
            throw new AssertionError("the files are in " + directory, failure);
        }
        TempDirs.delete(directory);
    }

    private static void run(Site site, Node source, Allocations allocations) throws Exception {
        try (Topics topics = new Topics(site, source);
                Applications applications = new Applications(
                        site,
                        List.of(
                                new Bursts(site),
                                new Jobs(site),
                                new Undeletes(site),
                                new Restores(site),
                                new Schemas(site),
                                new Repairs(site),
                                new Settings(site),
                                new OneFailureARound(new Queries(site, Queries.Engine.SQL), "sql", allocations),
                                new OneFailureARound(new Queries(site, Queries.Engine.SEARCH), "search", allocations),
                                new OneFailureARound(
                                        new Queries(site, Queries.Engine.ICEBERG), "iceberg", allocations)))) {
            // Given, to save time, that DuckDB's library is unpacked
            if (!Soak.NIGHTLY) {
                applications.start();
                applications.finish();
            }

            // When each site fails as it first occurs, and then in its turn
            Turns turns = new Turns(site, allocations, topics, applications);
            allocations.enable();
            applications.start();
            turns.takeUntilFailed(ALL, () -> {});
            for (Allocations.Pass pass : PASSES) {
                allocations.begin(pass);
                turns.takeUntilFailed(Soak.NIGHTLY ? ALL : FREQUENT, allocations::failNext);
            }
            allocations.disable();

            // Then
            applications.finish();
            topics.awaitCleaning();
            assertAudited(site);
            site.await("a clean health").untilAsserted(() -> site.chronik("cluster health --strict"));
            site.nodes().getFirst().kill();
            site.nodes().getFirst().start();
            topics.check();
            applications.start();
            applications.finish();
        }
    }

    private static void assertAudited(Site site) {
        site.create("audited", Map.of());
        assertThat(FileTrees.containing(Site.auditLog(site.nodes().getFirst()), "audited"))
                .isNotEmpty();
    }

    /// The next site in the directory `area` fails only when the feature has caught up.
    private record OneFailureARound(Workload workload, String area, Allocations allocations) implements Workload {
        @Override
        public void round() throws IOException {
            allocations.permit(area);
            workload.round();
        }

        @Override
        public String name() {
            return workload.name();
        }

        @Override
        public void close() {
            workload.close();
        }
    }

    private record Turns(Site site, Allocations allocations, Topics topics, Applications applications) {
        /// `arm` lets the next site fail, once the node has recovered from the one before.
        void takeUntilFailed(List<String> expected, Runnable arm) throws IOException {
            long startMs = System.currentTimeMillis();
            long progressMs = startMs;
            SortedSet<String> failed = allocations.failedInPass();
            Set<String> checked = Set.of();
            arm.run();
            while (!failed.containsAll(expected)) {
                failed = allocations.failedInPass();
                nameTopics();
                topics.write();
                applications.assertNoneHasFailed();
                assertThat(System.currentTimeMillis() - progressMs)
                        .as("the wait for %s, with %s", without(expected, failed), applications)
                        .isLessThan(Deadline.ms());
                if (failed.equals(checked)) {
                    Pace.park(TimeUnit.MILLISECONDS.toNanos(50));
                    continue;
                }
                System.out.printf("%d ms: %s%n", System.currentTimeMillis() - startMs, without(failed, checked));
                topics.check();
                if (without(failed, checked).stream().anyMatch(expected::contains))
                    progressMs = System.currentTimeMillis();
                checked = failed;
                arm.run();
            }
            System.out.printf(
                    "chaos: %d of %d sites failed in %d s; %d failed calls so far; %s%n",
                    failed.size(),
                    allocations.all().size(),
                    (progressMs - startMs) / 1_000,
                    allocations.failures(),
                    applications);
        }

        /// Internal topics come with their first use.
        private void nameTopics() throws IOException {
            for (TopicListing topic : Clients.get(site.admin()
                    .listTopics(new ListTopicsOptions().listInternal(true))
                    .listings()))
                if (NAMED_TOPICS.contains(topic.name())) allocations.name(topic.topicId(), topic.name());
        }

        private static List<String> without(Collection<String> some, Set<String> others) {
            return some.stream().filter(each -> !others.contains(each)).toList();
        }
    }
}

package io.chronik.queues.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.share.QueueCounts;
import io.chronik.admin.share.QueuePartition;
import io.chronik.admin.share.QueueStatus;
import io.chronik.admin.share.QueueStatus.Result;
import io.chronik.admin.share.QueueStatusRequest;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.ResourcePermission;
import io.chronik.api.metrics.MetricFamilies;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

/// Of the topic `jobs`, node 1 leads partition 0, node 2 leads partition 1 and does not respond, and partition 2 has no
/// leader.
class QueueStatusReaderTest {
    private static final ClusterImage IMAGE = ClusterImage.EMPTY.apply(new Command.CreateTopic(
            "jobs", new Uuid(1, 1), List.of(ledBy(1), ledBy(2), ledBy(PartitionImage.NO_LEADER)), new TreeMap<>()));
    private static final Result FIVE_WAITING = Result.of(new QueueStatus(
            0, 5, new QueueCounts(5, 0, 0, 0, 0, 0, 0), Optional.of(7_000L), List.of(), Optional.empty(), List.of()));

    private final QueueStatusReader reader = new QueueStatusReader(
            () -> IMAGE,
            (node, request) -> node == 1
                    ? CompletableFuture.completedFuture(
                            Collections.nCopies(request.partitions().size(), FIVE_WAITING))
                    : CompletableFuture.failedFuture(new TimeoutException()));

    private record Describing(Set<String> names) implements ClientPermissions {
        @Override
        public KafkaPrincipal principal() {
            return KafkaPrincipal.ANONYMOUS;
        }

        @Override
        public boolean authorize(ResourcePermission requested) {
            return isAllowed(requested);
        }

        @Override
        public boolean isAllowed(ResourcePermission requested) {
            return requested.permission().operation() == AclOperation.DESCRIBE
                    && names.contains(requested.permission().type() + ":" + requested.name());
        }

        @Override
        public boolean isAllowedOnAny(ResourceType type, AclOperation operation) {
            return false;
        }
    }

    @Test
    void eachPartitionHasItsStatusOrTheReasonWhyNot() {
        assertThat(reader.read(jobs("g", 1, 0, 2, 3, -1, 0), 0))
                .containsExactly(
                        Result.failed("its leader, node 2, did not respond"),
                        FIVE_WAITING,
                        Result.failed("it has no leader; see `chronik health`"),
                        Result.failed("the partition does not exist"),
                        Result.failed("the partition does not exist"),
                        FIVE_WAITING);
    }

    @Test
    void aQueueWithAnUnavailablePartitionHasNoTotalsInTheMetrics() {
        var groups = new CoordinatedGroups(Map.of("g", 0), jobs("g", 0, 1), true);

        assertThat(new QueueMonitor(_ -> groups, reader).report().queues())
                .containsExactly(new QueueSummary("g", "jobs", Optional.empty(), Optional.empty(), Map.of(), 1));
    }

    @Test
    void theSeriesOfAScrapeAreBounded() {
        var partitions = IntStream.range(0, QueueMonitor.MAX_QUEUES + 7)
                .mapToObj(i -> new QueuePartition("g" + i, "jobs", 0))
                .toList();

        var report = new QueueMonitor(_ -> new CoordinatedGroups(Map.of(), partitions, true), reader).report();

        assertThat(report.queues()).hasSize(QueueMonitor.MAX_QUEUES);
        assertThat(report.omitted()).isEqualTo(7);
    }

    @Test
    void aQueueWhosePartitionsDoNotFitIsCountedAsOmittedAndNotReportedInPart() {
        int[] many = IntStream.range(0, QueueMonitor.MAX_PARTITIONS).toArray();
        var partitions = Stream.of(jobs("a", 0), jobs("b", many), jobs("c", 0))
                .flatMap(List::stream)
                .toList();

        var report = new QueueMonitor(_ -> new CoordinatedGroups(Map.of(), partitions, true), reader).report();

        assertThat(report.queues()).map(QueueSummary::group).containsExactly("a", "c");
        assertThat(report.omitted()).isOne();
    }

    @Test
    void aScrapeSaysThatTheCoordinatorDidNotListItsGroups() {
        var report = new QueueMonitor(_ -> new CoordinatedGroups(Map.of(), List.of(), false), reader).report();
        MetricFamilies families = new MetricFamilies();

        QueueMetrics.collect(families, report, Map.of());
        families.declareOmitted();

        assertThat(families.build().stream().<Object>flatMap(family -> family.getDataPoints().stream()))
                .anyMatch(point -> point instanceof GaugeSnapshot.GaugeDataPointSnapshot gauge
                        && gauge.getLabels().toString().contains("share_coordinator")
                        && gauge.getValue() == 1);
    }

    @Test
    void aClientNeedsDescribeOnTheGroupAndTheTopic() {
        var service = new QueueStatusService(reader);
        var request = new QueueStatusRequest(jobs("g", 0), 0);

        service.authorize(request, new Describing(Set.of("GROUP:g", "TOPIC:jobs")));
        assertThatThrownBy(() -> service.authorize(request, new Describing(Set.of("TOPIC:jobs"))))
                .isInstanceOf(GroupAuthorizationException.class);
        assertThatThrownBy(() -> service.authorize(request, new Describing(Set.of("GROUP:g"))))
                .isInstanceOf(TopicAuthorizationException.class);
    }

    @Test
    void aRequestForTooManyPartitionsIsRejected() {
        var request = new QueueStatusRequest(jobs("g", new int[QueueStatusRequest.MAX_PARTITIONS + 1]), 0);

        assertThatThrownBy(() -> new QueueStatusService(reader).handle(request, new Describing(Set.of())))
                .isInstanceOf(InvalidRequestException.class);
    }

    private static List<QueuePartition> jobs(String group, int... partitions) {
        return IntStream.of(partitions)
                .mapToObj(partition -> new QueuePartition(group, "jobs", partition))
                .toList();
    }

    private static PartitionImage ledBy(int leader) {
        return new PartitionImage(List.of(1, 2), List.of(1, 2), leader, 0, 0);
    }
}

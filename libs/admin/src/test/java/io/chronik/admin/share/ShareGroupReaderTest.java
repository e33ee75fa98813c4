package io.chronik.admin.share;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.ShareMemberAssignment;
import org.apache.kafka.clients.admin.ShareMemberDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ShareGroupReaderTest {
    private static final QueuePartition JOBS = new QueuePartition("workers", "jobs", 0);
    private static final QueuePartition MAILS = new QueuePartition("workers", "mails", 0);
    private static final List<ShareOffsets.Entry> OFFSETS =
            List.of(new ShareOffsets.Entry(JOBS, 5L, 7L, null), new ShareOffsets.Entry(MAILS, 9L, 30L, null));
    private static final ShareGroupDescription GROUP = new ShareGroupDescription(
            "workers",
            List.of(new ShareMemberDescription(
                    "m1",
                    Optional.empty(),
                    "app",
                    "/10.0.0.1",
                    new ShareMemberAssignment(Set.of(new TopicPartition("jobs", 10), new TopicPartition("jobs", 2))),
                    1)),
            GroupState.STABLE,
            new Node(1, "one", 9092),
            1,
            1);
    private static final QueueCounts RECORDS = new QueueCounts(3, 2, 1, 1, 0, 0, 4);
    private static final QueueStatus.Result OF_JOBS = QueueStatus.Result.of(new QueueStatus(
            5,
            20,
            RECORDS,
            Optional.of(61_500L),
            List.of(new QueueStatus.Hold(5, 5, "m1", 2, 99), new QueueStatus.Hold(6, 6, "gone", 1, 99)),
            Optional.empty(),
            List.of()));

    @Test
    void withoutTheExtensionKafkasFiguresRemain() {
        ShareGroupDetails group = ShareGroupReader.detailsOf(GROUP, OFFSETS, Map.of());

        assertThat(group.totalLag()).isEqualTo(37);
        assertThat(group.records()).isNull();
        assertThat(group.lagSeconds()).isNull();
        assertThat(group.partitions()).allMatch(row -> row.error() == null);
        assertThat(group.consumers().getFirst().assignment()).containsExactly("jobs:2,10");
    }

    @Test
    void aPartitionWhoseLeaderDoesNotRespondSaysSoAndIsInNoTotal() {
        ShareGroupDetails group = ShareGroupReader.detailsOf(
                GROUP, OFFSETS, Map.of(JOBS, OF_JOBS, MAILS, QueueStatus.Result.failed("no response")));

        assertThat(group.partitions().getLast().error()).isEqualTo("no response");
        assertThat(group.records()).isEqualTo(RECORDS);
        assertThat(group.totalLag()).isEqualTo(7);
        assertThat(group.lagSeconds()).isNull();
        assertThat(group.onTopic("jobs").lagSeconds()).isEqualTo(61);
    }

    @Test
    void aHoldNamesItsClientWhileThatIsAMember() {
        ShareGroupDetails group = ShareGroupReader.detailsOf(GROUP, OFFSETS, Map.of(JOBS, OF_JOBS));

        assertThat(group.partitions().getFirst().holds())
                .containsExactly(
                        new ShareGroupDetails.Hold(5, 5, 2, 99, "m1", "app", "/10.0.0.1"),
                        new ShareGroupDetails.Hold(6, 6, 1, 99, "gone", null, null));
    }
}

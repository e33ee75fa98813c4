package io.chronik.it.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.TempDirs;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.NewPartitions;

/// Stages the events that happen to a topic as a whole, or to its replicas.
final class TopicEvents {
    private TopicEvents() {}

    static Steps recreation(Row row) {
        return () -> {
            delete(row);
            row.createTopic();
            row.schemas().registerUnderTopic();
            row.writer().forgetLastWritten();
        };
    }

    static Steps undelete(Row row) {
        return () -> restore(row, "", false);
    }

    static Steps undeleteAs(Row row) {
        return () -> restore(row, "", true);
    }

    static Steps restore(Row row) {
        return () -> restore(row, " --backup", false);
    }

    static Steps restoreAs(Row row) {
        return () -> restore(row, " --backup", true);
    }

    static Steps restoreToTime(Row row) {
        AtomicLong timeMs = new AtomicLong();
        Runnable leadUp = () -> {
            timeMs.set(System.currentTimeMillis());
            row.writeAndFollow();
        };
        return Steps.of(
                () -> {}, leadUp, () -> restore(row, " --to-time " + Instant.ofEpochMilli(timeMs.get()), false));
    }

    private static void restore(Row row, String source, boolean renames) {
        String deleted = row.topic();
        delete(row);
        row.site().chronik("topic restore " + deleted + source + (renames ? " --as " + row.rename() : ""));
    }

    private static void delete(Row row) {
        row.site().run("topic delete " + row.topic()).expectSuccess();
        for (NodeProcess node : row.site().liveNodes())
            Site.await("the deletion")
                    .until(() ->
                            Site.http(node).get("/v1/topics/" + row.topic()).status() == 404);
    }

    static Steps addedPartition(Row row) {
        return () -> {
            int count = row.partitions().size() + 1;
            NewPartitions request = NewPartitions.increaseTo(count, List.of(Row.ALL_NODES));
            Clients.get(row.site()
                    .admin()
                    .createPartitions(Map.of(row.topic(), request))
                    .all());
            for (NodeProcess node : row.site().liveNodes())
                Site.await("the new partition")
                        .until(() -> Site.http(node)
                                        .get("/v1/topics/" + row.topic())
                                        .ok()
                                        .path("partitions")
                                        .size()
                                == count);
            row.writer().write(count - 1, "first-of-" + count, false);
        };
    }

    /// Each replica that is left has been copied afresh.
    static Steps movedReplicas(Row row) {
        return () -> {
            row.moveTo(List.of(1));
            row.moveTo(List.of(2));
            row.moveTo(List.of(1, 2));
        };
    }

    /// The followers' node returns without its replica, and then leads with the new copy.
    static Steps lostReplica(Row row) {
        return new Steps() {
            @Override
            public void happen() {
                for (String topic : List.of(row.topic(), row.deadLetters())) {
                    row.site().cluster().describe(topic);
                    Path replica = row.site().cluster().partitionDirectory(Site.ABSENT, topic, 0);
                    assertThat(replica).isDirectory();
                    TempDirs.delete(replica);
                }
            }

            @Override
            public void afterOutage() {
                row.moveTo(Row.ALL_NODES);
            }
        };
    }

    /// For an event that is all in its [Outage].
    static Steps moreRecords(Row row) {
        return Steps.of(() -> {}, () -> row.writer().write(row.site().cluster(), Writer.FEW), () -> {});
    }

    /// Nothing is written until the leader has forgotten all producers. Then one of them goes on.
    static Steps quietPastExpiry(Row row) {
        return new Steps() {
            private Runnable goOn = () -> {};

            @Override
            public void prepare() {
                row.moveTo(List.of(Site.FORGETFUL, 2, Site.ABSENT));
                row.configure(Map.of("chronik.iceberg.snapshot.retention.ms", "1000"));
                var producer = Writer.producer(row.site().cluster());
                long serial =
                        row.writer().write(producer, 0, "quiet-" + row.writer().nextSerial(), false);
                goOn = () -> {
                    try (producer) {
                        row.writer().write(producer, 0, "after-" + serial, false);
                    }
                };
            }

            @Override
            public void happen() {
                var options = new DescribeProducersOptions().brokerId(Site.FORGETFUL);
                // A client that has seen another leader would ask that one, whatever the options say.
                try (Admin admin = Clients.admin(row.site().cluster())) {
                    Site.await("the expiry of the producers")
                            .untilAsserted(() -> assertThat(
                                            Clients.get(admin.describeProducers(row.partitions(), options)
                                                    .all()))
                                    .allSatisfy((_, state) ->
                                            assertThat(state.activeProducers()).isEmpty()));
                }
                goOn.run();
            }
        };
    }
}

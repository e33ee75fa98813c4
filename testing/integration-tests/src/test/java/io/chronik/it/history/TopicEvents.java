package io.chronik.it.history;

import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.NewPartitions;

/// Stages the events that happen to a topic as a whole, to its replicas or to its groups.
final class TopicEvents {
    private TopicEvents() {}

    static Steps recreation(Row row) {
        return () -> {
            delete(row);
            row.createTopic();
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

    static Steps groupReset(Row row) {
        return () -> {
            for (String suffix : List.of("epoch", "plain", "lag"))
                row.site().chronik("group reset " + row.name() + "-" + suffix + " --to start");
            row.queue().resetToStart();
        };
    }
}

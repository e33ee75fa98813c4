package io.chronik.it.history;

import static io.chronik.it.history.Replicas.WITHOUT_NODE_1;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.registry.RegistryHttp;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/// Stages the events that change a log's start, its middle or its end.
final class LogEvents {
    private static final String DAY_MS = "86400000";

    private LogEvents() {}

    /// Node 2 is down while the last records are written, and then is the only replica.
    static Steps uncleanElection(Row row) {
        return Steps.of(() -> row.moveTo(WITHOUT_NODE_1), row::writeAndFollow, () -> {
            for (String topic : List.of(row.topic(), row.deadLetters())) Replicas.electUncleanly(row.site(), topic);
        });
    }

    /// The survivor has the followers' state but no replica, so the log continues from the backup.
    static Steps recovery(Row row) {
        return Steps.of(() -> row.moveTo(WITHOUT_NODE_1), row::writeAndFollow, () -> {});
    }

    static Steps clusterRestore(Row row) {
        return Steps.of(() -> {}, row::writeAndFollow, () -> {});
    }

    /// A link carries neither share groups nor the settings of tiers and tables.
    static Steps promotion(Row row) {
        return Steps.of(() -> {}, row::writeAndFollow, () -> {
            row.configure(Map.of());
            row.createQueues();
        });
    }

    static Steps compaction(Row row) {
        return () -> compact(row, false);
    }

    static Steps compactionOnAndOff(Row row) {
        return () -> {
            compact(row, true);
            row.configure(Map.of("cleanup.policy", "delete"));
        };
    }

    static Steps expiredTombstone(Row row) {
        return Steps.of(
                () -> row.configure(Map.of("cleanup.policy", "compact")),
                row::writeAndFollow,
                () -> compact(row, true));
    }

    /// Overwrites one key and deletes another. Once all replicas that run have compacted, the cleaner rests, so
    /// that the log stays as it is scanned.
    private static void compact(Row row, boolean expiresTombstone) {
        List<Entry> live = Entry.latest(row.entries());
        Entry overwritten = live.get(0);
        Entry deleted = live.get(1);
        row.reminders().resetToEnd();
        row.configure(Map.of(
                "cleanup.policy", "compact",
                "segment.ms", "100",
                "min.cleanable.dirty.ratio", "0",
                "min.compaction.lag.ms", "0",
                "max.compaction.lag.ms", "500",
                "delete.retention.ms", expiresTombstone ? "500" : DAY_MS));
        row.writer().write(overwritten.partition(), overwritten.key(), false);
        long tombstone = row.writer().write(deleted.partition(), deleted.key(), true);
        row.writer().write(deleted.partition(), deleted.key() + tombstone, false);
        List<Long> gone = new ArrayList<>(List.of(overwritten.serial(), deleted.serial()));
        if (expiresTombstone) gone.add(tombstone);
        row.site().backUp();
        Site.await("the compaction")
                .untilAsserted(
                        () -> assertThat(Entry.serials(Entry.scan(row.site().cluster(), row.topic())))
                                .doesNotContainAnyElementsOf(gone));
        for (int node : row.site().liveIds())
            for (TopicPartition partition : row.partitions()) {
                Path replica = row.site().cluster().partitionDirectory(node, row.topic(), partition.partition());
                Site.await("the compaction of " + replica)
                        .until(() -> gone.stream()
                                .allMatch(serial -> filesWith(replica, Entry.storedHeader(serial))
                                        .isEmpty()));
            }
        row.configure(Map.of(
                "segment.ms",
                DAY_MS,
                "min.compaction.lag.ms",
                DAY_MS,
                "max.compaction.lag.ms",
                DAY_MS,
                "delete.retention.ms",
                DAY_MS));
    }

    /// Damages a record on all replicas before the store has it. The scrub finds that before an outage, after which a
    /// leader would upload its intact copy from memory.
    static Steps skippedDamage(Row row) {
        Runnable leadUp = () -> {
            row.writeAndFollow();
            long serial = Collections.min(row.writer().lastWritten());
            Entry entry = row.entries().stream()
                    .filter(each -> each.serial() == serial)
                    .findFirst()
                    .orElseThrow();
            ClusterProcess cluster = row.site().cluster();
            for (int node : cluster.ids())
                filesWith(cluster.partitionDirectory(node, row.topic(), entry.partition()), entry.key())
                        .forEach(file -> damage(file, entry.key()));
            row.site().run("scrub start");
            Site.await("the damage on all replicas that run")
                    .until(() -> row.site()
                                    .run("scrub status")
                                    .out()
                                    .lines()
                                    .filter(line -> line.startsWith(row.topic()))
                                    .count()
                            >= row.site().liveNodes().size());
        };
        return Steps.alone(
                () -> row.moveTo(List.of(1, Site.ABSENT, 2)),
                leadUp,
                () -> row.site().chronik(skipCommand(row) + " --yes --force"));
    }

    /// While a replica is down, the status names the offsets but advises no command.
    private static String skipCommand(Row row) {
        Pattern range = Pattern.compile(row.topic() + " +\\d+ +\\d+ +\\d+");
        String status = Site.await("the scrub")
                .until(
                        () -> row.site().run("scrub status").out(),
                        text -> range.matcher(text).find());
        return "scrub skip "
                + range.matcher(status)
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group()
                        .replaceAll(" +", " ");
    }

    /// The followers wait at it, with a record behind it.
    static Steps longTransaction(Row row, boolean commits) {
        return new Steps() {
            private Runnable end = () -> {};

            @Override
            public void leadUp() {
                var producer = row.writer().transactionalProducer(row.site().cluster());
                List<Long> serials = row.writer().begin(producer);
                row.writer().write(0, "behind-" + serials.getFirst(), false);
                end = () -> {
                    try (producer) {
                        row.writer().end(producer, serials, commits);
                    }
                };
            }

            @Override
            public void happen() {
                end.run();
            }
        };
    }

    /// Leaves the topic empty.
    static Steps retention(Row row) {
        return () -> {
            Map<TopicPartition, Long> ends = row.offsets(OffsetSpec.latest());
            row.reminders().resetToEnd();
            allowDeletion(row);
            row.configure(Map.of("retention.ms", "1"));
            Site.await("retention")
                    .untilAsserted(
                            () -> assertThat(row.offsets(OffsetSpec.earliest())).isEqualTo(ends));
            row.configure(Map.of("retention.ms", "-1"));
        };
    }

    /// The new start is inside a batch.
    static Steps deleteRecords(Row row) {
        return () -> {
            Entry first = row.entries().getFirst();
            allowDeletion(row);
            row.site()
                    .chronik("topic trim %s -p %d --to %d --yes"
                            .formatted(row.topic(), first.partition(), first.offset() + 1));
        };
    }

    static Steps deleteAllRecords(Row row) {
        return () -> {
            allowDeletion(row);
            Map<TopicPartition, Long> ends = row.offsets(OffsetSpec.latest());
            ends.forEach((partition, end) -> row.site()
                    .chronik("topic trim %s -p %d --to %d --yes".formatted(row.topic(), partition.partition(), end)));
            row.writer().forgetLastWritten();
        };
    }

    private static void allowDeletion(Row row) {
        if (row.isCompacted()) row.configure(Map.of("cleanup.policy", "compact,delete"));
    }

    /// Switching it off deletes the records that are only in the store.
    static Steps tieringOffAndOn(Row row) {
        return Steps.of(() -> {}, row::writeAndFollow, () -> {
            Map<TopicPartition, Long> localStarts = row.offsets(OffsetSpec.earliestLocal());
            row.configure(Map.of("remote.storage.enable", "false", "remote.log.delete.on.disable", "true"));
            Site.await("the new log start")
                    .untilAsserted(
                            () -> assertThat(row.offsets(OffsetSpec.earliest())).isEqualTo(localStarts));
            row.configure(Map.of("remote.storage.enable", "true"));
        });
    }

    /// The store is unmounted until the table has failed to commit.
    static Steps storeOutage(Row row) {
        Path store = row.site().store();
        Path elsewhere = store.resolveSibling("unmounted");
        return Steps.alone(() -> {}, () -> {}, () -> {
            move(store, elsewhere);
            try {
                row.writer().write(row.site().cluster(), Writer.FEW);
                Site.await("a failing table").untilAsserted(() -> {
                    RegistryHttp.Reply reply = row.site().http().get("/v1/iceberg");
                    assertThat(reply.status() != 200 || reply.body().contains("failing"))
                            .as(reply.body())
                            .isTrue();
                });
            } finally {
                move(elsewhere, store);
            }
        });
    }

    /// The store loses a segment that the disks still have.
    static Steps lostObject(Row row) {
        return Steps.of(row::writeAndFollow, () -> {}, () -> {
            long serial = Collections.min(row.writer().lastWritten());
            List<Path> segments = filesWith(row.site().store(), row.name() + "-key-" + serial + ".").stream()
                    .filter(file -> !file.toString().contains("/iceberg/")
                            && !file.toString().contains("/parquet/"))
                    .toList();
            assertThat(segments).as("the objects with record %d", serial).isNotEmpty();
            segments.forEach(file -> assertThat(file.toFile().delete()).isTrue());
            row.site().backUp();
        });
    }

    private static List<Path> filesWith(Path directory, String text) {
        List<Path> found = new ArrayList<>();
        for (File file : Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0])) {
            if (file.isDirectory()) found.addAll(filesWith(file.toPath(), text));
            else if (contentOf(file.toPath()).contains(text)) found.add(file.toPath());
        }
        return found;
    }

    /// Empty if a node has just deleted the file.
    private static String contentOf(Path file) {
        try {
            return Files.readString(file, ISO_8859_1);
        } catch (NoSuchFileException _) {
            return "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void damage(Path file, String text) {
        try (RandomAccessFile segment = new RandomAccessFile(file.toFile(), "rw")) {
            segment.seek(contentOf(file).indexOf(text));
            segment.write('#');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void move(Path source, Path target) {
        try {
            Files.move(source, target);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

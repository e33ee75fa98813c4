package io.chronik.cli.record;

import io.chronik.admin.group.GroupConfig;
import io.chronik.admin.share.ShareGroupDetails;
import io.chronik.admin.share.ShareGroupLookup;
import io.chronik.admin.share.ShareGroupReader;
import io.chronik.admin.share.ShareOffsets;
import io.chronik.commands.client.StopSignal;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import io.chronik.protocol.Offsets;
import io.chronik.protocol.StartPoint;
import io.chronik.protocol.extension.ExtensionClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/// One run of `chronik consume --share`: it creates the group if need be, and joins it.
///
/// @param properties of any Kafka client
/// @param partitions all partitions of the topics to consume
record ShareConsumption(
        Admin admin,
        Map<String, Object> properties,
        String group,
        List<TopicPartition> partitions,
        Consumer<String> warnings) {
    private static final String OFFSET_RESET = "share.auto.offset.reset";
    private static final int MAX_RECORDS_PER_POLL = 100;

    /// A share consumer cannot choose where it starts, so a new group gets its start offsets before it is joined. By
    /// default that is the start of each partition, as for `consume -g`, unless the group has a setting of its own.
    void prepare(Optional<StartPoint> from) {
        try {
            ShareGroupLookup.find(admin, group)
                    .ifPresentOrElse(known -> warnAboutPosition(known, from), () -> create(from));
        } catch (Failure e) {
            if (e.getCause() instanceof GroupIdNotFoundException)
                throw new Failure("group " + group + " exists and is not a share group; choose another name", e);
            if (e.getCause() instanceof UnsupportedVersionException)
                throw new Failure("the cluster does not serve share groups: " + e.getMessage(), e);
            // Another consumer has created the group meanwhile.
            if (!(e.getCause() instanceof GroupNotEmptyException)) throw e;
        }
    }

    private void create(Optional<StartPoint> from) {
        if (from.isEmpty() && hasOwnOffsetReset()) return;
        Map<TopicPartition, Long> offsets = offsets().of(from.orElse(new StartPoint.Start()), partitions);
        AdminResults.await(admin.alterShareGroupOffsets(group, offsets).all());
    }

    private boolean hasOwnOffsetReset() {
        try {
            return new GroupConfig(admin, group)
                    .settings().stream()
                            .anyMatch(
                                    setting -> setting.isOwn() && setting.key().equals(OFFSET_RESET));
        } catch (Failure e) {
            if (e.getCause() instanceof AuthorizationException) return false;
            throw e;
        }
    }

    private void warnAboutPosition(ShareGroupDescription known, Optional<StartPoint> from) {
        if (from.isPresent())
            warnings.accept("--from has no effect, because group " + group + " exists; `chronik group reset` moves it");
        Set<String> added = topics();
        try (NodeClient client = new NodeClient(properties)) {
            ShareOffsets.of(client, known.coordinator(), List.of(group))
                    .forEach(entry -> added.remove(entry.id().topic()));
        }
        if (!added.isEmpty())
            warnings.accept("group " + group + " has not consumed " + String.join(", ", added)
                    + " before, and starts there as its setting " + OFFSET_RESET + " says (default: latest)");
    }

    /// Returns whether every acknowledgement was confirmed.
    ///
    /// @param limit the number of records to print
    boolean run(long limit, boolean exitAtEnd, Function<ShareConsumer<byte[], byte[]>, ShareConsumeLoop> loop) {
        try (StopSignal signal = new StopSignal(() -> {});
                NodeClient nodeClient = new NodeClient(properties);
                ExtensionClient extensions = new ExtensionClient(properties);
                ShareConsumer<byte[], byte[]> consumer = consumer(limit)) {
            ShareConsumeLoop.End end = exitAtEnd ? end(new ShareGroupReader(nodeClient, extensions)) : _ -> false;
            consumer.subscribe(topics());
            return loop.apply(consumer).run(end, signal::isReceived);
        } catch (KafkaException e) {
            throw new Failure(AdminResults.reason(e), e);
        }
    }

    /// A record that is fetched beyond the limit loses a delivery attempt. Small fetches keep those under 1 % of the
    /// limit. Below a limit of 200, only a fetch from another node that is in flight at the end takes one.
    private ShareConsumer<byte[], byte[]> consumer(long limit) {
        Map<String, Object> all = new HashMap<>(properties);
        all.put("group.id", group);
        all.put("share.acknowledgement.mode", "explicit");
        all.putIfAbsent("share.acquire.mode", "record_limit");
        all.putIfAbsent("max.poll.records", Math.clamp(limit / 100, 1, MAX_RECORDS_PER_POLL));
        all.put("allow.auto.create.topics", "false");
        return new KafkaShareConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private QueueEnd end(ShareGroupReader reader) {
        return new QueueEnd(
                offsets().ends(partitions),
                () -> rows(reader),
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                warnings);
    }

    /// Empty while the group is being created, or while its coordinator moves.
    private List<ShareGroupDetails.Row> rows(ShareGroupReader reader) {
        Optional<ShareGroupDescription> description = ShareGroupLookup.find(admin, group);
        try {
            return description
                    .map(known -> reader.details(List.of(known), 0).getFirst().partitions())
                    .orElse(List.of());
        } catch (Failure e) {
            if (e.getCause() instanceof RetriableException) return List.of();
            throw e;
        }
    }

    private Offsets offsets() {
        return new Offsets(admin, IsolationLevel.READ_UNCOMMITTED);
    }

    private Set<String> topics() {
        Set<String> topics = new TreeSet<>();
        partitions.forEach(partition -> topics.add(partition.topic()));
        return topics;
    }
}

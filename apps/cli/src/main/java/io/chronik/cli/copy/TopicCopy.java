package io.chronik.cli.copy;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.cluster.Topics;
import io.chronik.admin.group.PartitionsArgument;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.base.SchemaBinding;
import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.client.Converters;
import io.chronik.commands.output.Counted;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.Offsets;
import io.chronik.protocol.StartPoint;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik topic copy`.
@Command(
        name = "copy",
        aliases = "cp",
        description = {
            "Copy committed records to another topic, with their keys, headers and timestamps.",
            "The same command resumes a copy. It writes in transactions, so read_committed consumers see each record once."
        },
        footer = {
            "",
            "Examples:",
            "  chronik topic copy orders orders-v2",
            "  chronik topic copy orders sample --from @-1h --filter value.country=DE --drop-field customer.email",
        })
public final class TopicCopy extends ClientCommand {
    private static final long TRANSACTION_NS = 1_000_000_000;

    /// A new target has these of its source, so that it keeps the same records.
    private static final Set<String> INHERITED = Set.of(
            "cleanup.policy",
            "retention.ms",
            "retention.bytes",
            "max.message.bytes",
            "min.compaction.lag.ms",
            "delete.retention.ms",
            "message.timestamp.after.max.ms");

    /// The counts are those of this run.
    private record Copied(
            String source,
            String target,
            long copied,
            long skipped,
            Map<String, Long> droppedFields,
            boolean resumed,
            boolean dryRun) {}

    private record Target(Uuid id, int partitionCount, boolean isNew) {}

    @Parameters(index = "0", paramLabel = "SOURCE", description = "The topic to read.")
    private String source = "";

    @Parameters(
            index = "1",
            paramLabel = "TARGET",
            description = "The topic to write. It is created if it does not exist.")
    private String target = "";

    @Mixin
    private final CopyOptions options = new CopyOptions();

    @Option(
            names = "--to",
            paramLabel = StartPoint.SYNTAX,
            converter = Converters.ToStartPoint.class,
            description = "The first position that is not copied (default: the end when the command starts).")
    private StartPoint to = new StartPoint.End();

    @Option(names = "--append", description = "Begin a copy although the target has records.")
    private boolean append;

    @Option(
            names = {"-g", "--group"},
            paramLabel = "GROUP",
            description = "The consumer group and transactional id of the copy (default: TARGET.copy-of.SOURCE).")
    private @Nullable String group;

    @Option(names = "--accept-loss", description = "Go on although the source has lost records since the last run.")
    private boolean acceptsLoss;

    @Option(names = "--dry-run", description = "Read the records and count them, without writing anything.")
    private boolean dryRun;

    private long copied;
    private long skipped;

    @Override
    protected void checkUsage() {
        if (source.equals(target)) throw usage("the source and the target are the same topic");
        try {
            var _ = options.from();
            var _ = options.filter();
        } catch (IllegalArgumentException | Failure e) {
            throw usage(String.valueOf(e.getMessage()));
        }
    }

    @Override
    protected int run(Admin admin) {
        TopicDescription from = AdminResults.resultFor(source, Topics.named(admin, List.of(source)));
        List<TopicPartition> partitions = new PartitionsArgument(source, options.partitions()).in(from);
        Target into = findOrCreateTarget(admin, from);
        var consumer =
                new KafkaConsumer<>(consumerProperties(), new ByteArrayDeserializer(), new ByteArrayDeserializer());
        try (RegistryConnection registry = new RegistryConnection(connection.clientProperties(), output::warn);
                Producer<byte[], byte[]> producer = dryRun ? null : openProducer()) {
            // It ends an earlier run and its transaction, after which the progress is final.
            if (producer != null) producer.initTransactions();
            CopyProgress progress = progress(admin, from, into);
            Map<TopicPartition, OffsetAndMetadata> done = progress.done();
            var offsets = new Offsets(admin, IsolationLevel.READ_COMMITTED);
            if (done.isEmpty() && !append && !into.isNew) requireEmptyTarget(admin, into);
            // All of a partition that was added since the copy began is new.
            Map<TopicPartition, OffsetAndMetadata> starts = withEpochs(
                    admin, done.isEmpty() ? offsets.of(options.from(), partitions) : offsets.starts(partitions), done);
            var reader = new RangeReader(
                    consumer,
                    starts,
                    offsets.of(to, partitions),
                    connection.timeoutMs(),
                    loss -> onLoss(admin, from, loss));
            RecordChanges changes = options.changes(new RegistryClient(registry::send));
            if (done.isEmpty() && !append && !into.isNew && !options.isRaw() && !dryRun)
                bindEmptyTarget(admin, schemasIn(registry));
            CopiedSchemas schemas = schemasIn(registry);
            Consumer<ConsumerRecord<byte[], byte[]>> sender = sender(
                    options.isRaw() || (dryRun && into.isNew) ? _ -> {} : schemas::check,
                    CopyTarget.of(admin, target, into.partitionCount, output::warn),
                    new Placement(
                            from.partitions().size(),
                            into.partitionCount,
                            progress.keepsPartitions(),
                            options.repartitions()),
                    changes,
                    producer);
            do {
                if (producer != null) producer.beginTransaction();
                try {
                    for (long startNs = System.nanoTime();
                            !reader.isDone() && System.nanoTime() - startNs < TRANSACTION_NS; )
                        reader.poll().forEach(sender);
                } catch (Failure e) {
                    if (producer != null) abort(producer, e);
                    throw e;
                }
                if (producer == null) continue;
                requireSameTopic(admin, from);
                producer.sendOffsetsToTransaction(progress.commitOf(reader.positions()), consumer.groupMetadata());
                producer.commitTransaction();
            } while (!reader.isDone());
            report(changes, !done.isEmpty());
            return 0;
        } catch (KafkaException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            String advice = cause instanceof RecordTooLargeException
                    ? " Raise the max.message.bytes of " + target
                            + ", compress with -X compression.type=zstd, or above 64 MiB pass -X max.request.size=BYTES."
                    : "";
            throw new Failure(AdminResults.reason(cause) + advice, e);
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }

    /// Closing a producer whose transaction has no records would wait for the request timeout.
    private static void abort(Producer<byte[], byte[]> producer, Failure cause) {
        try {
            producer.abortTransaction();
        } catch (KafkaException e) {
            cause.addSuppressed(e);
        }
    }

    /// A position without a leader epoch gets the present one, by which a later truncation is noticed.
    private static Map<TopicPartition, OffsetAndMetadata> withEpochs(
            Admin admin, Map<TopicPartition, Long> starts, Map<TopicPartition, OffsetAndMetadata> done) {
        var ends = AdminResults.await(admin.listOffsets(starts.keySet().stream()
                        .collect(Collectors.toMap(partition -> partition, _ -> OffsetSpec.latest())))
                .all());
        Map<TopicPartition, OffsetAndMetadata> positions = new HashMap<>();
        starts.forEach((partition, start) -> {
            OffsetAndMetadata at = done.getOrDefault(partition, new OffsetAndMetadata(start));
            Optional<Integer> epoch = at.leaderEpoch().or(AdminResults.resultFor(partition, ends)::leaderEpoch);
            // Nothing precedes offset 0.
            positions.put(partition, new OffsetAndMetadata(at.offset(), epoch.filter(_ -> at.offset() > 0), ""));
        });
        return positions;
    }

    private void requireSameTopic(Admin admin, TopicDescription from) {
        if (Topics.existing(admin, List.of(source)).stream()
                .noneMatch(now -> now.topicId().equals(from.topicId())))
            throw new Failure("topic " + source + " was deleted while it was copied");
    }

    private void onLoss(Admin admin, TopicDescription from, String loss) {
        requireSameTopic(admin, from);
        if (!acceptsLoss) throw new Failure(loss + "; pass --accept-loss to go on");
        output.warn(loss);
    }

    private CopyProgress progress(Admin admin, TopicDescription from, Target into) {
        Map<TopicPartition, OffsetAndMetadata> stored = new HashMap<>(
                AdminResults.await(admin.listConsumerGroupOffsets(group()).partitionsToOffsetAndMetadata()));
        stored.values().removeIf(Objects::isNull);
        CopyProgress progress = CopyProgress.of(
                        List.of(from.topicId().toString(), into.id.toString()),
                        options.definition(),
                        !options.repartitions()
                                && into.partitionCount == from.partitions().size())
                .resumedFrom(group(), stored, group != null);
        if (progress.keepsPartitions() && options.repartitions())
            throw new Failure("this copy has kept partitions so far, so it cannot go on with --repartition");
        return progress;
    }

    private Consumer<ConsumerRecord<byte[], byte[]>> sender(
            Consumer<ConsumerRecord<byte[], byte[]>> schemaCheck,
            CopyTarget checks,
            Placement placement,
            RecordChanges changes,
            @Nullable Producer<byte[], byte[]> producer) {
        return record -> {
            if (!changes.includes(record)) {
                skipped++;
                return;
            }
            schemaCheck.accept(record);
            var copy = new ProducerRecord<>(
                    target,
                    placement.partitionOf(record),
                    record.timestamp() < 0 ? null : record.timestamp(),
                    record.key(),
                    changes.value(record),
                    changes.headers(record));
            checks.checkTimestamp(copy, System.currentTimeMillis());
            // A failure fails the transaction.
            if (producer != null) {
                var _ = producer.send(copy);
            }
            copied++;
        };
    }

    private Target findOrCreateTarget(Admin admin, TopicDescription from) {
        Optional<TopicDescription> existing =
                Topics.existing(admin, List.of(target)).stream().findFirst();
        if (existing.isPresent())
            return new Target(
                    existing.get().topicId(), existing.get().partitions().size(), false);
        Map<String, String> configs = new HashMap<>(Topics.settingsOf(admin, source));
        configs.keySet().retainAll(INHERITED);
        try (RegistryConnection registry = new RegistryConnection(connection.clientProperties(), output::warn)) {
            configs.putAll(schemasIn(registry).settingsOfTarget());
        } catch (Failure e) {
            if (!options.isRaw())
                throw new Failure(
                        "cannot look up the schemas of " + source + ": " + e.getMessage()
                                + " (--raw copies without them)",
                        e);
        }
        int count = from.partitions().size();
        try {
            return createTarget(admin, count, configs);
        } catch (Failure e) {
            String base = configs.remove(SchemaBinding.BASE_NAME);
            if (base == null || !(e.getCause() instanceof InvalidConfigurationException)) throw e;
            Target created = createTarget(admin, count, configs);
            output.warn("fields that the schemas of " + source + " have renamed keep their old names in " + target
                    + " until you finalize the cluster's upgrade and set " + SchemaBinding.BASE_NAME + "=" + base);
            return created;
        }
    }

    private CopiedSchemas schemasIn(RegistryConnection registry) {
        return new CopiedSchemas(new RegistryClient(registry::send), source, target, output::warn);
    }

    private void bindEmptyTarget(Admin admin, CopiedSchemas schemas) {
        schemas.missingSettings().forEach((name, value) -> {
            var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
            var resource = new ConfigResource(ConfigResource.Type.TOPIC, target);
            try {
                AdminResults.await(admin.incrementalAlterConfigs(Map.of(resource, List.of(change)))
                        .all());
            } catch (Failure e) {
                output.warn("could not set " + name + "=" + value + " on " + target + ": " + e.getMessage());
            }
        });
    }

    private Target createTarget(Admin admin, int count, Map<String, String> configs) {
        var topic = new NewTopic(target, Optional.of(count), Optional.empty()).configs(configs);
        var created = admin.createTopics(List.of(topic), new CreateTopicsOptions().validateOnly(dryRun));
        return new Target(AdminResults.await(created.topicId(target)), count, true);
    }

    /// Aborted records do not count, because a run that was killed before its first commit leaves some.
    private void requireEmptyTarget(Admin admin, Target into) {
        List<TopicPartition> partitions = IntStream.range(0, into.partitionCount)
                .mapToObj(partition -> new TopicPartition(target, partition))
                .toList();
        var offsets = new Offsets(admin, IsolationLevel.READ_COMMITTED);
        var consumer =
                new KafkaConsumer<>(consumerProperties(), new ByteArrayDeserializer(), new ByteArrayDeserializer());
        try {
            var reader = new RangeReader(
                    consumer,
                    withEpochs(admin, offsets.starts(partitions), Map.of()),
                    offsets.ends(partitions),
                    connection.timeoutMs(),
                    _ -> {});
            while (!reader.isDone())
                if (!reader.poll().isEmpty())
                    throw new Failure("topic " + target + " has records, and the group " + group()
                            + " has no progress of this copy; pass --append to add the records anyway");
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }

    private void report(RecordChanges changes, boolean isResumed) {
        output.show(
                new Copied(source, target, copied, skipped, changes.dropCounts(), isResumed, dryRun),
                out -> out.println((dryRun ? "Would copy " : "Copied ")
                        + Counted.of(copied, isResumed ? "further record" : "record") + " to " + target
                        + (skipped == 0 ? "." : "; the filter left out " + skipped + ".")));
        changes.filterHint().ifPresent(hint -> output.warn(hint.text()));
        changes.dropCounts().forEach((path, count) -> {
            if (count == 0 && copied > 0) output.warn("no record has the field " + path + "; check its spelling");
        });
    }

    private String group() {
        return Objects.requireNonNullElse(group, target + ".copy-of." + source);
    }

    private Map<String, Object> consumerProperties() {
        Map<String, Object> properties = connection.clientProperties();
        properties.put("group.id", group());
        properties.put("enable.auto.commit", "false");
        properties.put("allow.auto.create.topics", "false");
        properties.put("isolation.level", "read_committed");
        properties.put("auto.offset.reset", "none");
        return properties;
    }

    private Producer<byte[], byte[]> openProducer() {
        Map<String, Object> properties = connection.producerProperties();
        properties.put("transactional.id", group());
        properties.putIfAbsent("compression.type", "lz4");
        properties.putIfAbsent("batch.size", 256 << 10);
        return new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer());
    }
}

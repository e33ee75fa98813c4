package io.chronik.cli.record;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.cluster.Topics;
import io.chronik.admin.group.PartitionsArgument;
import io.chronik.admin.record.Filter;
import io.chronik.admin.record.FilterHint;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.RecordEncoders;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaCache;
import io.chronik.commands.client.BaseCommand;
import io.chronik.commands.client.ConnectionOptions;
import io.chronik.commands.client.Converters;
import io.chronik.commands.output.OneLine;
import io.chronik.commands.output.Terminal;
import io.chronik.protocol.Failure;
import io.chronik.protocol.Offsets;
import io.chronik.protocol.StartPoint;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik consume`. By default it assigns the partitions itself, starts at `--from` and commits nothing. With
/// `-g` it joins a consumer group and commits what it has printed, and with `--share` a share group.
@Command(
        name = "consume",
        description = {
            "Consume records from topics and print them.",
            "Prints one JSON object per record, only the value (-o text), or a custom format (-f).",
            "Keys and values with an Avro, Protobuf or JSON schema from the registry are printed and filtered as JSON."
        },
        footer = {
            "",
            "Examples:",
            "  chronik consume orders                       print all records, then wait for more",
            "  chronik consume orders --from -10 -e         the last ten of each partition, then exit",
            "  chronik consume orders --from @-1h -n 5      five records from the last hour",
            "  chronik consume orders --from @2026-11-23T10:00:00Z -p 0,2",
            "  chronik consume orders -e --filter 'value.status=paid OR declined'",
            "  chronik consume orders -g billing -o text    as a member of a group, values only",
            "  chronik consume jobs --share -g workers      take records from a queue",
            "  chronik consume jobs --share -g workers -n 1 --ack reject",
            "  chronik consume orders -e -f '%%t [%%p] %%o %%k: %%s\\n'",
        })
public final class ConsumeCommand extends BaseCommand {
    /// Kafka's `isolation.level` values.
    enum Isolation {
        read_uncommitted,
        read_committed
    }

    /// What a share consumer does with a record that it has printed.
    enum Acknowledgement {
        accept,
        release,
        reject
    }

    /// The ways to print a record.
    enum Format {
        json,
        text
    }

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Parameters(paramLabel = "TOPIC", arity = "1..*", description = "Topic names.")
    private List<String> topics = List.of();

    @Option(
            names = {"--from"},
            paramLabel = StartPoint.SYNTAX,
            defaultValue = "start",
            converter = Converters.ToStartPoint.class,
            description = {
                "Where to start (default: ${DEFAULT-VALUE}). -N is N records before the end of each"
                        + " partition. @timestamp is milliseconds since the epoch, 2026-11-23,"
                        + " 2026-11-23T10:00:00Z or @-90m. With -g, only start and end are allowed, and they apply"
                        + " to partitions without a committed offset. With --share, it applies only if the group"
                        + " does not exist yet."
            })
    private StartPoint from = new StartPoint.Start();

    @Option(
            names = {"-n", "--num", "--max-messages"},
            paramLabel = "COUNT",
            description = "Exit after this many records.")
    private long count = Long.MAX_VALUE;

    @Option(
            names = {"-e", "--exit-at-end"},
            description = "Exit after reaching the end offsets that the partitions had when the command started."
                    + " With --share, also exit when no record can be delivered now.")
    private boolean exitAtEnd;

    @Option(
            names = {"-g", "--group"},
            paramLabel = "GROUP",
            description = "Consume as a member of this consumer group, and commit the offsets of printed records.")
    private @Nullable String group;

    @Option(
            names = "--share",
            description = "Consume the topics as a queue: -g names a share group, and each record is acknowledged"
                    + " once it is printed. Records that were fetched but not printed are released.")
    private boolean share;

    @Option(
            names = "--ack",
            paramLabel = "accept|release|reject",
            defaultValue = "accept",
            description = "How --share acknowledges a printed record: as done, to be delivered again, or as a dead"
                    + " letter (default: ${DEFAULT-VALUE}). A release uses up a delivery attempt; to only look at the"
                    + " records, consume without --share.")
    private Acknowledgement acknowledgement = Acknowledgement.accept;

    @Option(
            names = {"--group-protocol"},
            paramLabel = "classic|consumer",
            defaultValue = "classic",
            description = "The consumer group protocol (default: ${DEFAULT-VALUE}; consumer is KIP-848).")
    private String groupProtocol = "classic";

    @Option(
            names = {"-p", "--partitions"},
            paramLabel = "N",
            split = ",",
            description = "Only consume these partitions.")
    private List<Integer> partitions = List.of();

    @Option(
            names = {"--filter"},
            paramLabel = "FILTER",
            description = "Only print records that match this filter. The syntax is the console's: TEXT,"
                    + " key:TEXT, header.NAME:TEXT, value.FIELD=TEXT and /REGEX/, joined by spaces or OR."
                    + " With -g, the offsets of skipped records are committed too.")
    private String filter = "";

    @Option(
            names = {"--isolation"},
            paramLabel = "read_uncommitted|read_committed",
            defaultValue = "read_uncommitted",
            description = "The isolation level. read_committed hides the records of open and aborted transactions"
                    + " (default: ${DEFAULT-VALUE}).")
    private Isolation isolation = Isolation.read_uncommitted;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "json|text",
            defaultValue = "json",
            description = "Print one JSON object per record, or only its value (default: ${DEFAULT-VALUE}).")
    private Format format = Format.json;

    @Option(
            names = {"-f", "--format"},
            paramLabel = "FORMAT",
            description = "Print each record with a kcat format string: %%t topic, %%p partition, %%o offset, %%T"
                    + " timestamp, %%k key, %%s value, %%K key size, %%S value size, %%h headers, \\n newline.")
    private @Nullable String template;

    @Option(names = "--raw", description = "Print and filter the stored bytes, also of records that have a schema.")
    private boolean raw;

    @Option(
            names = "--typed",
            description =
                    "Print records as filters, SQL and search read them: with the names and defaults of the latest"
                            + " schema, and with Kafka Connect's decimals and times decoded.")
    private boolean typed;

    @Option(names = "--debug", description = "Print stack traces and the Kafka client's log.")
    @SuppressWarnings("unused") // ErrorReporter looks for it in the arguments
    private boolean debug;

    @Override
    public Integer call() {
        checkOptions();
        if (count == 0) {
            return 0;
        }
        RecordSelection selection = new RecordSelection(parsedFilter(), this::printHint);
        RecordPrinter printer = new RecordPrinter(rendering(), Terminal.OUT.stream());
        if (share && group != null) {
            return consumeQueue(group, printer) ? 0 : 1;
        }
        Map<String, Object> properties = properties();
        try (Admin admin = Admin.create(properties)) {
            List<TopicPartition> selected = selectPartitions(admin);
            Offsets offsets =
                    new Offsets(admin, IsolationLevel.valueOf(isolation.name().toUpperCase(Locale.ROOT)));
            // Read the end offsets first, so that every record that exists when the command starts is printed.
            EndOffsetTracker ends = exitAtEnd ? EndOffsetTracker.at(offsets.ends(selected)) : EndOffsetTracker.never();
            try (Consumer<byte[], byte[]> consumer = new KafkaConsumer<>(properties);
                    RegistryConnection registry = new RegistryConnection(properties, this::warn)) {
                ConsumeLoop loop = new ConsumeLoop(consumer, decoder(registry), selection, printer, ends, count);
                if (group == null) {
                    loop.readFrom(offsets.of(from, selected));
                } else {
                    loop.readAsMember(topics);
                }
            }
        }
        return 0;
    }

    private boolean consumeQueue(String shareGroup, RecordPrinter printer) {
        Map<String, Object> properties = connection.clientProperties();
        AcknowledgeType type = AcknowledgeType.valueOf(acknowledgement.name().toUpperCase(Locale.ROOT));
        try (Admin admin = Admin.create(properties);
                RegistryConnection registry = new RegistryConnection(properties, this::warn)) {
            var queue = new ShareConsumption(admin, properties, shareGroup, selectPartitions(admin), this::warn);
            queue.prepare(isGiven("--from") ? Optional.of(from) : Optional.empty());
            return queue.run(
                    count,
                    exitAtEnd,
                    consumer -> new ShareConsumeLoop(consumer, decoder(registry), printer, type, count, this::warn));
        }
    }

    private Filter parsedFilter() {
        try {
            return filter.isEmpty() ? Filter.ALL : Filter.parse(filter);
        } catch (Failure e) {
            throw usage("--filter: " + e.getMessage());
        }
    }

    /// The connection to the registry is opened by the first record that seems to have a schema.
    private ConsumeDecoder decoder(RegistryConnection registry) {
        if (raw && typed) throw new Failure("--raw prints the stored bytes, so it cannot be combined with --typed");
        RegistryClient client = new RegistryClient(registry::send);
        RecordDecoder decoder =
                raw ? RecordDecoder.NONE : new RecordDecoder(client, new SchemaCache(), System::currentTimeMillis);
        boolean printsJson = template == null && format == Format.json;
        return new ConsumeDecoder(
                decoder, typed, printsJson ? Optional.of(new RecordEncoders(client)) : Optional.empty(), this::warn);
    }

    private void printHint(FilterHint hint) {
        warn(hint.text() + hint.filter().map(" Try: "::concat).orElse(""));
    }

    private void warn(String message) {
        PrintWriter err = spec.commandLine().getErr();
        err.println("chronik: " + OneLine.of(message));
        err.flush();
    }

    private void checkOptions() {
        if (share) {
            checkShareOptions();
        } else if (isGiven("--ack")) {
            throw usage("--ack applies only to --share");
        }
        if (group != null && !partitions.isEmpty()) {
            throw usage("-g and -p cannot be combined, because the consumer group assigns the partitions");
        }
        if (group != null && !share && !(from instanceof StartPoint.Start || from instanceof StartPoint.End)) {
            throw usage("with -g, --from must be start or end; use `chronik group reset` to move the group to"
                    + " another position");
        }
        if (count < 0) {
            throw usage("-n must not be negative");
        }
    }

    private void checkShareOptions() {
        if (group == null || group.isBlank()) {
            throw usage("--share needs the name of a share group; pass -g GROUP");
        }
        rejectWithShare("--partitions", "the group assigns the partitions");
        rejectWithShare("--filter", "the group would lose the records that do not match");
        rejectWithShare("--group-protocol", "share groups have only one protocol");
        rejectWithShare(
                "--isolation",
                "the isolation level belongs to the group; set share.isolation.level with `chronik group config`");
    }

    private void rejectWithShare(String option, String reason) {
        if (isGiven(option)) throw usage("--share and " + option + " cannot be combined, because " + reason);
    }

    private RecordPrinter.Rendering rendering() {
        if (template != null) {
            RecordFormat compiled = new RecordFormat(template);
            return shown -> compiled.print(shown.record());
        }
        return format == Format.json ? RecordPrinter.JSON : RecordPrinter.VALUE;
    }

    private Map<String, Object> properties() {
        Map<String, Object> properties = connection.clientProperties();
        properties.put("key.deserializer", ByteArrayDeserializer.class.getName());
        properties.put("value.deserializer", ByteArrayDeserializer.class.getName());
        properties.put("allow.auto.create.topics", "false");
        properties.put("enable.auto.commit", "false");
        properties.put("isolation.level", isolation.name());
        if (group == null) {
            // Report records that were deleted at the position (retention, DeleteRecords) instead of skipping them.
            properties.put("auto.offset.reset", "none");
        } else {
            properties.put("group.id", group);
            properties.put("group.protocol", groupProtocol);
            properties.put("auto.offset.reset", from instanceof StartPoint.End ? "latest" : "earliest");
        }
        return properties;
    }

    private List<TopicPartition> selectPartitions(Admin admin) {
        return Topics.named(admin, topics).values().stream()
                .flatMap(topic -> new PartitionsArgument(topic.name(), partitions).in(topic).stream())
                .toList();
    }
}

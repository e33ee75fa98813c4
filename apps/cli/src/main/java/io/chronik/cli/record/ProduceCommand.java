package io.chronik.cli.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.cluster.Topics;
import io.chronik.admin.load.InputFile;
import io.chronik.admin.load.RecordSource;
import io.chronik.admin.schema.RecordEncoders;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.cli.copy.CopyTarget;
import io.chronik.commands.client.ConnectedCommand;
import io.chronik.commands.client.Converters;
import io.chronik.commands.output.Terminal;
import io.chronik.host.text.TextFile;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik produce`.
@Command(
        name = "produce",
        description = "Produce each line of standard input, or each row of a CSV file, as a record.",
        footer = {
            "",
            "Byte-order marks and Windows line endings are removed, and UTF-16 is converted to UTF-8.",
            "Use --raw to keep every byte. With -K, empty lines are skipped.",
            "",
            "Examples:",
            "  echo hello | chronik produce greetings",
            "  printf 'k1:v1\\nk2:v2\\n' | chronik produce greetings -K :",
            "  chronik produce logs -H host=web1 -z zstd -q < access.log",
            "  echo remind | chronik produce jobs --delay 10m         due for share groups in ten minutes",
            "  echo '{\"id\":1}' | chronik produce orders --schema      encode with the subject orders-value",
            "  chronik produce sales --csv -f sales.csv --key-column id -q",
            "  chronik consume orders -e | chronik produce orders-copy --records -q",
            "",
            "Exits with 1 if any record was not acknowledged.",
        })
public final class ProduceCommand extends ConnectedCommand {
    /// Kafka's compression codecs, spelled as users type them.
    enum Compression {
        none,
        gzip,
        snappy,
        lz4,
        zstd
    }

    @Parameters(paramLabel = "TOPIC", description = "The topic name.")
    private String topic = "";

    @Option(
            names = {"-K", "--key-delimiter"},
            paramLabel = "DELIMITER",
            description = "Split each line into key and value at this delimiter. \\t means a tab.")
    private String keyDelimiter = "";

    @Option(
            names = {"-k", "--key"},
            paramLabel = "KEY",
            description = "Use this key for every record.")
    private @Nullable String key;

    @Option(
            names = {"-H", "--header"},
            paramLabel = "NAME=VALUE",
            description = "Add this header to every record. Can be repeated, also with the same name.")
    private List<String> headers = List.of();

    @Option(
            names = "--delay",
            paramLabel = "DURATION",
            converter = Converters.ToDuration.class,
            description = "Make each record due after this time, such as 90s or 2h, with the header " + DueHeader.NAME
                    + ". Share groups with chronik.share.delay.enable=true hold it back until then; all other"
                    + " consumers get it at once.")
    private @Nullable Duration delay;

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "N",
            description = "Send all records to this partition (default: chosen by key).")
    private @Nullable Integer partition;

    @Option(
            names = {"--acks", "-a"},
            paramLabel = "all|1|0",
            defaultValue = "all",
            description = "The acknowledgments to wait for: all in-sync replicas, the leader, or none (default:"
                    + " ${DEFAULT-VALUE}).")
    private String acks = "all";

    @Option(
            names = {"-z", "--compression"},
            paramLabel = "none|gzip|snappy|lz4|zstd",
            defaultValue = "none",
            description = "The compression codec (default: ${DEFAULT-VALUE}).")
    private Compression compression = Compression.none;

    @Option(
            names = {"-Z", "--tombstone"},
            description = "Send empty values as null (tombstones), which delete the key in a compacted topic.")
    private boolean tombstone;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Read this file instead of standard input.")
    private @Nullable Path file;

    @Option(names = "--raw", description = "Treat the input as bytes: only the line feed is removed from each record.")
    private boolean raw;

    @Option(
            names = {"-q", "--quiet"},
            description = "Print one summary line instead of one line per record.")
    private boolean quiet;

    @Option(
            names = "--records",
            description = "Read the JSON that `chronik consume` prints, and produce each record with its key, headers,"
                    + " timestamp and partition.")
    private boolean wholeRecords;

    @Option(names = "--repartition", description = "With --records: place records by their keys instead.")
    private boolean repartition;

    @Mixin
    private final EncodingOptions encoding = new EncodingOptions();

    @Mixin
    private final FormatOptions format = new FormatOptions();

    @Override
    public Integer call() {
        checkOptions();
        Supplier<List<Header>> parsedHeaders = headersOfRecord();
        ProduceReport report = new ProduceReport(output, quiet);
        Failure stopped = null;
        long firstNonUtf8Line = 0;
        try (InputStream in = open();
                Producer<byte[], byte[]> producer = new KafkaProducer<>(properties())) {
            LineEncoder encoder = encoding.encoder(topic, connection::clientProperties, output::warn);
            if (wholeRecords) {
                stopped = sendRecords(producer, in, parsedHeaders, report);
            } else if (format.readsWholeInput()) {
                try (InputFile input = format.read(in)) {
                    stopped = sendLines(producer, checkedRecords(input, encoder), parsedHeaders, report);
                } catch (Failure invalid) {
                    stopped = invalid;
                }
            } else {
                LineRecordReader reader = new LineRecordReader(in, syntax());
                stopped = sendLines(producer, () -> nextLine(reader, encoder), parsedHeaders, report);
                firstNonUtf8Line = reader.firstLineOfNoText();
            }
        } catch (IOException e) {
            throw new Failure("cannot read " + e.getMessage(), e);
        }
        // The producer is closed, so every record has completed.
        summarize(report);
        if (firstNonUtf8Line > 0 && !encoding.encodesValues()) {
            output.err()
                    .println("chronik: line " + firstNonUtf8Line
                            + " is not valid UTF-8, and its bytes were produced unchanged; save the text as UTF-8,"
                            + " or pass --raw for binary data");
        }
        if (stopped != null) {
            throw new Failure(
                    (file == null ? "" : file + ", ") + stopped.getMessage()
                            + (format.readsWholeInput() ? " (records produced: " : " (records produced before it: ")
                            + report.acknowledged() + ")",
                    stopped);
        }
        report.firstFailure().ifPresent(failure -> {
            throw new Failure(report.failed() + " of " + (report.failed() + report.acknowledged()) + " records failed: "
                    + new ProduceErrors(connection).reason(failure.record(), failure.error()));
        });
        return 0;
    }

    private void checkOptions() {
        format.misuse().ifPresent(reason -> {
            throw usage(reason);
        });
        boolean shapesRecords = raw || tombstone || key != null || !keyDelimiter.isEmpty();
        if (wholeRecords
                && (shapesRecords || format.readsWholeInput() || encoding.encodesKeys() || encoding.encodesValues()))
            throw usage(
                    "--records takes keys and values from its input; leave out the options for formats, keys and schemas");
        if (repartition && (!wholeRecords || partition != null))
            throw usage("--repartition needs --records, without -p");
        if (format.readsWholeInput() && (raw || tombstone || !keyDelimiter.isEmpty())) {
            throw usage("--csv and --jsonl cannot be combined with --raw, -K or -Z");
        }
        if (format.hasKeyColumn() && key != null) throw usage("pass either --key-column or -k");
        if (encoding.encodesKeys() && key == null && keyDelimiter.isEmpty() && !format.hasKeyColumn()) {
            throw usage("a key schema needs keys; pass -K or -k");
        }
    }

    private Optional<LineRecordReader.Line> nextLine(LineRecordReader reader, LineEncoder encoder) {
        for (Optional<LineRecordReader.Line> line = reader.next(); line.isPresent(); line = reader.next()) {
            Optional<LineRecordReader.Line> record =
                    encoder.encode(line.get(), reader.lineNumber(), !keyDelimiter.isEmpty());
            if (record.isPresent()) return record;
        }
        return Optional.empty();
    }

    /// @throws Failure if any record is not valid
    private Supplier<Optional<LineRecordReader.Line>> checkedRecords(InputFile input, LineEncoder encoder) {
        byte[] fixedKey = key == null ? null : encoder.encodeKey(key);
        List<String> notices = new ArrayList<>();
        RecordSource records = format.records(input, encoder, notices::add);
        records.check();
        notices.forEach(notice -> output.err().println("chronik: " + notice));
        RecordSource.Cursor cursor = records.open();
        return () -> cursor.next()
                .map(entry -> new LineRecordReader.Line(fixedKey == null ? entry.key() : fixedKey, entry.value()));
    }

    private Supplier<List<Header>> headersOfRecord() {
        List<Header> given = parseHeaders(headers);
        if (delay == null) return () -> given;
        if (given.stream().anyMatch(header -> header.key().equals(DueHeader.NAME))) {
            throw usage("pass either --delay or -H " + DueHeader.NAME);
        }
        DueHeader due = new DueHeader(delay);
        try (Admin admin = connection.admin()) {
            due.checkRetention(admin, topic);
        }
        return () -> due.addedTo(given, System.currentTimeMillis());
    }

    private @Nullable Failure sendRecords(
            Producer<byte[], byte[]> producer, InputStream in, Supplier<List<Header>> headers, ProduceReport report)
            throws IOException {
        try (Admin admin = connection.admin();
                RegistryConnection registry = new RegistryConnection(connection.clientProperties(), output::warn)) {
            var encoders = new RecordEncoders(new RegistryClient(registry::send), topic);
            boolean keepsPartition = partition == null && !repartition;
            OptionalInt highest;
            try {
                highest = checkFile(encoders);
            } catch (Failure invalid) {
                return invalid;
            }
            boolean isNew = Topics.existing(admin, List.of(topic)).isEmpty();
            if (isNew)
                AdminResults.await(admin.createTopics(List.of(new NewTopic(topic, Optional.empty(), Optional.empty())))
                        .all());
            CopyTarget target = CopyTarget.of(admin, topic, partitionCount(producer), output::warn);
            if (isNew) target.growWith(admin);
            if (keepsPartition) highest.ifPresent(target::requirePartition);
            RecordLines lines = new RecordLines(in, topic, encoders);
            return sendAll(
                    producer,
                    () -> lines.next().map(read -> {
                        if (keepsPartition) target.checkPartition(read);
                        target.checkTimestamp(read, System.currentTimeMillis());
                        headers.get().forEach(read.headers()::add);
                        return keepsPartition
                                ? read
                                : new ProducerRecord<>(
                                        topic, partition, read.timestamp(), read.key(), read.value(), read.headers());
                    }),
                    report);
        }
    }

    /// Returns the highest partition that the file names. A pipe can be read only once, and is not checked.
    private OptionalInt checkFile(RecordEncoders encoders) throws IOException {
        if (file == null || !Files.isRegularFile(file)) return OptionalInt.empty();
        try (InputStream again = open()) {
            return Stream.generate(new RecordLines(again, topic, encoders)::next)
                    .takeWhile(Optional::isPresent)
                    .flatMap(read -> read.map(ProducerRecord::partition).stream())
                    .mapToInt(Integer::intValue)
                    .max();
        }
    }

    /// It waits for a new topic.
    private int partitionCount(Producer<byte[], byte[]> producer) {
        try {
            return producer.partitionsFor(topic).size();
        } catch (KafkaException e) {
            throw new Failure(new ProduceErrors(connection).reason(new ProducerRecord<>(topic, new byte[0]), e), e);
        }
    }

    private @Nullable Failure sendLines(
            Producer<byte[], byte[]> producer,
            Supplier<Optional<LineRecordReader.Line>> lines,
            Supplier<List<Header>> headers,
            ProduceReport report) {
        return sendAll(
                producer,
                () -> lines.get()
                        .map(line -> new ProducerRecord<>(topic, partition, line.key(), line.value(), headers.get())),
                report);
    }

    /// Sends records until the input ends. Returns a failure such as a malformed line instead of throwing it, so
    /// that the earlier records are still completed and reported.
    private static @Nullable Failure sendAll(
            Producer<byte[], byte[]> producer,
            Supplier<Optional<ProducerRecord<byte[], byte[]>>> records,
            ProduceReport report) {
        try {
            for (var record = records.get(); record.isPresent(); record = records.get()) {
                report.onSent();
                send(producer, record.get(), report);
                if (report.failed() > 0) {
                    return null;
                }
            }
            return null;
        } catch (Failure malformed) {
            return malformed;
        }
    }

    private static void send(
            Producer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> record, ProduceReport report) {
        try {
            var _ = producer.send(record, (metadata, error) -> report.onCompletion(record, metadata, error));
        } catch (RuntimeException e) {
            report.onFailure(record, e);
        }
    }

    private void summarize(ProduceReport report) {
        if (quiet) {
            output.show(
                    Map.of("topic", topic, "produced", report.acknowledged()),
                    out -> out.println("Produced " + report.acknowledged() + " records to " + topic));
        }
        output.out().flush();
    }

    private Map<String, Object> properties() {
        Map<String, Object> properties = connection.producerProperties();
        properties.putIfAbsent("acks", acks);
        properties.putIfAbsent("compression.type", compression.name());
        properties.putIfAbsent("delivery.timeout.ms", 2 * connection.timeoutMs());
        properties.put("key.serializer", ByteArraySerializer.class.getName());
        properties.put("value.serializer", ByteArraySerializer.class.getName());
        return properties;
    }

    private LineRecordReader.Syntax syntax() {
        byte[] delimiter = keyDelimiter.replace("\\t", "\t").getBytes(UTF_8);
        LineRecordReader.Lines lines = raw ? LineRecordReader.Lines.RAW : LineRecordReader.Lines.TEXT;
        return new LineRecordReader.Syntax(lines, delimiter, key == null ? null : key.getBytes(UTF_8), tombstone);
    }

    private InputStream open() throws IOException {
        if (file == null && Terminal.isInputTyped()) {
            output.err().println("Type one record per line. Press Ctrl-D to finish.");
            output.err().flush();
        }
        return file == null ? System.in : TextFile.open(file);
    }

    static List<Header> parseHeaders(List<String> texts) {
        List<Header> headers = new ArrayList<>();
        for (String text : texts) {
            int at = text.indexOf('=');
            if (at < 1) {
                throw new Failure("-H " + text + ": expected NAME=VALUE");
            }
            headers.add(new RecordHeader(
                    text.substring(0, at), text.substring(at + 1).getBytes(UTF_8)));
        }
        return headers;
    }
}

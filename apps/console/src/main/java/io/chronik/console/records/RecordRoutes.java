package io.chronik.console.records;

import static io.chronik.console.api.TopicRoutes.TOPIC;
import static io.chronik.http.AccessLevel.READ;
import static io.chronik.http.AccessLevel.WRITE;
import static java.util.Objects.requireNonNullElse;

import io.chronik.admin.record.Filter;
import io.chronik.admin.record.FilterHint;
import io.chronik.admin.record.FoundRecord;
import io.chronik.admin.record.NewRecord;
import io.chronik.admin.record.PartitionSource;
import io.chronik.admin.record.Search;
import io.chronik.admin.schema.RecordEncoders;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.console.client.ClientPool;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.http.ResponseBuffers;
import io.chronik.http.Route;
import io.chronik.http.Route.BodyType;
import io.chronik.http.protocol.Response;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.JsonObject;
import io.chronik.protocol.NodeClient;
import io.chronik.protocol.Offsets;
import io.chronik.protocol.StartPoint;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;

/// Searching, reading, exporting and producing records. A search keeps no state between requests: each response has a
/// cursor from which the next request continues.
public final class RecordRoutes {
    private static final int PREVIEW_BYTES = 1_024;
    private static final int MAX_RECORDS = 1_000;
    private static final long DEFAULT_SCAN_BYTES = 1L << 30;
    private static final long DEFAULT_SCAN_MS = 10_000;
    private static final long MAX_SCAN_MS = 30_000;
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);

    private static final Parameter FORMAT = Parameter.choice("format", "JSON lines or CSV.", "jsonl", "csv");

    private static final List<Parameter> SEARCH = List.of(
            TOPIC,
            Parameter.text("from", "The start: `newest` (default), `oldest`, `end`, an offset, `-N` or `@TIME`."),
            Parameter.text("direction", "`older` or `newer`. Default: `older` from `newest`, otherwise `newer`."),
            Parameter.of(
                    "cursor",
                    Parameter.Type.LONG_TEXT,
                    "The `cursor` of the previous response, to continue from there."),
            Parameter.integer("partition", "Searches only this partition."),
            Parameter.text("filter", "A filter, as for `chronik consume --filter`."),
            TopicLeaders.ISOLATION,
            TopicLeaders.RAW,
            Parameter.integer("limit", "The maximum number of records, from 1 to 1000. Default: 50."),
            Parameter.integer("maxBytes", "Stops after scanning this many bytes. Default: 1 GiB."),
            Parameter.integer("maxMs", "Stops after this many milliseconds, at most 30000. Default: 10000."));

    private static final List<Parameter> NEW_RECORD = List.of(
            TOPIC,
            Parameter.integer("partition", "The partition. Default: chosen by the key, or at random."),
            Parameter.integer(
                    "timestamp",
                    "In epoch milliseconds. Default, and for a record with an `offset`, which was read: the present time."),
            Parameter.of("key", Parameter.Type.JSON, "The key: a string, or any JSON value to store as written."),
            encoding("key"),
            Parameter.of("value", Parameter.Type.JSON, "The value, like the key. Null produces a tombstone.")
                    .required(),
            encoding("value"),
            Parameter.array(
                    "headers",
                    "The record's headers.",
                    Parameter.text("key", "The name of the header.").required(),
                    Parameter.of("value", Parameter.Type.JSON, "The value of the header."),
                    encoding("value")));

    /// @param start where this page began
    /// @param cursor where the next page begins
    /// @param stopped why the scan stopped: `limit`, `end` or `budget`
    private record RecordPage(
            List<FoundRecord> records,
            String start,
            String cursor,
            String stopped,
            long offsetsLeft,
            long scannedRecords,
            long scannedBytes,
            int tooLarge,
            List<Integer> offline,
            boolean slowed,
            Optional<FilterHint> hint) {}

    private final ClientPool clients;
    private final ResponseBuffers buffers;
    private final ScanScheduler scans;

    /// `producedBytes` is the total that producers have sent to this node.
    public RecordRoutes(ClientPool clients, ResponseBuffers buffers, LongSupplier producedBytes) {
        this.clients = clients;
        this.buffers = buffers;
        this.scans = new ScanScheduler(
                Runtime.getRuntime().maxMemory(), ScanThrottle.ofThisMachine(producedBytes), System::nanoTime);
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/topics/{topic}/records", READ, "Searches records and returns the first KiB of each.")
                        .with(SEARCH)
                        .json(RecordPage.class, this::search),
                Route.post("/v1/topics/{topic}/search", READ, "Searches records, for a cursor too long for a URL.")
                        .with(SEARCH)
                        .json(RecordPage.class, this::search),
                Route.get("/v1/topics/{topic}/records/{at}", READ, "Returns one complete record.")
                        .with(
                                TOPIC,
                                Parameter.of("at", Parameter.Type.LONG_TEXT, "`PARTITION:OFFSET`."),
                                TopicLeaders.ISOLATION,
                                TopicLeaders.RAW)
                        .raw(List.of(BodyType.json(FoundRecord.class)), this::read),
                Route.post("/v1/topics/{topic}/export", READ, "Exports up to 1000 complete records.")
                        .with(
                                FORMAT,
                                Parameter.of(
                                        "at",
                                        Parameter.Type.LONG_TEXT,
                                        "The records, as `0:17,1:4`. Default: a search."))
                        .with(SEARCH)
                        .raw(
                                List.of(
                                        BodyType.of(ExportFormat.JSON_LINES.type()),
                                        BodyType.of(ExportFormat.CSV.type())),
                                this::export),
                Route.post("/v1/topics/{topic}/records", WRITE, "Produces a record with acks=all.")
                        .with(NEW_RECORD)
                        .with(schemaOf("key"))
                        .with(schemaOf("value"))
                        .echoing(NewRecord.UNUSED_FIELDS)
                        .json(RecordPosition.class, this::produce));
    }

    private static Parameter encoding(String part) {
        return Parameter.choice(part + "Encoding", "How `" + part + "` is written.", "text", "base64", "hex");
    }

    private static List<Parameter> schemaOf(String part) {
        return List.of(
                Parameter.text(part + "Subject", "Encodes `" + part + "`, which is JSON, with this subject's schema."),
                Parameter.text(part + "Version", "The version of that subject. Default: `latest`."),
                Parameter.text(part + "Message", "The name of a Protobuf message. Default: the schema's first."),
                Parameter.of(
                        part + "Schema",
                        Parameter.Type.JSON,
                        "Instead of a subject, the `schema` of a decoded " + part + "."),
                Parameter.of(
                        part + "Stored", Parameter.Type.JSON, "The exact bytes, as `chronik consume` prints them."));
    }

    private RecordPage search(Call call) {
        JsonObject parameters = call.parameters();
        String from = parameters.find("from").orElse("newest");
        boolean backwards = parameters.has("direction")
                ? parameters.oneOf("direction", "older", "newer").equals("older")
                : from.equals("newest");
        Filter filter = Filter.parse(parameters.find("filter").orElse(""));
        int limit = parameters.number("limit", 1, MAX_RECORDS).orElse(50L).intValue();
        long maxBytes = parameters.number("maxBytes", 1, 1L << 50).orElse(DEFAULT_SCAN_BYTES);
        Duration maxTime =
                Duration.ofMillis(parameters.number("maxMs", 1, MAX_SCAN_MS).orElse(DEFAULT_SCAN_MS));

        TopicLeaders topic = TopicLeaders.of(clients, call);
        Search.Query query = new Search.Query(filter, backwards, limit, PREVIEW_BYTES, topic.decoding());
        Set<TopicPartition> partitions = parameters
                .number("partition", 0, Integer.MAX_VALUE)
                .map(index -> Set.of(topic.partition(index)))
                .orElse(topic.leaders().keySet());
        Offsets offsets = new Offsets(clients.admin(call), topic.isolation());
        Map<Integer, Long> start = startOffsets(parameters.find("cursor").orElse(""), from, partitions, offsets);
        Map<TopicPartition, Long> bounds = backwards ? offsets.starts(partitions) : offsets.ends(partitions);

        try (ScanScheduler.Scan scan = scans.begin(MAX_WAIT, maxTime, maxBytes)) {
            Search.Page page = clients.withNodeClient(
                    call, client -> Search.page(ranges(topic, client, start, bounds, backwards), query, scan));
            Map<Integer, Long> cursor = new TreeMap<>(start);
            cursor.putAll(page.positions());
            String unfinished = page.records().size() == query.limit() ? "limit" : "budget";
            return new RecordPage(
                    page.records(),
                    RecordPosition.text(start),
                    RecordPosition.text(cursor),
                    page.offsetsLeft() == 0 ? "end" : unfinished,
                    page.offsetsLeft(),
                    page.scannedRecords(),
                    page.scannedBytes(),
                    page.tooLarge(),
                    topic.offline(),
                    scan.wasSlowed(),
                    page.hint());
        }
    }

    /// The start offsets by partition. `from` applies to the partitions that the cursor does not name.
    private static Map<Integer, Long> startOffsets(
            String cursor, String from, Set<TopicPartition> partitions, Offsets offsets) {
        Map<Integer, Long> start = new TreeMap<>();
        RecordPosition.parseAll(cursor).forEach(position -> start.put(position.partition(), position.offset()));
        offsets.of(
                        Call.parsed(from, text -> StartPoint.parse(text, Instant.now())),
                        partitions.stream()
                                .filter(each -> !start.containsKey(each.partition()))
                                .toList())
                .forEach((each, offset) -> start.put(each.partition(), offset));
        return start;
    }

    private static List<Search.OffsetRange> ranges(
            TopicLeaders topic,
            NodeClient client,
            Map<Integer, Long> start,
            Map<TopicPartition, Long> bounds,
            boolean backwards) {
        List<Search.OffsetRange> ranges = new ArrayList<>();
        bounds.forEach((partition, bound) -> {
            long at = AdminResults.resultFor(partition.partition(), start);
            PartitionSource log = topic.leader(client, partition).log(partition);
            ranges.add(backwards ? new Search.OffsetRange(log, bound, at) : new Search.OffsetRange(log, at, bound));
        });
        return ranges;
    }

    private Response read(Call call) {
        return download(call, List.of(RecordPosition.parse(call.parameters().text("at"))), ExportFormat.SINGLE);
    }

    private Response export(Call call) {
        ExportFormat format = FORMAT.chosen(call).equals("csv") ? ExportFormat.CSV : ExportFormat.JSON_LINES;
        List<RecordPosition> positions = call.parameters()
                .find("at")
                .map(RecordPosition::parseAll)
                .orElseGet(() -> search(call).records().stream()
                        .map(found -> new RecordPosition(found.partition(), found.offset()))
                        .toList());
        if (positions.size() > MAX_RECORDS)
            throw new Failure("an export has at most " + MAX_RECORDS + " records; `chronik consume` has no limit");
        return download(call, positions, format);
    }

    private Response download(Call call, List<RecordPosition> positions, ExportFormat format) {
        return new Download(scans, buffers, TopicLeaders.of(clients, call), positions, format).response(MAX_WAIT);
    }

    /// Without a partition, the key chooses one in the same way as in Kafka's Java producer.
    private RecordPosition produce(Call call) {
        if (call.echoed("moreHeaders").orElse("").equals("true"))
            throw new Failure("the read has left out some of the record's headers; copy it with `chronik topic copy`");
        boolean wasRead = call.echoed("offset").isPresent();
        JsonObject sent = wasRead ? ReadRecord.unwrapped(call.parameters()) : call.parameters();
        long timestampMs = (wasRead ? Optional.<Long>empty() : sent.number("timestamp", 0, Long.MAX_VALUE))
                .orElseGet(System::currentTimeMillis);
        NewRecord requested = NewRecord.of(
                sent,
                timestampMs,
                new RecordEncoders(
                        new RegistryClient(clients.registry(call)),
                        call.parameters().text(TOPIC.name())));
        TopicLeaders topic = TopicLeaders.of(clients, call);
        ByteBuffer key = requested.record().key();
        int hash = key == null ? ThreadLocalRandom.current().nextInt() : Utils.murmur2(Utils.toArray(key));
        TopicPartition partition = topic.partition(requireNonNullElse(
                requested.partition(),
                Utils.toPositive(hash) % topic.description().partitions().size()));
        long offset = clients.withNodeClient(
                call,
                client -> topic.leader(client, partition)
                        .append(new TopicIdPartition(topic.description().topicId(), partition), requested.record()));
        return new RecordPosition(partition.partition(), offset);
    }
}

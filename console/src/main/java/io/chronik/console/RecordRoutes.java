package io.chronik.console;

import static java.util.Objects.requireNonNullElse;

import io.chronik.admin.AdminResults;
import io.chronik.admin.Failure;
import io.chronik.admin.JsonObject;
import io.chronik.admin.NodeClient;
import io.chronik.admin.Offsets;
import io.chronik.admin.StartPoint;
import io.chronik.admin.record.Filter;
import io.chronik.admin.record.FilterHint;
import io.chronik.admin.record.FoundRecord;
import io.chronik.admin.record.NewRecord;
import io.chronik.admin.record.PartitionSource;
import io.chronik.admin.record.Search;
import io.chronik.server.http.HttpServer.Content;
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
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;

/// Finding, reading, exporting and producing records.
record RecordRoutes(ScanScheduler scans, ResponseBuffers spools) {
    private static final int SHOWN_BYTES = 1_024;
    private static final int MOST_RECORDS = 1_000;
    private static final long USUAL_BYTES = 1L << 30;
    private static final long USUAL_MS = 10_000;
    private static final long MOST_MS = 30_000;
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);

    /// `start` and `cursor` are where this page and the next begin. `stopped` is `limit`, `end` or `budget`.
    private record Page(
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

    List<Route> routes() {
        return List.of(
                Route.of("GET /v1/topics/{topic}/records", Route.Kind.READS, this::search),
                Route.of("POST /v1/topics/{topic}/search", Route.Kind.READS, this::search),
                Route.of("GET /v1/topics/{topic}/records/{at}", Route.Kind.READS, this::one),
                Route.of("POST /v1/topics/{topic}/export", Route.Kind.READS, this::export),
                Route.of("POST /v1/topics/{topic}/records", Route.Kind.CHANGES, RecordRoutes::produce));
    }

    private Page search(Call call) {
        JsonObject given = call.given();
        String from = given.find("from").orElse("newest");
        boolean backwards = given.has("direction")
                ? given.oneOf("direction", "older", "newer").equals("older")
                : from.equals("newest");
        Search.Query terms = new Search.Query(
                Filter.parse(given.find("filter").orElse("")),
                backwards,
                given.number("limit", 1, MOST_RECORDS).orElse(50L).intValue(),
                SHOWN_BYTES);
        long maxBytes = given.number("maxBytes", 1, 1L << 50).orElse(USUAL_BYTES);
        Duration maxTime = Duration.ofMillis(given.number("maxMs", 1, MOST_MS).orElse(USUAL_MS));

        TopicAccess logs = TopicAccess.of(call);
        Set<TopicPartition> partitions = given.number("partition", 0, Integer.MAX_VALUE)
                .map(index -> Set.of(logs.partition(index)))
                .orElse(logs.leaders().keySet());
        Offsets offsets = new Offsets(call.admin(), logs.isolation());
        Map<Integer, Long> start = new TreeMap<>();
        RecordPosition.parseAll(given.find("cursor").orElse(""))
                .forEach(spot -> start.put(spot.partition(), spot.offset()));
        offsets.of(
                        Call.parsed(from, text -> StartPoint.parse(text, Instant.now())),
                        partitions.stream()
                                .filter(each -> !start.containsKey(each.partition()))
                                .toList())
                .forEach((each, offset) -> start.put(each.partition(), offset));
        Map<TopicPartition, Long> bounds = backwards ? offsets.starts(partitions) : offsets.ends(partitions);

        try (ScanScheduler.Scan scan = scans.begin(MAX_WAIT, maxTime, maxBytes)) {
            Search.Page page =
                    call.onWire(wire -> Search.page(stretches(logs, wire, start, bounds, backwards), terms, scan));
            Map<Integer, Long> cursor = new TreeMap<>(start);
            cursor.putAll(page.positions());
            String unfinished = page.records().size() == terms.limit() ? "limit" : "budget";
            return new Page(
                    page.records(),
                    RecordPosition.text(start),
                    RecordPosition.text(cursor),
                    page.offsetsLeft() == 0 ? "end" : unfinished,
                    page.offsetsLeft(),
                    page.scannedRecords(),
                    page.scannedBytes(),
                    page.tooLarge(),
                    logs.offline(),
                    scan.wasSlowed(),
                    page.hint());
        }
    }

    private static List<Search.OffsetRange> stretches(
            TopicAccess logs,
            NodeClient wire,
            Map<Integer, Long> start,
            Map<TopicPartition, Long> bounds,
            boolean backwards) {
        List<Search.OffsetRange> stretches = new ArrayList<>();
        bounds.forEach((partition, bound) -> {
            long at = AdminResults.resultFor(partition.partition(), start);
            PartitionSource log = logs.leader(wire, partition).log(partition);
            stretches.add(backwards ? new Search.OffsetRange(log, bound, at) : new Search.OffsetRange(log, at, bound));
        });
        return stretches;
    }

    private Content one(Call call) {
        RecordPosition spot = RecordPosition.parse(call.given().text("at"));
        return new Download(scans, spools, call, List.of(spot), ExportFormat.SINGLE).content(MAX_WAIT);
    }

    /// The records `at` some places, or those that a search finds.
    private Content export(Call call) {
        ExportFormat format =
                call.given().oneOf("format", "jsonl", "csv").equals("csv") ? ExportFormat.CSV : ExportFormat.JSON_LINES;
        List<RecordPosition> spots = call.given()
                .find("at")
                .map(RecordPosition::parseAll)
                .orElseGet(() -> search(call).records().stream()
                        .map(found -> new RecordPosition(found.partition(), found.offset()))
                        .toList());
        if (spots.size() > MOST_RECORDS)
            throw new Failure("an export has at most " + MOST_RECORDS + " records; `chronik consume` has no limit");
        return new Download(scans, spools, call, spots, format).content(MAX_WAIT);
    }

    /// Without a partition a key chooses it, as in Kafka's Java producer.
    private static Object produce(Call call) {
        NewRecord asked = NewRecord.of(call.given(), System.currentTimeMillis());
        TopicAccess logs = TopicAccess.of(call);
        ByteBuffer key = asked.record().key();
        int hash = key == null ? ThreadLocalRandom.current().nextInt() : Utils.murmur2(Utils.toArray(key));
        TopicPartition partition = logs.partition(requireNonNullElse(
                asked.partition(),
                Utils.toPositive(hash) % logs.topic().partitions().size()));
        long offset = call.onWire(wire -> logs.leader(wire, partition)
                .append(new TopicIdPartition(logs.topic().topicId(), partition), asked.record()));
        return new RecordPosition(partition.partition(), offset);
    }
}

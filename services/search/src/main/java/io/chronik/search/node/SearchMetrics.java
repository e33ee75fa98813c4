package io.chronik.search.node;

import io.chronik.api.metrics.Distribution;
import io.chronik.api.metrics.MetricFamilies;
import io.chronik.search.message.IndexStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// The metrics of a node's searches and indexes. Thread-safe.
public final class SearchMetrics {
    private final LocalIndexes local;
    private final Map<Integer, LongAdder> byStatus = new ConcurrentHashMap<>();
    private final Distribution durationsUs = newDistribution();

    SearchMetrics(LocalIndexes local) {
        this.local = local;
    }

    private static Distribution newDistribution() {
        return Distribution.exponential(1_000, 2, 16);
    }

    void onSearch(int status, long elapsedUs) {
        byStatus.computeIfAbsent(status, _ -> new LongAdder()).increment();
        durationsUs.observe(elapsedUs);
    }

    /// Only the histogram has samples while search is unused.
    public static void collect(MetricFamilies families, Optional<NodeSearch> search) {
        Optional<SearchMetrics> used = search.map(NodeSearch::metrics);
        var searches = families.counter(
                "chronik_search_requests",
                "Searches that this node has received, by the HTTP status of the response.",
                "status");
        families.histogram(
                "chronik_search_request_seconds",
                "The duration of those searches, including queueing and forwarding.",
                used.map(metrics -> metrics.durationsUs).orElseGet(SearchMetrics::newDistribution),
                1e6);
        var starts = families.counter("chronik_search_process_starts", "Starts of the child process that runs Lucene.");
        var memory = families.localGauge(
                "chronik_search_process_resident_bytes", "The resident memory of that process, without mapped files.");
        used.ifPresent(metrics -> {
            metrics.byStatus.forEach((status, count) -> searches.add(count.sum(), status.toString()));
            starts.add(metrics.local.process().startCount());
            metrics.local.process().residentBytes().ifPresent(memory::add);
        });
        collectIndexes(families, used.map(metrics -> metrics.local.statuses()).orElse(List.of()));
    }

    private static void collectIndexes(MetricFamilies families, List<IndexStatus> indexes) {
        var ready = families.gauge(
                "chronik_search_index_ready",
                "1 if this node's copy of the index has caught up with the log and has no problem, otherwise 0.",
                "topic");
        var lag = families.gauge(
                "chronik_search_index_lag_offsets", "Committed offsets that the copy has not indexed yet.", "topic");
        var documents = families.gauge("chronik_search_index_documents", "Records in the copy.", "topic");
        var size = families.localGauge("chronik_search_index_size_bytes", "The size of the copy on disk.", "topic");
        var rejected = families.counter(
                "chronik_search_index_rejected",
                "Parts of records that were left out of the copy. The reason is undecodable_record, skipped_field or invalid_vector.",
                "topic",
                "reason");
        for (IndexStatus index : indexes) {
            ready.add(new IndexCopy(index, false).isReady() ? 1 : 0, index.topic());
            if (index.state() == IndexStatus.State.UNAVAILABLE) continue;
            lag.add(index.lagOffsets(), index.topic());
            documents.add(index.documents(), index.topic());
            size.add(index.sizeBytes(), index.topic());
            rejected.add(index.undecodableRecords(), index.topic(), "undecodable_record");
            rejected.add(index.skippedFields(), index.topic(), "skipped_field");
            rejected.add(index.rejectedVectors(), index.topic(), "invalid_vector");
        }
    }
}

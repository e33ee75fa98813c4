package io.chronik.it.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/// Reads a row's records back from the object store.
final class StoredRecords {
    private static final AtomicInteger COPIES = new AtomicInteger();

    private final Row row;

    StoredRecords(Row row) {
        this.row = row;
    }

    void compareBackup() {
        Site site = row.site();
        String copy = "copy" + COPIES.incrementAndGet();
        site.backUp();
        site.chronik(
                "topic restore " + row.topic() + " --backup --as " + copy
                        + " -c chronik.search.enable=false -c chronik.sql.parquet.enable=false -c chronik.iceberg.enable=false");
        List<Entry> restored = Entry.scan(site.cluster(), copy);
        site.chronik("topic delete --purge " + copy);
        // The backup may have been taken before a compaction.
        if (row.isEverCompacted())
            Check.assertSame("the restored keys", Entry.latest(restored), Entry.latest(row.entries()));
        else Check.assertSame("the restored records", restored, row.entries());
    }

    void compareTiers() {
        if (row.isEverCompacted()) {
            assertThat(row.offsets(OffsetSpec.earliestLocal()))
                    .as("the local start of a topic that is not tiered")
                    .isEqualTo(row.offsets(OffsetSpec.earliest()));
            return;
        }
        dropLocalRecords();
        Check.assertSame("the tiered records", Entry.scan(row.site().cluster(), row.topic()), row.entries());
    }

    /// Leaves the records that the topic has so far only in the store.
    void dropLocalRecords() {
        Map<TopicPartition, Long> ends = row.offsets(OffsetSpec.latest());
        row.configure(Map.of("local.retention.ms", "100"));
        Site.await("the deletion of the local records")
                .untilAsserted(() ->
                        assertThat(row.offsets(OffsetSpec.earliestLocal())).isEqualTo(ends));
        row.configure(Map.of("local.retention.ms", "-2"));
    }
}

package io.chronik.cli.record;

import io.chronik.admin.record.Filter;
import io.chronik.admin.record.FilterHint;
import io.chronik.admin.record.FilterMatcher;
import io.chronik.admin.schema.RecordDecoder;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// Applies `--filter`, and reports a hint about a mistaken filter at most once.
final class RecordSelection {
    private final FilterMatcher matcher;
    private final Consumer<FilterHint> hints;
    private boolean hasRecords;
    private boolean isHintDecided;

    RecordSelection(Filter filter, Consumer<FilterHint> hints) {
        this.matcher = new FilterMatcher(filter);
        this.hints = hints;
    }

    boolean includes(ConsumerRecord<byte[], byte[]> record, RecordDecoder decoder) {
        hasRecords = true;
        return matcher.matches(record, decoder);
    }

    /// Called when the command has read all available records, or is about to exit.
    void onCaughtUp() {
        if (isHintDecided || !hasRecords) return;
        isHintDecided = true;
        matcher.hint().ifPresent(hints);
    }
}

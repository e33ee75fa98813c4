package io.chronik.admin.record;

import io.chronik.admin.schema.RecordDecoder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// Applies a [Filter] to the records of one search, and can tell afterwards why it found nothing. One thread.
public final class FilterMatcher {
    private final Filter filter;
    private final List<FieldSample> samples;
    private boolean hasMatched;

    public FilterMatcher(Filter filter) {
        this.filter = filter;
        this.samples = filter.condition()
                .flatten()
                .filter(Condition.Field.class::isInstance)
                .map(field -> new FieldSample((Condition.Field) field))
                .toList();
    }

    public boolean matches(ConsumerRecord<byte[], byte[]> record) {
        return matches(record, RecordDecoder.NONE);
    }

    /// @param record as it is stored
    public boolean matches(ConsumerRecord<byte[], byte[]> record, RecordDecoder decoder) {
        return filter.text().isEmpty()
                || matches(new Decoding(decoder, record.topic()).readable(RecordView.of(record)));
    }

    boolean matches(RecordView record) {
        for (FieldSample sample : samples) sample.onRecord(record);
        boolean matches = filter.matches(record);
        hasMatched |= matches;
        return matches;
    }

    /// Present when the filter looks mistaken and nothing has matched. A filter with `OR` gets its hint in any case,
    /// because the matches of one alternative would hide a mistake in another.
    public Optional<FilterHint> hint() {
        if (filter.text().isEmpty()) return Optional.empty();
        if (hasMatched && filter.condition().flatten().noneMatch(Condition.Or.class::isInstance))
            return Optional.empty();
        return FilterAdvice.of(filter.text()).or(this::fieldHint);
    }

    private Optional<FilterHint> fieldHint() {
        String text = samples.stream()
                .flatMap(sample -> sample.hint().stream())
                .distinct()
                .collect(Collectors.joining(" "));
        return text.isEmpty() ? Optional.empty() : Optional.of(new FilterHint(text, Optional.empty()));
    }
}

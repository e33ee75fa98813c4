package io.chronik.registry.validation;

import io.chronik.log.batch.AppendResult.RecordError;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// The violations in one batch: the number of records for each reason, and the messages of the first records.
final class BatchFindings {
    private static final int MAX_RECORD_ERRORS = 100;
    private static final int MAX_MESSAGE_CHARS = 1_000;

    private final Map<FailureReason, Integer> counts = new EnumMap<>(FailureReason.class);
    private final List<RecordError> errors = new ArrayList<>(0);
    private int readCount;

    void onRecord() {
        readCount++;
    }

    void add(int recordIndex, Violation violation) {
        counts.merge(violation.reason(), 1, Integer::sum);
        if (errors.size() == MAX_RECORD_ERRORS) return;
        String message = violation.message().get();
        errors.add(new RecordError(
                recordIndex,
                message.length() <= MAX_MESSAGE_CHARS ? message : message.substring(0, MAX_MESSAGE_CHARS) + "..."));
    }

    /// The records that were read, which can be fewer than the batch claims to have.
    int readCount() {
        return readCount;
    }

    boolean isEmpty() {
        return errors.isEmpty();
    }

    boolean has(FailureReason reason) {
        return counts.containsKey(reason);
    }

    boolean dependsOnRegistry() {
        return !isEmpty() && counts.keySet().stream().anyMatch(FailureReason::dependsOnRegistry);
    }

    Map<FailureReason, Integer> counts() {
        return counts;
    }

    List<RecordError> errors() {
        return List.copyOf(errors);
    }

    /// The error message of the whole batch, for clients that do not show those of single records.
    String summary() {
        RecordError first = errors.getFirst();
        int others = counts.values().stream().mapToInt(Integer::intValue).sum() - 1;
        return "Record " + first.batchIndex() + " of the batch" + (others == 0 ? "" : ", and " + others + " more,")
                + " failed schema validation. " + first.message();
    }
}

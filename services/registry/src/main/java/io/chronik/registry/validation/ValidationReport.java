package io.chronik.registry.validation;

import io.chronik.api.metrics.MetricFamilies.Family;
import io.chronik.host.logging.RateLimitedLogger;
import io.chronik.metadata.config.Printable;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Counts and logs the results of one topic's validation. Thread-safe.
final class ValidationReport {
    private final String topic;
    private final RateLimitedLogger log =
            new RateLimitedLogger(LoggerFactory.getLogger(SchemaValidation.class), Level.WARN);
    private final LongAdder records = new LongAdder();
    private final AtomicLongArray failures = new AtomicLongArray(FailureReason.values().length);

    ValidationReport(String topic) {
        this.topic = topic;
    }

    void onChecked(int recordCount) {
        records.add(recordCount);
    }

    void onViolations(BatchFindings findings, boolean rejected) {
        findings.counts().forEach(this::count);
        log.line()
                .addKeyValue("topic", topic)
                .addKeyValue("rejected", rejected)
                .addKeyValue("reason", () -> Printable.text(findings.summary()))
                .log("records failed schema validation");
    }

    void onRegistryUnavailable(int recordCount, boolean rejected) {
        count(FailureReason.REGISTRY_UNAVAILABLE, recordCount);
        log.line()
                .addKeyValue("topic", topic)
                .addKeyValue("rejected", rejected)
                .log("records could not be validated, because the schema registry is unavailable");
    }

    void onBug(Throwable failure) {
        log.line()
                .addKeyValue("topic", topic)
                .setCause(failure)
                .log("appended a batch whose validation threw an exception");
    }

    @SuppressWarnings("EnumOrdinal") // An index that never leaves this class.
    private void count(FailureReason reason, int recordCount) {
        failures.addAndGet(reason.ordinal(), recordCount);
    }

    void collect(Family checked, Family failed) {
        checked.add(records.sum(), topic);
        FailureReason[] reasons = FailureReason.values();
        for (int i = 0; i < reasons.length; i++) failed.add(failures.get(i), topic, reasons[i].label());
    }
}

package io.chronik.registry.validation;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.RecordReader;
import io.chronik.metadata.config.SchemaValidationConfig;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.store.RegistryView;
import io.chronik.server.api.records.BatchCheck;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.Errors;

/// Validates the batches of one topic, in up to three attempts:
///
/// 1. On the event loop, if the check is cheap. This can only accept a batch.
/// 2. On a worker, against this node's state of the registry.
/// 3. If that state lacks a schema: on a worker again, after the node has caught up with the registry's leader. A
///    producer may use an id the moment that another node has returned it.
final class TopicValidator implements BatchCheck {
    /// Well below the producers' default request timeout, after which they would reconnect.
    private static final long REJECTING_WAIT_MS = 5_000;

    /// A topic that only logs must keep working without the registry.
    private static final long LOGGING_WAIT_MS = 500;

    /// Every client retries this error. Kafka returns it too when a produce needs an unavailable coordinator.
    private static final Rejected UNAVAILABLE = new Rejected(
            Errors.NOT_ENOUGH_REPLICAS,
            "The batch could not be validated, because the schema registry is unavailable. Send it again.");

    private final boolean rejects;
    private final BatchScan scan;
    private final RegistryView registry;
    private final ValidationWorkers workers;
    private final ValidationReport report;

    TopicValidator(
            String topic,
            SchemaValidationConfig config,
            RegistryView registry,
            ValidationWorkers workers,
            ValidationReport report) {
        this.rejects = config.rejects();
        this.scan = new BatchScan(topic, config, registry.parsedSchemas());
        this.registry = registry;
        this.workers = workers;
        this.report = report;
    }

    @Override
    public CompletableFuture<Optional<Rejected>> check(ByteBuffer batch, long connectionId) {
        if (!RecordReader.isDataBatch(batch)) return completedFuture(Optional.empty());
        if (scan.passesQuickly(batch, registry.state())) {
            report.onChecked(Math.max(0, BatchHeader.recordCount(batch, batch.position())));
            return completedFuture(Optional.empty());
        }
        Executor worker = workers.of(connectionId);
        return completedFuture(batch).thenComposeAsync(_ -> checkFully(batch, worker), worker);
    }

    private CompletableFuture<Optional<Rejected>> checkFully(ByteBuffer batch, Executor worker) {
        BatchFindings findings = scan.scan(batch, registry.state());
        // The log rejects a batch that was corrupted on the way, with an error that makes the producer retry.
        if (!findings.isEmpty() && !BatchHeader.hasValidCrc(batch, batch.position())) {
            return completedFuture(Optional.empty());
        }
        if (!findings.dependsOnRegistry()) return completedFuture(decide(findings));
        return registry.catchUp()
                .copy()
                .orTimeout(rejects ? REJECTING_WAIT_MS : LOGGING_WAIT_MS, TimeUnit.MILLISECONDS)
                .handleAsync(
                        (RegistryState current, Throwable failure) ->
                                failure == null ? decide(scan.scan(batch, current)) : unavailable(findings.readCount()),
                        worker);
    }

    private Optional<Rejected> decide(BatchFindings findings) {
        report.onChecked(findings.readCount());
        if (findings.isEmpty()) return Optional.empty();
        report.onViolations(findings, rejects);
        return rejects
                ? Optional.of(new Rejected(Errors.INVALID_RECORD, findings.summary(), findings.errors()))
                : Optional.empty();
    }

    private Optional<Rejected> unavailable(int recordCount) {
        report.onChecked(recordCount);
        report.onRegistryUnavailable(recordCount, rejects);
        return rejects ? Optional.of(UNAVAILABLE) : Optional.empty();
    }
}

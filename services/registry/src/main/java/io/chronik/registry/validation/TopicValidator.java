package io.chronik.registry.validation;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.chronik.api.records.BatchCheck;
import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.RecordReader;
import io.chronik.metadata.config.SchemaValidationConfig;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.store.RegistryView;
import io.chronik.registry.validation.BatchScan.Effort;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// Validates the batches of one topic. Most need only the first or the second of these attempts:
///
/// 1. On the event loop, if the check is cheap. This can only accept a batch.
/// 2. On a worker, against this node's state of the registry.
/// 3. If the batch is very large after decompression: again, on the one worker for such batches.
/// 4. If the state lacks a schema: again, after the node has caught up with the registry's leader. A producer may
/// use
///    an id the moment that another node has returned it.
final class TopicValidator implements BatchCheck {
    /// Well below the producers' default request timeout, after which they would reconnect.
    private static final long REJECTING_WAIT_MS = 5_000;

    /// A topic that only logs must keep working without the registry.
    private static final long LOGGING_WAIT_MS = 500;

    /// Twice the default `max.message.bytes`, which the log checks only afterwards.
    private static final int ORDINARY_BATCH_BYTES = 2 << 20;

    /// Every client retries this error. Kafka returns it too when a produce needs an unavailable coordinator.
    private static final Rejected UNAVAILABLE = new Rejected(
            Errors.NOT_ENOUGH_REPLICAS,
            "The batch could not be validated, because the schema registry is unavailable. Send it again.");

    private final boolean rejects;
    private final BatchScan scan;
    private final RegistryView registry;
    private final ValidationThreads threads;
    private final ValidationReport report;

    TopicValidator(
            SchemaValidationConfig config, RegistryView registry, ValidationThreads threads, ValidationReport report) {
        this.rejects = config.rejects();
        this.scan = new BatchScan(config, registry.parsedSchemas());
        this.registry = registry;
        this.threads = threads;
        this.report = report;
    }

    @Override
    public CompletableFuture<Optional<Rejected>> check(ByteBuffer batch, long connectionId) {
        if (!RecordReader.isDataBatch(batch)) return completedFuture(Optional.empty());
        if (scan.passesQuickly(batch, registry.state())) {
            report.onChecked(Math.max(0, BatchHeader.recordCount(batch, batch.position())));
            return completedFuture(Optional.empty());
        }
        Effort effort = batch.remaining() > ORDINARY_BATCH_BYTES ? Effort.LARGE : Effort.ORDINARY;
        CompletableFuture<Optional<Rejected>> result = new Attempt(batch, connectionId, effort, null).start();
        return rejects ? result : result.exceptionally(this::acceptDespite);
    }

    /// One scan of a batch on a worker.
    private final class Attempt {
        private final ByteBuffer batch;
        private final long connectionId;
        private final Effort effort;

        /// The state after catching up with the leader, once that has been necessary.
        private final @Nullable RegistryState confirmed;

        Attempt(ByteBuffer batch, long connectionId, Effort effort, @Nullable RegistryState confirmed) {
            this.batch = batch;
            this.connectionId = connectionId;
            this.effort = effort;
            this.confirmed = confirmed;
        }

        CompletableFuture<Optional<Rejected>> start() {
            Executor worker = (effort == Effort.LARGE ? threads.large() : threads.ordinary()).of(connectionId);
            return completedFuture(this).thenComposeAsync(Attempt::run, worker);
        }

        private CompletableFuture<Optional<Rejected>> run() {
            BatchFindings findings = scan.scan(batch, confirmed == null ? registry.state() : confirmed, effort);
            // The log rejects a batch that was corrupted on the way, with an error that makes the producer retry.
            if (!findings.isEmpty() && !BatchHeader.hasValidCrc(batch, batch.position())) {
                return completedFuture(Optional.empty());
            }
            if (effort != Effort.LARGE && findings.has(FailureReason.UNREADABLE_BATCH)) {
                return new Attempt(batch, connectionId, Effort.LARGE, confirmed).start();
            }
            if (confirmed != null || !findings.dependsOnRegistry()) return completedFuture(decide(findings));
            return registry.catchUp()
                    .thenApply(Optional::of)
                    .orTimeout(rejects ? REJECTING_WAIT_MS : LOGGING_WAIT_MS, TimeUnit.MILLISECONDS)
                    .exceptionally(_ -> Optional.empty())
                    .thenComposeAsync(
                            current -> current.isPresent()
                                    ? new Attempt(batch, connectionId, effort, current.get()).start()
                                    : completedFuture(unavailable(findings.readCount())),
                            threads.ordinary().of(connectionId));
        }
    }

    private Optional<Rejected> acceptDespite(Throwable failure) {
        report.onBug(failure);
        return Optional.empty();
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

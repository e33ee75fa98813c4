package io.chronik.log.producer;

import io.chronik.log.batch.AppendDecision;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.BatchValidator;
import io.chronik.log.batch.TimeSpan;
import io.chronik.log.config.LogSettings;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The first of the two phases of a client's append (`docs/design/log.md`). This phase parses and validates
/// the client's bytes and does not change the log, so anything that it throws fails only this one append. The
/// second phase, in the log, writes a validated batch and reads only its header, so anything thrown there is
/// a failure of the log.
public final class ClientAppend {
    private static final Logger LOG = LoggerFactory.getLogger(ClientAppend.class);

    private ClientAppend() {}

    /// `allKnown` means that `producers` has every producer that has ever appended, so an unknown one should start
    /// at sequence 0. It is evaluated only for such a producer.
    public static AppendDecision decide(
            ByteBuffer records, LogSettings settings, ProducerStates producers, BooleanSupplier allKnown, long nowMs) {
        return decide(() -> switch (BatchValidator.validate(records, settings, nowMs)) {
            case BatchValidator.Verdict.Invalid(Rejected result) -> new AppendDecision.Skip(result);
            case BatchValidator.Verdict.Accepted(ByteBuffer batch, long logAppendTimeMs, TimeSpan times) -> {
                int at = batch.position();
                Optional<AppendResult> result = BatchHeader.hasProducerId(batch, at)
                        ? producers.check(batch, at, settings, allKnown, nowMs)
                        : Optional.empty();
                yield result.<AppendDecision>map(AppendDecision.Skip::new)
                        .orElseGet(() -> new AppendDecision.Write(batch, logAppendTimeMs, times));
            }
        });
    }

    /// Runs the first phase of a batch or a transaction marker. Also catches `Error`: a broken codec, or a batch
    /// that needs too much memory, does not mean that the log is broken.
    public static AppendDecision decide(Supplier<AppendDecision> firstPhase) {
        try {
            return firstPhase.get();
        } catch (Throwable unforeseen) {
            LOG.atError().setCause(unforeseen).log("rejected a batch because validating it threw an exception");
            return new AppendDecision.Skip(new Rejected(
                    Errors.UNKNOWN_SERVER_ERROR,
                    "the batch was not appended because validating it failed: " + unforeseen));
        }
    }
}

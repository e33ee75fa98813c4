package io.chronik.log.producer;

import io.chronik.log.batch.AppendDecision;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.BatchValidator;
import io.chronik.log.config.LogSettings;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A client's append has two halves. The first reads what the client sent, and all that it took to read it: it
/// changes nothing of the log, so that whatever it throws is the answer to this one append. The second places a
/// batch that was found to be good, and looks at no byte that a client chose but the header's; what it throws is
/// the log's own failure.
public final class ClientAppend {
    private static final Logger LOG = LoggerFactory.getLogger(ClientAppend.class);

    private ClientAppend() {}

    /// `allKnown`: `producers` are all that can have more than a first batch to append.
    public static AppendDecision decide(
            ByteBuffer records, LogSettings settings, ProducerStates producers, boolean allKnown, long nowMs) {
        return decide(() -> switch (BatchValidator.validate(records, settings, nowMs)) {
            case BatchValidator.Verdict.Invalid(Rejected answer) -> new AppendDecision.Skip(answer);
            case BatchValidator.Verdict.Accepted(ByteBuffer batch, long logAppendTimeMs) -> {
                int at = batch.position();
                Optional<AppendResult> answer = BatchHeader.hasProducerId(batch, at)
                        ? producers.check(batch, at, settings.message().stampsAppendTime(), allKnown)
                        : Optional.empty();
                yield answer.<AppendDecision>map(AppendDecision.Skip::new)
                        .orElseGet(() -> new AppendDecision.Write(batch, logAppendTimeMs));
            }
        });
    }

    /// Runs the first half, of the end of a transaction too. Errors too: a codec that does not work, or a batch that
    /// needs more memory than there is, says nothing about the log.
    public static AppendDecision decide(Supplier<AppendDecision> firstHalf) {
        try {
            return firstHalf.get();
        } catch (Throwable unforeseen) {
            LOG.atError().setCause(unforeseen).log("a batch was refused because looking at it failed");
            return new AppendDecision.Skip(new Rejected(
                    Errors.UNKNOWN_SERVER_ERROR, "the batch was not appended, looking at it failed: " + unforeseen));
        }
    }
}

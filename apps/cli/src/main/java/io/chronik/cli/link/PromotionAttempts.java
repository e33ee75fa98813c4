package io.chronik.cli.link;

import io.chronik.admin.link.Promotion;
import io.chronik.protocol.Failure;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.RetriableException;

/// Repeats a promotion, which is idempotent, until it is complete.
final class PromotionAttempts {
    private static final String COMPARING =
            "still comparing the records with the source; to skip that, run the command with --skip-verify";

    private PromotionAttempts() {}

    /// Returns or throws the outcome of the last attempt.
    ///
    /// @param pause waits before the next attempt, or returns false if there is to be none
    /// @param warn gets each transient failure once
    static Promotion repeat(Supplier<Promotion> attempt, BooleanSupplier pause, Consumer<String> warn) {
        Set<String> warned = new HashSet<>();
        while (true) {
            try {
                Promotion promotion = attempt.get();
                if (promotion.isInProgress()) {
                    if (warned.add(COMPARING)) warn.accept(COMPARING);
                } else if (promotion.isComplete() || !pause.getAsBoolean()) return promotion;
            } catch (Failure failure) {
                if (!isTransient(failure) || !pause.getAsBoolean()) throw failure;
                String warning = "retrying: " + failure.getMessage();
                if (warned.add(warning)) warn.accept(warning);
            }
        }
    }

    /// A node reports a source that it cannot read as `INVALID_CONFIG`. Its subclasses, such as a denial, are
    /// permanent.
    private static boolean isTransient(Failure failure) {
        Throwable cause = failure.getCause();
        return cause instanceof RetriableException
                || (cause != null && cause.getClass() == InvalidConfigurationException.class);
    }
}

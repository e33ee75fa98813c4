package io.chronik.cli.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.link.Promotion;
import io.chronik.protocol.Failure;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class PromotionAttemptsTest {
    private static final Promotion COMPLETE = new Promotion("old", List.of(), List.of(), List.of());

    private final List<String> warnings = new ArrayList<>();

    @Test
    void transientFailuresAreRetriedAndReportedOnce() {
        assertThat(promote(true, Errors.NETWORK_EXCEPTION, Errors.NETWORK_EXCEPTION, Errors.INVALID_CONFIG))
                .isEqualTo(COMPLETE);
        assertThat(warnings).containsExactly("retrying: NETWORK_EXCEPTION", "retrying: INVALID_CONFIG");
    }

    @Test
    void aPermanentFailureOrTheEndOfTheWaitEndsTheAttempts() {
        assertThatThrownBy(() -> promote(true, Errors.RESOURCE_NOT_FOUND)).hasMessage("RESOURCE_NOT_FOUND");
        assertThatThrownBy(() -> promote(true, Errors.CLUSTER_AUTHORIZATION_FAILED))
                .isInstanceOf(Failure.class);
        assertThatThrownBy(() -> promote(false, Errors.NETWORK_EXCEPTION)).hasMessage("NETWORK_EXCEPTION");
        assertThat(warnings).isEmpty();
    }

    private Promotion promote(boolean hasTime, Errors... failures) {
        Iterator<Errors> remaining = List.of(failures).iterator();
        return PromotionAttempts.repeat(
                () -> {
                    if (!remaining.hasNext()) return COMPLETE;
                    Errors error = remaining.next();
                    throw new Failure(error.name(), error.exception());
                },
                () -> hasTime,
                warnings::add);
    }
}

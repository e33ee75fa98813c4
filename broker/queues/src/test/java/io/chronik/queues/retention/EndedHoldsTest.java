package io.chronik.queues.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.replication.holds.HoldKind;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndedHoldsTest {
    private static final Map<String, String> ALL = Map.of(
            "chronik.share.delay.enable", "true",
            "chronik.share.key.order.enable", "true",
            "chronik.share.retry.backoff.ms", "100",
            "errors.deadletterqueue.topic.name", "dlq.a",
            "errors.deadletterqueue.copy.record.enable", "false");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        chronik.share.delay.enable                | false       | delayed_jobs
        chronik.share.delay.enable                |             | delayed_jobs
        chronik.share.delay.enable                | TRUE        | ''
        chronik.share.delay.header                | due         | delayed_jobs
        chronik.share.delay.header                | chronik.due | ''
        chronik.share.key.order.enable            | false       | held_back_jobs
        chronik.share.retry.backoff.ms            | 0           | retried_jobs
        chronik.share.retry.backoff.ms            | 10          | ''
        errors.deadletterqueue.topic.name         | ''          | failed_jobs redriven_jobs
        errors.deadletterqueue.topic.name         | dlq.b       | redriven_jobs
        errors.deadletterqueue.copy.record.enable |             | redriven_jobs
        errors.deadletterqueue.copy.record.enable | true        | ''
        """)
    void aSettingEndsTheHoldsThatRestOnIt(String name, String value, String ended) {
        Map<String, String> after = new HashMap<>(ALL);
        after.compute(name, (_, _) -> value);

        assertThat(EndedHolds.between(ALL, after).stream().map(HoldKind::label).collect(Collectors.joining(" ")))
                .isEqualTo(ended);
    }

    @Test
    void theLastSettingEndsAllHolds() {
        assertThat(EndedHolds.between(Map.of("chronik.share.delay.enable", "false"), Map.of()))
                .containsExactlyElementsOf(
                        Stream.of(HoldKind.values()).filter(HoldKind::isOfGroup).toList());
        assertThat(EndedHolds.between(Map.of(), ALL)).isEmpty();
    }
}

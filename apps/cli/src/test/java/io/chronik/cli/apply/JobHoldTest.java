package io.chronik.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.replication.holds.HoldKind;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobHoldTest {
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
        """)
    void aSettingEndsTheHoldsThatRestOnIt(String name, String value, String ended) {
        Map<String, String> after = OwnSettings.after(ALL, Map.of(name, Optional.ofNullable(value)));

        assertThat(JobHold.ended(ALL, after).stream().map(JobHold::label).collect(Collectors.joining(" ")))
                .isEqualTo(ended);
    }

    @Test
    void theLastSettingEndsAllHolds() {
        assertThat(JobHold.ended(Map.of("chronik.share.delay.enable", "false"), Map.of()))
                .containsExactly(JobHold.values());
        assertThat(JobHold.ended(Map.of(), ALL)).isEmpty();
    }

    @Test
    void theLabelsAreThoseOfTheNodes() {
        assertThat(Stream.of(JobHold.values()).map(JobHold::label))
                .isSubsetOf(Stream.of(HoldKind.values()).map(HoldKind::label).toList());
    }
}

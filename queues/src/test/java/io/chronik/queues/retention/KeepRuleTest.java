package io.chronik.queues.retention;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.redrive.DeadLetter;
import io.chronik.queues.retention.KeepRule.Reader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeepRuleTest {
    @ParameterizedTest
    @CsvSource({
        "10, due, 5001, true",
        "10, due, 5000, false",
        "9, due, 5001, false",
        "20, later, 5001, true",
        "19, later, 5001, false",
        "20, other, 5001, false",
        "10, due, tomorrow, false",
        "10, due, 99999999999999999, false"
    })
    void aDelayedRecordIsKeptWhileOneOfItsGroupsNeedsIt(long offset, String header, String due, boolean isKept) {
        KeepRule rule = new KeepRule.Delayed(List.of(new Reader("due", 10), new Reader("later", 20)), 5_000);

        assertThat(rule.keeps(record(offset, new RecordHeader(header, due.getBytes(UTF_8)))))
                .isEqualTo(isKept);
    }

    @ParameterizedTest
    @CsvSource({"10, 5001, true", "10, 5000, false", "9, 5001, false", "10, 9001, false"})
    void aDeadLetterIsKeptByTheTimeOfItsFailure(long offset, long failedMs, boolean isKept) {
        DeadLetter letter = new DeadLetter(new TopicPartition("jobs", 0), 0, "g", 1, "", failedMs, 1_000, true, 0);

        assertThat(new KeepRule.RecentLetters(10, 5_000, 9_000)
                        .keeps(record(offset, letter.headersAfter(Record.EMPTY_HEADERS))))
                .isEqualTo(isKept);
    }

    @Test
    void aGroupWhoseCoordinatorIsSilentCountsAsAReaderOfEveryTopic() {
        Uuid jobs = new Uuid(1, 1);
        DelayReaders readers = new DelayReaders(List.of(
                new DelayReaders.Group("known", Optional.of(Map.of(jobs, Map.of(0, 7L)))),
                new DelayReaders.Group("silent", Optional.empty())));

        assertThat(readers.of(new TopicIdPartition(jobs, 0, "jobs")))
                .containsExactly(new Reader("known", 7), new Reader("silent", 0));
        assertThat(readers.of(new TopicIdPartition(jobs, 1, "jobs")))
                .containsExactly(new Reader("known", 0), new Reader("silent", 0));
        assertThat(readers.of(new TopicIdPartition(new Uuid(2, 2), 0, "mail")))
                .containsExactly(new Reader("silent", 0));
    }

    private static Record record(long offset, Header... headers) {
        SimpleRecord record = new SimpleRecord(1_000, new byte[0], new byte[0], headers);
        return MemoryRecords.withRecords(offset, Compression.NONE, record)
                .records()
                .iterator()
                .next();
    }
}

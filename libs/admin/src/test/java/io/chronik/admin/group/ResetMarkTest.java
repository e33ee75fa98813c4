package io.chronik.admin.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ResetMarkTest {
    private static Optional<List<OffsetReset.Move>> undo(OffsetAndMetadata... commits) {
        return ResetMark.undo(IntStream.range(0, commits.length)
                .boxed()
                .collect(Collectors.toMap(index -> new TopicPartition("t", index), index -> commits[index])));
    }

    private static OffsetAndMetadata left(ResetMark mark) {
        return new OffsetAndMetadata(mark.to(), mark.text());
    }

    @Test
    void onlyTheLastResetIsUndone() {
        assertThat(undo(
                        left(new ResetMark(1, 3, 5L, 0)),
                        left(new ResetMark(2, 2, 9L, 4)),
                        left(new ResetMark(2, 2, null, 4))))
                .contains(List.of(
                        new OffsetReset.Move("t", 1, 4L, 9L, 0, 5), new OffsetReset.Move("t", 2, 4L, null, 0, 0)));
    }

    @Test
    void noHalfOfAResetIsUndone() {
        ResetMark mark = new ResetMark(1, 2, 9L, 4);
        assertThat(undo(left(mark), new OffsetAndMetadata(6))).isEmpty();
        assertThat(undo(left(mark), new OffsetAndMetadata(6, mark.text()))).isEmpty();
        assertThat(undo(new OffsetAndMetadata(6))).isEmpty();
    }
}

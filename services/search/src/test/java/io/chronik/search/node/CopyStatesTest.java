package io.chronik.search.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.search.message.IndexStatus;
import io.chronik.search.protocol.IndexSpec;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CopyStatesTest {
    private static final IndexSpec SPEC = spec(new Uuid(1, 1));

    private static IndexSpec spec(Uuid id) {
        return new IndexSpec("orders", id, false, "standard", List.of(), Optional.empty());
    }

    private static CopyStates report(CopyStates states, long documents, @Nullable String problem, long nowMs) {
        var status = new IndexStatus(
                "orders",
                1,
                IndexStatus.State.BUILDING,
                documents,
                0,
                9,
                0,
                0,
                0,
                Optional.ofNullable(problem),
                List.of());
        return states.onReport(List.of(SPEC), List.of(status), nowMs);
    }

    private final CopyStates opened = report(CopyStates.none(1), 0, null, 0);

    @Test
    void buildingCopyServesAfterAMomentUntilItsChildFallsSilent() {
        assertThat(opened.copy(SPEC, CopyStates.STARTING_MS - 1).orElseThrow().canServe())
                .isFalse();
        assertThat(opened.copy(SPEC, CopyStates.STARTING_MS).orElseThrow().canServe())
                .isTrue();
        assertThat(opened.copy(SPEC, CopyStates.SILENT_MS + 1).orElseThrow().canServe())
                .isFalse();
    }

    @Test
    void settingThatMatchesNoFieldIsAFinding() {
        var status = new IndexStatus(
                "orders", 1, IndexStatus.State.READY, 1, 0, 0, 0, 0, 0, Optional.empty(), List.of("nite"));

        assertThat(opened.onReport(List.of(SPEC), List.of(status), 0).findings(0))
                .singleElement()
                .asString()
                .contains("name a field that no record has");
    }

    @Test
    void indexOfADeletedTopicIsNotACopyOfItsSuccessor() {
        assertThat(opened.copy(spec(new Uuid(2, 2)), 0)).isEmpty();
    }

    @Test
    void problemIsAFindingOnlyWhileItLastsWithoutProgress() {
        long stuckMs = CopyStates.STUCK_MS;
        CopyStates stuck = report(opened, 0, "Cannot read orders-3.", stuckMs - 1);

        assertThat(stuck.findings(stuckMs - 1)).isEmpty();
        assertThat(stuck.findings(stuckMs)).singleElement().asString().contains("not advancing: Cannot read TOPIC-3.");
        assertThat(report(stuck, 1, "Cannot read orders-3.", stuckMs).findings(stuckMs))
                .isEmpty();
        assertThat(report(stuck, 0, null, stuckMs).findings(stuckMs)).isEmpty();
    }
}

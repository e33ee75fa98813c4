package io.chronik.api.memory;

import static io.chronik.api.memory.ProcessBudget.Child.COPIER;
import static io.chronik.api.memory.ProcessBudget.Child.QUERY;
import static io.chronik.api.memory.ProcessBudget.Child.SEARCH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.api.memory.ChildMemory.Reservation;
import io.chronik.api.memory.ProcessBudget.Explicit;
import io.chronik.harness.Deadline;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ChildMemoryTest {
    /// Two children fill it.
    private final ChildMemory memory =
            new ChildMemory(ProcessBudgetTest.container(2048, Explicit.NONE), _ -> OptionalLong.empty());

    private final Reservation first = memory.reserve(QUERY);
    private final Reservation second = memory.reserve(QUERY);
    private final List<String> ended = new ArrayList<>();

    @Test
    void freedMemoryGoesToTheOldestRequestThatStillWaits() {
        Reservation cancelled = memory.request(SEARCH);
        Reservation copier = memory.request(COPIER);
        Reservation query = memory.request(QUERY);

        cancelled.close();
        first.close();

        assertThat(copier.decided()).isCompleted();
        assertThat(query.decided()).isNotDone();
    }

    @Test
    void oneIdleChildIsEndedAndHoldsItsMemoryUntilItIsGone() {
        first.onIdle(() -> ended.add("first"));
        Reservation copier = memory.request(COPIER);
        second.onIdle(() -> ended.add("second"));

        assertThat(first.resume()).isFalse();
        assertThat(copier.decided()).isNotDone();
        first.close();
        assertThat(copier.decided()).isCompleted();
        assertThat(ended).containsExactly("first");
    }

    @Test
    void aChildThatIsBusyAgainIsNotEnded() {
        first.onIdle(() -> ended.add("first"));
        assertThat(first.resume()).isTrue();

        assertThat(memory.request(COPIER).decided()).isNotDone();
        assertThat(ended).isEmpty();
    }

    @Test
    void anIdleChildIsKeptForAWaitingQuery() {
        assertThat(memory.request(QUERY).decided()).isNotDone();

        first.onIdle(() -> ended.add("first"));

        assertThat(first.resume()).isTrue();
    }

    @Test
    void aChildThatIsTooLargeSinceSearchHasStartedIsReplaced() {
        second.close();
        assertThat(memory.request(SEARCH).decided()).isCompleted();
        Reservation smaller = memory.request(QUERY);

        first.onIdle(() -> ended.add("first"));
        first.close();

        assertThat(ended).containsExactly("first");
        assertThat(smaller.sizeBytes()).isBetween(1L, first.sizeBytes() - 1);
    }

    @Test
    void aChildWithoutAShareBorrowsUnusedMemoryUntilTheOthersNeedIt() {
        // Given a search process that has all that the node leaves
        AtomicLong bytesOfEach = new AtomicLong(200L << 20);
        ChildMemory small = new ChildMemory(
                ProcessBudgetTest.container(1024, Explicit.NONE), _ -> OptionalLong.of(bytesOfEach.get()));
        small.reserve(SEARCH).onStarted(1, ended::add);
        CompletableFuture<Long> killedAt = new CompletableFuture<>();

        try (Reservation query = small.reserve(QUERY)) {
            query.onStarted(2, _ -> killedAt.complete(3 * (bytesOfEach.get() >> 20)));
            assertThat(small.overcommit()).isEmpty();
            try (Reservation copier = small.request(COPIER)) {
                assertThat(copier.decided()).isNotDone();
            }

            // When
            bytesOfEach.set(320L << 20);

            // Then
            assertThat(killedAt).succeedsWithin(Deadline.get()).isEqualTo(960L);
        }
        assertThat(ended).isEmpty();
    }

    @Test
    void aChildThatCanNeverFitIsRejectedAtOnce() {
        ChildMemory small =
                new ChildMemory(ProcessBudgetTest.container(512, Explicit.NONE), _ -> OptionalLong.of(200L << 20));

        assertThat(small.request(QUERY).decided()).isCompletedExceptionally();
        assertThatThrownBy(() -> small.reserve(COPIER))
                .hasMessageContainingAll("needs 256 MiB", "512 MiB", ProcessBudget.TOTAL, ProcessBudget.SQL_MEMORY);
    }
}

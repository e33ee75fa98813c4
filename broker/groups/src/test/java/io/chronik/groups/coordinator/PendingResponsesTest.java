package io.chronik.groups.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.groups.coordinator.PendingResponses.Asker;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class PendingResponsesTest {
    private static final int PATIENCE_MS = 100;

    private final VirtualTime time = new VirtualTime();
    private final PendingResponses<Errors> answers = new PendingResponses<>(time, Errors::code, error -> error);

    private CompletableFuture<Errors> ask(int partition, String memberId, CompletableFuture<Errors> answer) {
        return answers.await(new Asker(partition, "g", memberId, null), PATIENCE_MS, error -> error, () -> answer);
    }

    @Test
    void whatIsForgottenIsRefusedWhenItsTimeIsOver() {
        CompletableFuture<Errors> forgotten = ask(0, "m", new CompletableFuture<>());
        time.advanceClock(PATIENCE_MS - 1);
        assertThat(forgotten).isNotDone();
        time.advanceClock(1);
        assertThat(forgotten).isCompletedWithValue(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    void whatIsAnsweredLeavesNothingBehind() {
        assertThat(ask(0, "m", CompletableFuture.completedFuture(Errors.NONE))).isCompletedWithValue(Errors.NONE);
        time.advanceClock(0);
        assertThat(time.size()).isZero();
    }

    @Test
    void onlyWhoWaitsInThePartitionIsLetGo() {
        CompletableFuture<Errors> here = ask(0, "m", new CompletableFuture<>());
        CompletableFuture<Errors> elsewhere = ask(1, "m", new CompletableFuture<>());
        answers.letGo(0, Errors.NOT_COORDINATOR);
        assertThat(here).isCompletedWithValue(Errors.NOT_COORDINATOR);
        assertThat(elsewhere).isNotDone();
    }

    @Test
    void aRequestThatIsRefusedForWhatItSaysLeavesTheOneBeforeWaiting() {
        CompletableFuture<Errors> before = ask(0, "m", new CompletableFuture<>());
        var _ = ask(0, "m", CompletableFuture.completedFuture(Errors.INCONSISTENT_GROUP_PROTOCOL));
        assertThat(before).isNotDone();
        var _ = ask(0, "m", CompletableFuture.completedFuture(Errors.UNKNOWN_MEMBER_ID));
        assertThat(before).isCompletedWithValue(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void membersWithoutAnIdAreNotTheSame() {
        CompletableFuture<Errors> one = ask(0, "", new CompletableFuture<>());
        var _ = ask(0, "", CompletableFuture.completedFuture(Errors.NONE));
        assertThat(one).isNotDone();
    }

    /// Its version may change it.
    @Test
    void anAnswerThatTwoWaitForIsOneForEach() {
        // Given
        PendingResponses<StringBuilder> copied =
                new PendingResponses<>(time, _ -> Errors.NONE.code(), answer -> new StringBuilder(answer));
        Asker asker = new Asker(0, "g", "m", null);
        CompletableFuture<StringBuilder> later = new CompletableFuture<>();
        var first = copied.await(asker, 1_000, _ -> new StringBuilder(), CompletableFuture::new);
        var second = copied.await(asker, 1_000, _ -> new StringBuilder(), () -> later);

        // When
        later.complete(new StringBuilder("answer"));

        // Then
        assertThat(first.join()).hasToString("answer").isNotSameAs(second.join());
    }
}

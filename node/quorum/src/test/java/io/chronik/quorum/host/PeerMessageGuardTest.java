package io.chronik.quorum.host;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.quorum.host.PeerMessageGuard.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.RaftMessageQueue.QueueEntry;
import org.apache.kafka.raft.RaftResponse;
import org.junit.jupiter.api.Test;

/// Which failures of the Raft client stay fatal.
class PeerMessageGuardTest {
    private final RuntimeException misfit = new IllegalStateException("does not fit");

    private Role role = Role.FOLLOWER;
    private final PeerMessageGuard guard = new PeerMessageGuard(new BackoffMessageQueue(() -> {}), () -> role);

    @Test
    void aRedirectThatDoesNotFitIsIgnored() {
        assertThatCode(() -> failAt(fetched(Errors.FENCED_LEADER_EPOCH), _ -> {}, misfit))
                .doesNotThrowAnyException();
    }

    @Test
    void aFailureWhileTheLeadersRecordsAreAppendedIsFatal() {
        assertThatThrownBy(() -> failAt(fetched(Errors.NONE), _ -> {}, misfit)).isSameAs(misfit);
    }

    @Test
    void aFailureWhileBecomingTheLeaderIsFatal() {
        assertThatThrownBy(() -> failAt(new VoteResponseData(), _ -> role = Role.LEADER, misfit))
                .isSameAs(misfit);
    }

    @Test
    void aFailureOfTheDiskIsFatal() {
        RuntimeException disk = new UncheckedIOException(new IOException("can't write the vote"));

        assertThatThrownBy(() -> failAt(new VoteResponseData(), _ -> {}, disk)).isSameAs(disk);
    }

    @Test
    void aFailureAfterTheMessageWasHandledIsFatal() {
        assertThatThrownBy(() ->
                        failAt(new VoteResponseData(), entry -> entry.future().complete(null), misfit))
                .isSameAs(misfit);
    }

    @Test
    void aFailureWithoutAMessageIsFatalEvenAfterOneWasIgnored() {
        // Given
        failAt(new VoteResponseData(), _ -> {}, misfit);

        // Then
        assertThatThrownBy(() -> guard.run(() -> {
                    throw misfit;
                }))
                .isSameAs(misfit);
    }

    /// One poll that takes `response` from the queue, does `work`, and throws.
    private void failAt(ApiMessage response, Consumer<QueueEntry> work, RuntimeException failure) {
        var _ = guard.add(new RaftResponse.Inbound(1, response, new Node(2, "host-2", 9093)));
        guard.run(() -> {
            work.accept(guard.poll(0).orElseThrow());
            throw failure;
        });
    }

    private static FetchResponseData fetched(Errors error) {
        return new FetchResponseData()
                .setResponses(List.of(new FetchResponseData.FetchableTopicResponse()
                        .setPartitions(List.of(new FetchResponseData.PartitionData().setErrorCode(error.code())))));
    }
}

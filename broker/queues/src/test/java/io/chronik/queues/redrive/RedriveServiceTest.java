package io.chronik.queues.redrive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.chronik.admin.redrive.RedriveRequest;
import io.chronik.admin.redrive.RedriveRequest.Letter;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.ResourcePermission;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedriveServiceTest {
    private record AllBut(AclOperation operation, String name) implements ClientPermissions {
        @Override
        public KafkaPrincipal principal() {
            return KafkaPrincipal.ANONYMOUS;
        }

        @Override
        public boolean authorize(ResourcePermission requested) {
            return isAllowed(requested);
        }

        @Override
        public boolean isAllowed(ResourcePermission requested) {
            return requested.permission().operation() != operation
                    || !requested.name().equals(name);
        }

        @Override
        public boolean isAllowedOnAny(ResourceType type, AclOperation any) {
            return true;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "READ, workers, true",
        "READ, dlq.jobs, true",
        "WRITE, jobs, true",
        "WRITE, mail, true",
        "WRITE, dlq.jobs, false"
    })
    void aRedriveNeedsTheGroupTheDeadLetterTopicAndEverySourceTopic(AclOperation missing, String on, boolean isDenied) {
        List<Letter> letters = List.of(new Letter(0, "jobs", 0, false), new Letter(1, "mail", 0, false));
        var request = new RedriveRequest("workers", "dlq.jobs", new Uuid(1, 1), 0, 0, letters, 1, false);

        Throwable denial = catchThrowable(() -> RedriveService.requirePermissions(request, new AllBut(missing, on)));

        assertThat(denial instanceof AuthorizationException).isEqualTo(isDenied);
    }

    @Test
    void aLeaderThatMissesItsWakeUpIsToldAgainOrTheRedriveFails() {
        CompletableFuture<?> missed = CompletableFuture.failedFuture(Errors.NETWORK_EXCEPTION.exception());
        var responses = List.<CompletableFuture<?>>of(missed, CompletableFuture.completedFuture(true))
                .iterator();

        RedriveService.awaitLeaders(responses::next, Runnable::run);

        assertThat(responses.hasNext()).isFalse();
        assertThatThrownBy(() -> RedriveService.awaitLeaders(() -> missed, Runnable::run))
                .hasMessageContaining("may overtake");
    }
}

package io.chronik.quorum.quota;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.base.Principals;
import io.chronik.metadata.security.SecurityImage;
import java.util.Map;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Test;

class MutationQuotasTest {
    private static final SecurityImage FIVE_A_SECOND = SecurityImage.EMPTY.withQuotas(
            new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "alice")), Map.of("controller_mutation_rate", 5.0));

    private long nowNs = 1;
    private final MutationQuotas limits = new MutationQuotas(Map.of("controller.quota.window.num", "2"), () -> nowNs);

    private MutationQuotas.RequestQuota share(String user, boolean strict) {
        return limits.of(FIVE_A_SECOND, Principals.user(user), "", strict);
    }

    @Test
    void aClientOverItsQuotaIsRejectedUntilItsDebtIsPaid() {
        // Given ten at once are free, and what goes beyond is paid for afterwards
        MutationQuotas.RequestQuota first = share("alice", true);
        first.take(10);
        first.take(15);
        assertThat(first.waitMs()).isZero();

        // Then
        MutationQuotas.RequestQuota second = share("alice", true);
        assertThatThrownBy(() -> second.take(1)).isInstanceOf(ThrottlingQuotaExceededException.class);
        assertThat(second.waitMs()).isBetween(3_000, 3_001);
        nowNs += SECONDS.toNanos(3);
        share("alice", true).take(1);
    }

    @Test
    void anOldClientIsServedAndWaits() {
        // When
        MutationQuotas.RequestQuota share = share("alice", false);
        share.take(20);

        // Then
        assertThat(share.waitMs()).isBetween(2_000, 2_001);
    }

    @Test
    void othersHaveNoQuota() {
        // When
        MutationQuotas.RequestQuota share = share("bob", true);
        share.take(1_000_000);
        share.take(1_000_000);

        // Then
        assertThat(share.waitMs()).isZero();
    }
}

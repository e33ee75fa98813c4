package io.chronik.metadata.controller.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.security.DelegationToken;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData.CreatableRenewers;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.ExpireDelegationTokenRequestData;
import org.apache.kafka.common.message.RenewDelegationTokenRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class DelegationTokensTest {
    private static final Map<String, String> SETTINGS = Map.of(
            "delegation.token.secret.key", "key",
            "delegation.token.max.lifetime.ms", "1000",
            "delegation.token.expiry.time.ms", "100");
    private static final KafkaPrincipal ALICE = user("alice");
    private static final KafkaPrincipal BOB = user("bob");
    private static final KafkaPrincipal CAROL = user("carol");

    private ClusterImage image = ClusterImage.EMPTY;
    private long now = 10_000;

    private static KafkaPrincipal user(String name) {
        return new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name);
    }

    private DelegationTokens as(KafkaPrincipal requester) {
        return new DelegationTokens(image, SETTINGS, requester, now);
    }

    private <R> R applied(Decision<R> decision) {
        for (Command command : decision.commands()) image = image.apply(command);
        return decision.reply();
    }

    /// Of Alice's; Bob may renew it.
    private CreateDelegationTokenResponseData create(long maxLifeMs) {
        return applied(as(ALICE).create(creation("User").setMaxLifetimeMs(maxLifeMs), new Uuid(1, 2)));
    }

    private static CreateDelegationTokenRequestData creation(String typeOfRenewer) {
        return new CreateDelegationTokenRequestData()
                .setRenewers(List.of(
                        new CreatableRenewers().setPrincipalType(typeOfRenewer).setPrincipalName("bob")));
    }

    private Errors renew(KafkaPrincipal who, byte[] hmac) {
        var request = new RenewDelegationTokenRequestData().setHmac(hmac).setRenewPeriodMs(-1);
        return Errors.forCode(applied(as(who).renew(request)).errorCode());
    }

    private Errors expire(KafkaPrincipal who, byte[] hmac, long afterMs) {
        var request = new ExpireDelegationTokenRequestData().setHmac(hmac).setExpiryTimePeriodMs(afterMs);
        return Errors.forCode(applied(as(who).expire(request)).errorCode());
    }

    private DelegationToken token() {
        return image.security().tokens().values().iterator().next();
    }

    @Test
    void aTokenLastsAsLongAsItIsRenewedAndNeverLongerThanItsLife() {
        // Given
        CreateDelegationTokenResponseData created = create(-1);
        assertThat(created.issueTimestampMs()).isEqualTo(10_000);
        assertThat(created.expiryTimestampMs()).isEqualTo(10_100);
        assertThat(created.maxTimestampMs()).isEqualTo(11_000);

        // Then
        now = 10_100;
        assertThat(renew(BOB, created.hmac())).isEqualTo(Errors.NONE);
        assertThat(token().expires()).isEqualTo(10_200);
        now = 10_201;
        assertThat(renew(BOB, created.hmac())).isEqualTo(Errors.DELEGATION_TOKEN_EXPIRED);
        assertThat(applied(as(ALICE).create(creation("User").setMaxLifetimeMs(50), new Uuid(1, 3)))
                        .expiryTimestampMs())
                .isEqualTo(10_251);
    }

    @Test
    void onlyItsOwnerAndRenewersChangeIt() {
        // Given
        byte[] hmac = create(-1).hmac();

        // Then
        assertThat(renew(CAROL, hmac)).isEqualTo(Errors.DELEGATION_TOKEN_OWNER_MISMATCH);
        assertThat(expire(CAROL, hmac, -1)).isEqualTo(Errors.DELEGATION_TOKEN_OWNER_MISMATCH);
        assertThat(renew(ALICE, new byte[] {1})).isEqualTo(Errors.DELEGATION_TOKEN_NOT_FOUND);
        assertThat(expire(ALICE, hmac, 10)).isEqualTo(Errors.NONE);
        assertThat(token().expires()).isEqualTo(10_010);
        assertThat(expire(BOB, hmac, -1)).isEqualTo(Errors.NONE);
        assertThat(image.security().tokens()).isEmpty();
    }

    @Test
    void whatIsOverIsSweptAway() {
        // Given
        create(-1);

        // Then
        assertThat(DelegationTokens.sweep(image, 10_100)).isEmpty();
        assertThat(DelegationTokens.sweep(image, 10_101)).hasSize(1);
    }

    @Test
    void withoutASecretKeyThereAreNoTokens() {
        // When
        DelegationTokens none = new DelegationTokens(image, Map.of(), ALICE, now);

        // Then
        assertThat(none.create(creation("User"), new Uuid(1, 2)).reply().errorCode())
                .isEqualTo(Errors.DELEGATION_TOKEN_AUTH_DISABLED.code());
        assertThat(none.renew(new RenewDelegationTokenRequestData()).reply().errorCode())
                .isEqualTo(Errors.DELEGATION_TOKEN_AUTH_DISABLED.code());
        assertThat(none.expire(new ExpireDelegationTokenRequestData()).reply().errorCode())
                .isEqualTo(Errors.DELEGATION_TOKEN_AUTH_DISABLED.code());
    }

    @Test
    void renewersAreUsers() {
        // When
        var answer = as(ALICE).create(creation("Group"), new Uuid(1, 2));

        // Then
        assertThat(answer.reply().errorCode()).isEqualTo(Errors.INVALID_PRINCIPAL_TYPE.code());
        assertThat(answer.commands()).isEmpty();
    }
}

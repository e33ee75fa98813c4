package io.chronik.security.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.api.client.Impersonation;
import io.chronik.base.Principals;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.controller.security.DelegationTokens;
import io.chronik.quorum.controller.Requester;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.internals.SecurityUtils;
import org.junit.jupiter.api.Test;

/// Whatever copies a principal keeps its groups, or the copy would escape their DENY rules.
class TravellingGroupsTest {
    private static final KafkaPrincipal ANN = Principals.user("sso:än-n", groups(300));

    private static List<String> groups(int count) {
        Random random = new Random(1);
        return Stream.generate(() -> new UUID(random.nextLong(), random.nextLong()).toString())
                .limit(count)
                .toList();
    }

    @Test
    void inAClientId() {
        var sent = new Impersonation(Principals.user("ann", groups(900)), InetAddress.getLoopbackAddress(), "a-client");

        assertThat(Impersonation.of(sent.clientId())).contains(sent);
        assertThat(sent.clientId()).hasSizeLessThan(Short.MAX_VALUE);
    }

    @Test
    void toTheControllerAndIntoADelegationToken() {
        var request = new CreateDelegationTokenRequestData();
        new Requester(ANN, "client", (short) 3).writeTo(request);

        var decision = new DelegationTokens(
                        ClusterImage.EMPTY,
                        Map.of("delegation.token.secret.key", "k"),
                        Requester.of(request).principal(),
                        1)
                .create(request, Uuid.ONE_UUID);

        var token = ((SecurityCommand.SetToken) decision.commands().getFirst()).token();
        assertThat(Principals.withGroups(token.owner(), token.groups())).isEqualTo(ANN);
        assertThat(token.isRenewedBy(Principals.user(ANN.getName()))).isTrue();
    }

    @Test
    void tooManyAreRejectedInsteadOfLeftOut() {
        assertThatThrownBy(() -> Principals.user("ann", groups(2_000)))
                .hasMessageContaining("2000 groups are too many");
    }

    @Test
    void noCacheConfusesTheSameUserWithOtherGroups() {
        assertThat(ANN)
                .isNotEqualTo(Principals.user(ANN.getName(), groups(299)))
                .isNotEqualTo(Principals.withoutGroups(ANN));
        assertThat(Principals.withoutGroups(ANN)).isNotEqualTo(ANN);
    }

    @Test
    void noNameDecodesToGroups() {
        KafkaPrincipal posing = SecurityUtils.parseKafkaPrincipal(Principals.encode(ANN));

        assertThat(Principals.groups(Principals.decode(Principals.encode(posing))))
                .isEmpty();
    }

    @Test
    void nobodyElseGetsADelegationTokenForAProvidersUser() {
        var tokens = new DelegationTokens(
                ClusterImage.EMPTY,
                Map.of("delegation.token.secret.key", "k", "chronik.oidc.issuer", "https://i"),
                Principals.user("admin"),
                1);
        var request = new CreateDelegationTokenRequestData().setOwnerPrincipalType("User");

        assertThat(tokens.create(request.setOwnerPrincipalName("sso:ann"), Uuid.ONE_UUID)
                        .commands())
                .isEmpty();
        assertThat(tokens.create(request.setOwnerPrincipalName("ann"), Uuid.ONE_UUID)
                        .commands())
                .hasSize(1);
    }
}

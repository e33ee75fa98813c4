package io.chronik.it.years;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.it.node.Clients;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.token.delegation.DelegationToken;

/// Creates a delegation token in each step. It authenticates for a day, and is then rejected and removed.
final class Tokens implements Workload {
    private final Site site;
    private final List<DelegationToken> tokens = new ArrayList<>();

    Tokens(Site site) {
        this.site = site;
    }

    @Override
    public void checkExpired() {
        for (DelegationToken token : List.copyOf(tokens)) {
            if (!SharedClock.isOlder(expiry(token), SLACK)) continue;
            assertThat(Clients.get(site.admin().describeDelegationToken().delegationTokens()))
                    .noneMatch(listed -> listed.tokenInfo()
                            .tokenId()
                            .equals(token.tokenInfo().tokenId()));
            assertThatThrownBy(() -> use(token)).isInstanceOf(SaslAuthenticationException.class);
            tokens.remove(token);
        }
    }

    @Override
    public void work() {
        try (Admin shop = Clients.admin(site)) {
            tokens.add(Clients.get(shop.createDelegationToken().delegationToken()));
        }
        assertThat(SharedClock.since(expiry(tokens.getLast())).negated()).isCloseTo(Duration.ofDays(1), SLACK);
    }

    @Override
    public void check() {
        for (DelegationToken token : tokens)
            if (expiry(token).isAfter(Instant.now().plus(SLACK))) use(token);
    }

    private static Instant expiry(DelegationToken token) {
        return Instant.ofEpochMilli(token.tokenInfo().expiryTimestamp());
    }

    private void use(DelegationToken token) {
        String login =
                "org.apache.kafka.common.security.scram.ScramLoginModule required tokenauth=true username=\"%s\" password=\"%s\";"
                        .formatted(token.tokenInfo().tokenId(), token.hmacAsBase64String());
        try (Admin admin = Clients.admin(site, "sasl.jaas.config", login)) {
            assertThat(Clients.get(admin.listTopics().names())).contains(Orders.TOPIC);
        }
    }
}

package io.chronik.quorum.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.Principals;
import io.chronik.metadata.security.Accounts;
import io.chronik.metadata.security.QuotaKind;
import io.chronik.metadata.security.SecurityImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.pcollections.HashTreePSet;

class QuotaTableTest {
    private static ClientQuotaEntity entity(@Nullable String... parts) {
        Map<String, String> entries = new HashMap<>();
        for (int i = 0; i < parts.length; i += 2) entries.put(parts[i], parts[i + 1]);
        return new ClientQuotaEntity(entries);
    }

    /// In the order in which Kafka's documentation has them.
    private static final List<ClientQuotaEntity> BY_PRECEDENCE = List.of(
            entity("user", "alice", "client-id", "app"),
            entity("user", "alice", "client-id", null),
            entity("user", "alice"),
            entity("user", null, "client-id", "app"),
            entity("user", null, "client-id", null),
            entity("user", null),
            entity("client-id", "app"),
            entity("client-id", null));

    private static final List<String> SHARED_BY =
            List.of("alice/app", "alice/app", "alice/", "alice/app", "alice/app", "alice/", "/app", "/app");

    @Test
    void theMostSpecificQuotaAppliesAndIsSharedByItsEntity() {
        // Given
        SecurityImage image = SecurityImage.EMPTY;
        for (int i = 0; i < BY_PRECEDENCE.size(); i++) {
            image = image.withQuotas(BY_PRECEDENCE.get(i), Map.of(QuotaKind.PRODUCE.key(), i + 1.0));
        }

        for (int i = 0; i < BY_PRECEDENCE.size(); i++) {
            // When
            var found = Objects.requireNonNull(
                    QuotaTable.of(image).find(QuotaKind.PRODUCE, Principals.user("alice"), "app"));

            // Then
            assertThat(found.perSecond()).isEqualTo(i + 1.0);
            assertThat(found.holder().user() + "/" + found.holder().client()).isEqualTo(SHARED_BY.get(i));
            image = image.withQuotas(BY_PRECEDENCE.get(i), Map.of(QuotaKind.FETCH.key(), 1.0));
        }
        assertThat(QuotaTable.of(image).find(QuotaKind.PRODUCE, Principals.user("alice"), "app"))
                .isNull();
    }

    @Test
    void quotasOfAddressesAreNotForClients() {
        // When
        SecurityImage image =
                SecurityImage.EMPTY.withQuotas(entity("ip", null), Map.of(QuotaKind.CONNECTION.key(), 1.0));

        // Then
        assertThat(QuotaTable.of(image)).isSameAs(QuotaTable.EMPTY);
    }

    @Test
    void membersShareTheLowestQuotaOfTheirGroupsUnlessTheyHaveTheirOwn() {
        String key = QuotaKind.PRODUCE.key();
        QuotaTable table = QuotaTable.of(SecurityImage.EMPTY
                .withAccounts(Accounts.EMPTY.withMembers("web", HashTreePSet.from(List.of("ann", "bob"))))
                .withQuotas(entity("user", null), Map.of(key, 1.0))
                .withQuotas(entity("user", "Group:web"), Map.of(key, 2.0))
                .withQuotas(entity("user", "Group:all"), Map.of(key, 3.0))
                .withQuotas(entity("user", "bob"), Map.of(key, 4.0)));

        assertThat(Stream.of(
                        Principals.user("ann"),
                        Principals.user("carl", List.of("all", "web")),
                        Principals.user("carl", List.of("all")),
                        Principals.user("bob"),
                        Principals.user("carl")))
                .map(user -> Objects.requireNonNull(table.find(QuotaKind.PRODUCE, user, "app")))
                .map(quota -> quota.holder().user() + " " + quota.perSecond())
                .containsExactly("Group:web 2.0", "Group:web 2.0", "Group:all 3.0", "bob 4.0", "carl 1.0");
    }
}

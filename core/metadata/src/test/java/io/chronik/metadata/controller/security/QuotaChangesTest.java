package io.chronik.metadata.controller.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.memory.MemoryLimits;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaAlteration.Op;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.apache.kafka.common.requests.AlterClientQuotasRequest;
import org.apache.kafka.common.requests.DescribeClientQuotasRequest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuotaChangesTest {
    private static final String PRODUCE = "producer_byte_rate";
    private static final String REQUEST = "request_percentage";

    private ClusterImage image =
            ClusterImage.EMPTY.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.SECURITY));

    /// `parts`: type, name, type, name…; no name is the default.
    private static ClientQuotaEntity entity(@Nullable String... parts) {
        Map<String, String> entries = new HashMap<>();
        for (int i = 0; i < parts.length; i += 2) entries.put(parts[i], parts[i + 1]);
        return new ClientQuotaEntity(entries);
    }

    private static ClientQuotaAlteration set(ClientQuotaEntity entity, Op... ops) {
        return new ClientQuotaAlteration(entity, List.of(ops));
    }

    private AlterClientQuotasResponseData alter(boolean validateOnly, ClientQuotaAlteration... alterations) {
        AlterClientQuotasRequestData request = new AlterClientQuotasRequest.Builder(List.of(alterations), validateOnly)
                .build((short) 1)
                .data();
        var decision = QuotaChanges.alter(request, image, MemoryLimits.NONE);
        for (Command command : decision.commands()) image = image.apply(command);
        return decision.reply();
    }

    private AlterClientQuotasResponseData alter(ClientQuotaAlteration... alterations) {
        return alter(false, alterations);
    }

    @Test
    void quotasAreSetChangedAndRemoved() {
        // Given
        ClientQuotaEntity both = entity("user", "alice", "client-id", null);

        // When
        alter(set(both, new Op(PRODUCE, 1000.0), new Op(REQUEST, 12.5)));
        alter(set(both, new Op(PRODUCE, 2000.0), new Op(REQUEST, null)));

        // Then
        assertThat(image.security().quotasOf(both)).isEqualTo(Map.of(PRODUCE, 2000.0));
        alter(set(both, new Op(PRODUCE, null), new Op("never there", null)));
        assertThat(image.security().quotas()).isEmpty();
    }

    @Test
    void whoOnlyValidatesChangesNothing() {
        // When
        var answer = alter(true, set(entity("user", "alice"), new Op(PRODUCE, 1000.0)));

        // Then
        assertThat(answer.entries()).singleElement().matches(entry -> entry.errorCode() == 0);
        assertThat(image.security().quotas()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "user, alice, producer_byte_rate, 0, greater than 0",
        "user, alice, producer_byte_rate, -5, greater than 0",
        "user, alice, producer_byte_rate, NaN, greater than 0",
        "user, alice, producer_byte_rate, 10.5, fractional",
        "user, alice, producer_byte_rate, 1e300, too large",
        "user, alice, connection_creation_rate, 5, Invalid configuration key",
        "user, alice, nonsense, 5, Invalid configuration key",
        "user, '', producer_byte_rate, 5, Empty user",
        "planet, mars, producer_byte_rate, 5, Unhandled",
        "ip, 127.0.0.1, producer_byte_rate, 5, Invalid configuration key",
        "ip, 127.0.0.1, connection_creation_rate, 3e9, too large",
        "ip, some.host, connection_creation_rate, 5, not a valid IP"
    })
    void whatMakesNoSenseIsRefused(String type, String name, String key, double value, String why) {
        // When
        var answer = alter(set(entity(type, name), new Op(REQUEST.equals(key) ? PRODUCE : key, value)));

        // Then
        assertThat(answer.entries()).singleElement().satisfies(entry -> {
            assertThat(entry.errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
            assertThat(entry.errorMessage()).contains(why);
        });
        assertThat(image.security().quotas()).isEmpty();
    }

    @Test
    void anEntityOrKeyThatComesTwiceIsLeftAsItWas() {
        // When
        var answer = alter(
                set(entity("user", "a"), new Op(PRODUCE, 1.0)),
                set(entity("user", "a"), new Op(PRODUCE, 2.0)),
                set(entity("user", "b"), new Op(PRODUCE, 1.0), new Op(PRODUCE, 2.0)),
                set(entity("user", "c"), new Op(PRODUCE, 3.0)));

        // Then
        assertThat(answer.entries())
                .extracting(entry -> Errors.forCode(entry.errorCode()))
                .containsExactly(Errors.INVALID_REQUEST, Errors.INVALID_REQUEST, Errors.NONE);
        assertThat(image.security().quotas().keySet()).containsExactly(entity("user", "c"));
    }

    @Test
    void aFilterFindsWhatHasItsPartsAndAStrictOneNothingElse() {
        // Given
        for (ClientQuotaEntity one : List.of(
                entity("user", "alice"),
                entity("user", null),
                entity("user", "alice", "client-id", "c"),
                entity("client-id", "c"))) {
            alter(set(one, new Op(PRODUCE, 1.0)));
        }
        alter(set(entity("ip", "::1"), new Op("connection_creation_rate", 1.0)));

        // Then
        var alice = ClientQuotaFilterComponent.ofEntity("user", "alice");
        assertThat(found(false)).isEqualTo(5);
        assertThat(found(false, alice)).isEqualTo(2);
        assertThat(found(true, alice)).isEqualTo(1);
        assertThat(found(true, ClientQuotaFilterComponent.ofDefaultEntity("user")))
                .isEqualTo(1);
        assertThat(found(false, ClientQuotaFilterComponent.ofEntityType("client-id")))
                .isEqualTo(2);
        assertThat(found(false, ClientQuotaFilterComponent.ofEntityType("ip"))).isEqualTo(1);
        assertThatThrownBy(() -> found(false, alice, alice)).isInstanceOf(InvalidRequestException.class);
        assertThatThrownBy(() -> found(false, alice, ClientQuotaFilterComponent.ofEntityType("ip")))
                .isInstanceOf(InvalidRequestException.class);
        assertThatThrownBy(() -> found(false, ClientQuotaFilterComponent.ofEntityType("planet")))
                .isInstanceOf(UnsupportedVersionException.class);
    }

    private int found(boolean strict, ClientQuotaFilterComponent... components) {
        ClientQuotaFilter filter = strict
                ? ClientQuotaFilter.containsOnly(Arrays.asList(components))
                : ClientQuotaFilter.contains(Arrays.asList(components));
        return QuotaEntities.describe(
                        new DescribeClientQuotasRequest.Builder(filter)
                                .build((short) 1)
                                .data(),
                        image.security())
                .entries()
                .size();
    }
}

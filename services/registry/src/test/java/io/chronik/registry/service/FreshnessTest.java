package io.chronik.registry.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.registry.api.CachingSchemaParser;
import io.chronik.registry.api.Identity;
import io.chronik.registry.api.Permissions;
import io.chronik.registry.api.RegistryApi;
import io.chronik.registry.api.Routes;
import io.chronik.registry.state.RegistryState;
import io.chronik.schemas.formats.SchemaParser;
import io.chronik.schemas.protocol.RegistryRequest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FreshnessTest {
    private final RegistryApi api =
            new RegistryApi(new CachingSchemaParser(SchemaParser::parse), new Identity("cluster", "1"));

    /// Id 1 is `orders` in the default context and `users` in `.staging`.
    @ParameterizedTest
    @CsvSource({
        "schemas/ids/1, '', AS_IT_IS",
        "schemas/ids/1/schema, orders, AS_IT_IS",
        "schemas/ids/1, users, CURRENT_IF_POSSIBLE",
        "contexts/.staging/schemas/ids/1, '', AS_IT_IS",
        "schemas/ids/1, unknown, CURRENT_IF_POSSIBLE",
        "schemas/ids/1, :.other:, CURRENT",
        "schemas/ids/2, orders, CURRENT",
        "schemas/ids/99999999999, '', CURRENT",
        "schemas/ids/1/versions, '', CURRENT",
        "subjects/orders/versions/latest, '', CURRENT",
        "config, '', CURRENT"
    })
    void onlyAKnownIdIsServedWithoutTheLeader(String path, String subject, Freshness expected) {
        RegistryState copy = registered(registered(RegistryState.EMPTY, "orders"), ":.staging:users");
        RegistryRequest request = RegistryRequest.of("GET", path.split("/", -1)).withParameter("subject", subject);

        assertThat(Freshness.neededBy(Routes.match(request).orElseThrow(), request, copy))
                .isEqualTo(expected);
    }

    private RegistryState registered(RegistryState state, String subject) {
        RegistryRequest request =
                RegistryRequest.of("POST", "subjects", subject, "versions").withBody("{\"schema\":\"\\\"int\\\"\"}");
        return state.apply(api.handle(request, state, Permissions.ALL, 0).records());
    }
}

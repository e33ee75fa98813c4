package io.chronik.search.embedding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryAfterTest {
    private Instant now = Instant.parse("2026-03-10T12:00:00Z");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"30|30", "Tue, 10 Mar 2026 12:02:00 GMT|120", "99999999999999999999|3600"})
    void noRequestIsSentBeforeTheTimeThatTheEndpointNames(String header, int seconds) {
        try (var endpoint = new LoopbackEndpoint();
                var client = new EmbeddingClient(endpoint.settings("m", 30_000), () -> now)) {
            endpoint.status = _ -> 429;
            endpoint.retryAfter = header;
            assertThatThrownBy(() -> new BatchEmbedder(client).embedSome(List.of("a")))
                    .hasMessageContaining("429");
            endpoint.status = _ -> 200;

            now = now.plusSeconds(seconds - 1);
            assertThatThrownBy(() -> client.embedQuery("b")).hasMessageContaining("asked to wait");
            now = now.plusSeconds(1);
            assertThat(client.embedQuery("cc")).containsExactly(2, 1);

            assertThat(endpoint.requests).containsExactly(List.of("a"), List.of("cc"));
        }
    }

    @Test
    void otherValuesAreIgnored() {
        for (String value : List.of("", "-5", "soon", "Tue, 10 Mar 2026 11:00:00 GMT"))
            assertThat(RetryAfter.parse(value, now)).as(value).isZero();
    }
}

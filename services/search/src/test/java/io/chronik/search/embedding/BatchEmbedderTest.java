package io.chronik.search.embedding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.search.protocol.IndexingSettings.EmbeddingEndpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BatchEmbedderTest {
    private final LoopbackEndpoint endpoint = new LoopbackEndpoint();
    private final EmbeddingClient client = new EmbeddingClient(endpoint.settings("m", 30_000));
    private final BatchEmbedder embedder = new BatchEmbedder(client);

    @AfterEach
    void close() {
        client.close();
        endpoint.close();
    }

    @Test
    void textsAreSentInBatchesAndMatchedByIndex() {
        assertThat(embedAll(texts(10))).containsExactly(1, 2, 3, 4, 5, 6, 7, 8, 9, 10);
        assertThat(endpoint.requests).extracting(List::size).containsExactly(8, 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 500})
    void textThatAlwaysFailsLosesOnlyItsOwnVector(int status) {
        endpoint.status = texts -> texts.contains("xxx") ? status : 200;

        assertThat(embedAll(texts(6))).containsExactly(1, 2, -1, 4, 5, 6);
    }

    @Test
    void longTextIsCutUntilItIsAccepted() {
        endpoint.status = texts -> texts.getFirst().length() > 2_500 ? 413 : 200;

        assertThat(embedAll(List.of("x".repeat(100_000)))).containsExactly(2_000);
    }

    @Test
    void batchShrinksToWhatTheEndpointAccepts() {
        endpoint.status = texts -> texts.size() > 2 ? 413 : 200;

        assertThat(embedAll(texts(9))).containsExactly(1, 2, 3, 4, 5, 6, 7, 8, 9);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void endpointThatOftenFailsLosesNoVector(int period) {
        endpoint.status = _ -> endpoint.requests.size() % period < (period + 1) / 2 ? 500 : 200;

        assertThat(embedAll(texts(5))).containsExactly(1, 2, 3, 4, 5);
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 401, 404, 429, 500})
    void endpointThatAlwaysFailsBlamesNoTextAndShowsNoKey(int status) {
        endpoint.status = _ -> status;

        assertThatThrownBy(() -> embedder.embedSome(List.of("private words")))
                .isInstanceOf(EmbeddingFailed.class)
                .hasMessageContaining("HTTP " + status)
                .hasMessageNotContaining("private")
                .hasMessageNotContaining(LoopbackEndpoint.KEY);
    }

    @Test
    void invalidKeyIsNotQuoted() {
        var settings = new EmbeddingEndpoint(endpoint.url(), "m", Optional.of("sk-a\nb"), 8, 30_000);
        try (var other = new EmbeddingClient(settings)) {
            assertThatThrownBy(() -> other.embed("x"))
                    .isInstanceOf(EmbeddingFailed.class)
                    .hasMessageNotContaining("sk-a");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/v1/"})
    void baseUrlIsAccepted(String path) {
        var settings = new EmbeddingEndpoint(endpoint.url() + path, "m", Optional.of(LoopbackEndpoint.KEY), 8, 30_000);
        try (var other = new EmbeddingClient(settings)) {
            assertThat(other.embed("ab\ud800")).containsExactly(3, 1);
        }
    }

    @Test
    void responseThatNeverEndsTimesOut() {
        endpoint.status = _ -> LoopbackEndpoint.HANG;
        try (var impatient = new EmbeddingClient(endpoint.settings("m", 50))) {
            assertThatThrownBy(() -> impatient.embed("x"))
                    .hasMessage("The embedding endpoint did not respond within 50 ms.");
        }
    }

    @Test
    void corruptResponseIsRejectedOrComplete() {
        byte[] valid =
                "{\"a\":[{}],\"data\":[{\"index\":1,\"embedding\":[1.5,NaN]},{\"index\":0,\"embedding\":[null]}]}"
                        .getBytes(UTF_8);
        byte[] noise = "{}[],:\"019-n ".getBytes(UTF_8);
        Random random = new Random(1);
        for (int i = 0; i < 2_000 * Integer.getInteger("test.scale", 1); i++) {
            byte[] corrupt = Arrays.copyOf(valid, valid.length - (i % 4 == 0 ? random.nextInt(valid.length) : 0));
            corrupt[random.nextInt(corrupt.length)] = noise[random.nextInt(noise.length)];
            try {
                assertThat(EmbeddingJson.vectors(corrupt, 2)).hasSize(2);
            } catch (IOException _) {
                // Any other exception fails the test.
            }
        }
    }

    private static List<String> texts(int count) {
        return IntStream.rangeClosed(1, count).mapToObj("x"::repeat).toList();
    }

    /// The first number of each vector, or -1 for a rejected text.
    private List<Integer> embedAll(List<String> texts) {
        List<Integer> lengths = new ArrayList<>();
        for (int attempt = 0; attempt < 100 && lengths.size() < texts.size(); attempt++) {
            try {
                for (float[] vector : embedder.embedSome(texts.subList(lengths.size(), texts.size())))
                    lengths.add(vector.length == 0 ? -1 : (int) vector[0]);
            } catch (EmbeddingFailed _) {
                // The indexer tries again too.
            }
        }
        return lengths;
    }
}

package io.chronik.search.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SearchSettingsTest {
    private static List<String> problems(Map<String, String> settings) {
        List<String> problems = new ArrayList<>();
        SearchSettings.check(new NodeSettings(new KafkaConfigCatalog(), settings), problems);
        return problems;
    }

    @Test
    void endpointNeedsAnHttpUrlAndAModel() {
        assertThat(problems(Map.of(
                        SearchSettings.EMBEDDING_URL, "http://127.0.0.1:1/v1", "chronik.search.embedding.model", "m")))
                .isEmpty();
        assertThat(problems(Map.of(SearchSettings.EMBEDDING_URL, "http://ann:secret@127.0.0.1:1/v1")))
                .hasSize(2)
                .noneMatch(problem -> problem.contains("secret"));
    }
}

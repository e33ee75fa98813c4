package io.chronik.search.node;

import io.chronik.api.ServiceCluster;
import io.chronik.api.child.ChildLaunch;
import io.chronik.api.memory.ChildMemory;
import io.chronik.api.memory.ChildMemory.Reservation;
import io.chronik.api.memory.ProcessBudget;
import io.chronik.api.memory.ProcessBudget.Child;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.config.ListValue;
import io.chronik.search.protocol.IndexingSettings;
import java.lang.module.ModuleFinder;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.config.TopicConfig;

/// A node's settings for search.
public final class SearchSettings {
    /// A path in the data directory.
    public static final String DIRECTORY = "search";

    public static final String EMBEDDING_URL = "chronik.search.embedding.url";
    static final String HEAP = ProcessBudget.SEARCH_HEAP;
    static final String COPIES = "chronik.search.copies";
    static final String CONCURRENT = "chronik.search.max.concurrent.searches";
    static final String QUEUED = "chronik.search.max.queued.searches";

    private static final String EMBEDDING_MODEL = "chronik.search.embedding.model";

    private final NodeConfig config;
    private final NodeSettings settings;
    private final ChildMemory memory;

    SearchSettings(ServiceCluster cluster) {
        config = cluster.node().config();
        memory = cluster.memory().children();
        settings = config.settings();
    }

    /// The messages do not quote the URL, which may have a secret in it.
    public static void check(NodeSettings settings, List<String> problems) {
        Optional<String> url = embeddingUrl(settings);
        if (url.isEmpty()) return;
        if (!isHttpUrl(url.get()))
            problems.add(EMBEDDING_URL + " must be an http or https URL without a user name, such as"
                    + " http://127.0.0.1:11434/v1/embeddings");
        if (settings.text(EMBEDDING_MODEL).isEmpty())
            problems.add(EMBEDDING_URL + " is set, so " + EMBEDDING_MODEL + " must name a model");
    }

    private static boolean isHttpUrl(String text) {
        try {
            URI url = new URI(text);
            return ("http".equals(url.getScheme()) || "https".equals(url.getScheme()))
                    && url.getHost() != null
                    && url.getUserInfo() == null;
        } catch (URISyntaxException _) {
            return false;
        }
    }

    private static Optional<String> embeddingUrl(NodeSettings settings) {
        return settings.text(EMBEDDING_URL).filter(url -> !url.isEmpty());
    }

    Path directory() {
        return config.storage().directory().resolve(DIRECTORY).toAbsolutePath();
    }

    Path indexDirectory() {
        return directory().resolve("indexes");
    }

    int copies(ClusterImage image) {
        return Integer.parseInt(effective(image).nodeValue(COPIES).orElseThrow().strip());
    }

    boolean isCompacted(ClusterImage image, String topic) {
        return ListValue.elements(effective(image)
                        .topicValue(topic, TopicConfig.CLEANUP_POLICY_CONFIG)
                        .orElse(""))
                .contains(TopicConfig.CLEANUP_POLICY_COMPACT);
    }

    IndexingSettings indexing(ClusterImage image) {
        return new IndexingSettings(
                config.nodeId(),
                Long.parseLong(effective(image)
                        .nodeValue("chronik.search.max.bytes.per.second")
                        .orElseThrow()
                        .strip()),
                embeddingUrl(settings)
                        .map(url -> new IndexingSettings.EmbeddingEndpoint(
                                url,
                                settings.text(EMBEDDING_MODEL).orElseThrow(),
                                settings.text("chronik.search.embedding.api.key")
                                        .filter(key -> !key.isEmpty()),
                                settings.number("chronik.search.embedding.batch.size"),
                                settings.longNumber("chronik.search.embedding.timeout.ms"))));
    }

    SearchSlots newSlots() {
        return new SearchSlots(settings.number(CONCURRENT), settings.number(QUEUED));
    }

    ChildLaunch launch() {
        boolean hasVectorApi =
                ModuleFinder.ofSystem().find("jdk.incubator.vector").isPresent();
        return new ChildLaunch(
                "search",
                "io.chronik.search.child.SearchChild",
                memory.budget().searchHeapBytes(),
                settings.number("chronik.search.nice"),
                hasVectorApi ? List.of("--add-modules", "jdk.incubator.vector") : List.of(),
                List.of(
                        indexDirectory().toString(),
                        Path.of(System.getProperty("java.io.tmpdir"))
                                .toAbsolutePath()
                                .toString()),
                directory().resolve("tmp"));
    }

    /// See [ChildMemory#reserve].
    Reservation reserveMemory() {
        return memory.reserve(Child.SEARCH);
    }

    private EffectiveConfig effective(ClusterImage image) {
        return new EffectiveConfig(new KafkaConfigCatalog(), image, config.nodeId(), settings.set());
    }
}

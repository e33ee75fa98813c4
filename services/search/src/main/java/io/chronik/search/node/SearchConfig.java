package io.chronik.search.node;

import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.config.ListValue;
import io.chronik.metadata.config.TopicConfigRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.errors.InvalidConfigurationException;

/// How a topic is indexed for search.
///
/// These settings need no metadata version: an index is derived from the log, so a release that ignores them
/// loses nothing.
///
/// @param fields the paths to index; all if empty
public record SearchConfig(
        String analyzer,
        List<String> fields,
        Optional<String> vectorField,
        List<String> embedFields,
        Optional<Integer> dimensions,
        String similarity) {
    public static final String ENABLE = "chronik.search.enable";
    public static final String EMBED_FIELDS = "chronik.search.vector.embed.fields";

    private static final String FIELDS = "chronik.search.fields";
    private static final String VECTOR_FIELD = "chronik.search.vector.field";
    private static final int MAX_PATHS = 1_000;
    private static final int MAX_PATH_CHARS = 256;
    private static final Set<String> METADATA_FIELDS = Set.of("_partition", "_offset", "_timestamp", "_key");

    /// Lets the controller reject contradictory settings.
    public static final class Rule implements TopicConfigRule {
        @Override
        public void check(String topic, Map<String, String> own) {
            SearchConfig.check(topic, own);
        }
    }

    /// `own` are a topic's own configs, each of which is valid.
    public static SearchConfig of(Map<String, String> own) {
        List<String> fields = paths(own, FIELDS);
        return new SearchConfig(
                find(own, "chronik.search.analyzer").orElse("standard"),
                fields.contains("*") ? List.of() : fields.stream().sorted().toList(),
                find(own, VECTOR_FIELD),
                paths(own, EMBED_FIELDS),
                find(own, "chronik.search.vector.dimensions").map(Integer::valueOf),
                find(own, "chronik.search.vector.similarity").orElse("cosine"));
    }

    /// @throws InvalidConfigurationException if the topic's own configs `own` do not describe an index
    private static void check(String topic, Map<String, String> own) {
        SearchConfig config = of(own);
        if (Boolean.parseBoolean(find(own, ENABLE).orElse("")) && InternalTopics.contains(topic))
            throw new InvalidConfigurationException("The internal topic " + topic + " cannot have a search index.");
        if (config.vectorField.isPresent() && !config.embedFields.isEmpty())
            throw new InvalidConfigurationException(
                    "A topic has one source of vectors: set either " + VECTOR_FIELD + " or " + EMBED_FIELDS + ".");
        if (config.vectorField
                .filter(path -> path.contains(",") || METADATA_FIELDS.contains(path))
                .isPresent()) throw invalid(VECTOR_FIELD, "it must name one field of the value");
        checkPaths(FIELDS, config.fields);
        checkPaths(EMBED_FIELDS, config.embedFields);
        checkPaths(VECTOR_FIELD, config.vectorField.stream().toList());
    }

    private static void checkPaths(String name, List<String> paths) {
        if (paths.size() > MAX_PATHS) throw invalid(name, "it has more than " + MAX_PATHS + " fields");
        for (String path : paths) {
            if (path.isEmpty() || path.length() > MAX_PATH_CHARS)
                throw invalid(name, "a path must have from 1 to " + MAX_PATH_CHARS + " characters");
            if (path.contains("*") || path.startsWith("$."))
                throw invalid(name, "write paths such as customer.name, without wildcards or a leading $");
        }
    }

    private static InvalidConfigurationException invalid(String name, String reason) {
        return new InvalidConfigurationException("Invalid value for " + name + ": " + reason);
    }

    private static List<String> paths(Map<String, String> own, String name) {
        return ListValue.elements(own.getOrDefault(name, "")).stream()
                .distinct()
                .toList();
    }

    private static Optional<String> find(Map<String, String> own, String name) {
        return Optional.ofNullable(own.get(name)).map(String::strip);
    }
}

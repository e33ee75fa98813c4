package io.chronik.registry.validation;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import io.chronik.api.records.BatchCheck;
import io.chronik.base.Lazy;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.config.SchemaValidationConfig;
import io.chronik.metadata.source.ImageListener;
import io.chronik.registry.store.RegistryView;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/// Knows which topics are validated. Every node loads this class, and the rest of the package only when a batch is
/// produced to such a topic. Thread-safe.
///
/// A metadata listener runs slightly after a change has been acknowledged, and a batch that follows the change at
/// once must not escape it. So the settings come from the current image, and the listener only provides a shortcut.
public final class SchemaValidation implements BatchCheck.Source, ImageListener, AutoCloseable {
    private final Supplier<RegistryView> registry;
    private final Lazy<ValidationThreads> threads = new Lazy<>(() -> ValidationThreads.forThisMachine());

    /// The topics as of the last image that the listener has seen.
    private final Set<String> validatedTopics = ConcurrentHashMap.newKeySet();

    /// The configs of that image, if they validate no topic. Images share them until a config changes.
    private volatile @Nullable Object configsWithoutValidation;

    private final Map<String, Entry> entries = new ConcurrentHashMap<>();

    /// @param configs the topic's own configs that `validator` was built from
    private record Entry(Map<String, String> configs, TopicValidator validator, ValidationReport report) {}

    /// `registry` is first called when a batch has to be validated.
    public SchemaValidation(Supplier<RegistryView> registry) {
        this.registry = registry;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // The maps are immutable, and comparing their contents is slow.
    public @Nullable BatchCheck forTopic(ClusterImage image, String topic) {
        if (image.configs() == configsWithoutValidation) return null;
        Map<String, String> configs = image.configOf(new ConfigResource(ConfigResource.Type.TOPIC, topic));
        Entry entry = entries.get(topic);
        if (entry != null && entry.configs == configs) return entry.validator;
        if (!SchemaValidationConfig.isEnabled(configs)) return null;
        return entries.compute(topic, (_, old) -> entry(topic, configs, old)).validator;
    }

    private Entry entry(String topic, Map<String, String> configs, @Nullable Entry old) {
        ValidationReport report = old == null ? new ValidationReport(topic) : old.report;
        TopicValidator validator =
                new TopicValidator(SchemaValidationConfig.of(topic, configs), registry.get(), threads.get(), report);
        return new Entry(configs, validator, report);
    }

    @Override
    public void onImage(ImageDelta delta) {
        for (ConfigResource resource : delta.configs()) {
            if (resource.type() != ConfigResource.Type.TOPIC) continue;
            if (SchemaValidationConfig.isEnabled(delta.after().configOf(resource))) {
                validatedTopics.add(resource.name());
            } else {
                validatedTopics.remove(resource.name());
                entries.remove(resource.name());
            }
        }
        configsWithoutValidation = validatedTopics.isEmpty() ? delta.after().configs() : null;
    }

    /// The health findings of a node that serves no registry requests.
    public List<String> findingsWithoutRegistry() {
        return validatedTopics.stream()
                .min(Comparator.naturalOrder())
                .map(topic -> List.of("topics such as " + topic + " validate schemas, but producers cannot register"
                        + " schemas on this node: set chronik.registry.enable=true, or switch the validation off"))
                .orElse(List.of());
    }

    public void collect(MetricFamilies families) {
        Family checked = families.counter(
                "chronik_schema_validation_records", "Produced records that went through schema validation.", "topic");
        Family failed = families.counter(
                "chronik_schema_validation_failures",
                "Produced records that failed schema validation, whether they were rejected or only logged. The"
                        + " reason is `no_schema_id`, `unknown_schema`, `wrong_subject`, `invalid_payload`,"
                        + " `unreadable_batch` or `registry_unavailable`.",
                "topic",
                "reason");
        for (Entry entry : entries.values()) entry.report.collect(checked, failed);
    }

    @Override
    public void close() {
        threads.close();
    }
}

package io.chronik.server.wiring;

import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.config.Treatment;
import io.chronik.metadata.source.ImageListener;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.config.ConfigResource;

/// Reports the dynamic settings of topics, groups and nodes that are stored but have no effect, once for each name.
/// Belongs to the publisher of images.
final class IgnoredSettingsLog implements ImageListener {
    private final KafkaConfigCatalog catalog = new KafkaConfigCatalog();
    /// Bounded by the catalog.
    private final Set<String> reported = new HashSet<>();

    private final Consumer<String> log;

    IgnoredSettingsLog(Consumer<String> log) {
        this.log = log;
    }

    @Override
    public void onImage(ImageDelta delta) {
        for (ConfigResource resource : delta.configs()) {
            for (String name : delta.after().configOf(resource).keySet()) {
                if (catalog.treatment(resource.type(), name).orElse(null) instanceof Treatment.Ignored(String reason)
                        && reported.add(name))
                    log.accept("The dynamic setting " + name + " is ignored" + (reason.isEmpty() ? "" : ": " + reason));
            }
        }
    }
}

package io.chronik.admin.link;

import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.ExtensionClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.AuthorizationException;

/// Says of a topic that it is a read-only mirror.
public record MirrorOf(String link, LinkState state) {
    /// The mirrors by topic, from [LinkClient#list]. There are none if the cluster does not support links, or if the
    /// user may not see them.
    public static Map<String, MirrorOf> topics(Supplier<List<LinkSummary>> links) {
        Map<String, MirrorOf> mirrors = new HashMap<>();
        try {
            for (LinkSummary link : links.get()) {
                link.mirrors().forEach((topic, state) -> {
                    if (state != LinkState.PROMOTED) mirrors.put(topic, new MirrorOf(link.name(), state));
                });
            }
        } catch (Failure e) {
            if (!ExtensionClient.isUnsupported(e) && !(e.getCause() instanceof AuthorizationException)) throw e;
        }
        return mirrors;
    }

    public String text() {
        return state == LinkState.MIRRORING ? link : link + " (" + state + ")";
    }
}

package io.chronik.admin.cluster;

import io.chronik.base.Cap;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.config.ConfigResource;

/// Describes the settings of many topics or groups.
public final class ConfigPages {
    /// A response has all settings of each resource, and a node limits their number.
    private static final Cap RESOURCES_PER_REQUEST = Cap.of("admin.configs.page", 1_000, 1);

    private ConfigPages() {}

    /// `reader` gets each name with its response, and waits for that.
    public static void describe(Admin admin, ConfigResource.Type type, Collection<String> names, boolean withSynonyms, BiConsumer<String, Future<Config>> reader) {
        List<ConfigResource> resources = names.stream().map(name -> new ConfigResource(type, name)).toList();
        for (List<ConfigResource> page : RESOURCES_PER_REQUEST.split(resources))
            admin.describeConfigs(page, new DescribeConfigsOptions().includeSynonyms(withSynonyms)).values()
                    .forEach((resource, response) -> reader.accept(resource.name(), response));
    }
}

package io.chronik.admin.group;

import static java.util.Objects.requireNonNullElse;

import io.chronik.admin.cluster.ConfigChanges;
import io.chronik.protocol.AdminResults;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/// The settings of a group. They are stored apart from the group, so they can be set before its first member joins.
public record GroupConfig(Admin admin, String group) {
    /// `source` is where the value comes from, such as `DEFAULT_CONFIG`.
    public record Setting(String key, @Nullable String value, String source, String documentation) {
        /// Whether it was set for this group.
        public boolean isOwn() {
            return source.equals(ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG.name());
        }

        private boolean appliesTo(GroupType type) {
            String name = key.startsWith("chronik.") ? key.substring("chronik.".length()) : key;
            if (name.startsWith("share.") || name.startsWith("errors.")) return type == GroupType.SHARE;
            return type == (name.startsWith("streams.") ? GroupType.STREAMS : GroupType.CONSUMER);
        }
    }

    /// Sorted by name. Blocks.
    public List<Setting> settings() {
        var described =
                admin.describeConfigs(List.of(resource()), new DescribeConfigsOptions().includeDocumentation(true));
        return AdminResults.await(AdminResults.resultFor(resource(), described.values())).entries().stream()
                .sorted(Comparator.comparing(ConfigEntry::name))
                .map(entry -> new Setting(
                        entry.name(),
                        entry.value(),
                        entry.source().name(),
                        requireNonNullElse(entry.documentation(), "")))
                .toList();
    }

    /// The settings without the defaults that have no effect on a group of this type. `CONSUMER` may be a group that
    /// does not exist yet (see [GroupTypes]), so it gets all.
    public List<Setting> settings(GroupType type) {
        return settings().stream()
                .filter(setting -> type == GroupType.CONSUMER || setting.isOwn() || setting.appliesTo(type))
                .toList();
    }

    /// Applies all changes or none. An empty value restores the default.
    public Future<Void> alter(Map<String, Optional<String>> values, boolean validateOnly) {
        List<AlterConfigOp> changes = ConfigChanges.of(values);
        var options = new AlterConfigsOptions().validateOnly(validateOnly);
        return AdminResults.resultFor(
                resource(),
                admin.incrementalAlterConfigs(Map.of(resource(), changes), options)
                        .values());
    }

    private ConfigResource resource() {
        return new ConfigResource(ConfigResource.Type.GROUP, group);
    }
}

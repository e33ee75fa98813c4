package io.chronik.host.config.loader;

import static java.util.Objects.requireNonNull;

import io.chronik.host.config.ClusterConfig;
import io.chronik.host.config.HostPort;
import io.chronik.host.config.HttpConfig;
import io.chronik.host.config.Listeners;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.NodeConfig.Network;
import io.chronik.host.config.NodeConfig.Storage;
import io.chronik.host.config.NodeConfig.Topics;
import io.chronik.host.config.NodeSettings;
import io.chronik.host.config.validation.ClusterConfigParser;
import io.chronik.host.config.validation.GroupConfigValidator;
import io.chronik.host.config.validation.ListenerConfigParser;
import io.chronik.host.config.validation.ZooKeeperConfigValidator;
import io.chronik.log.config.SyncRoute;
import io.chronik.log.config.TailOptions;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.config.Printable;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds a [NodeConfig] from these sources, where later ones override earlier ones: defaults, server.properties,
/// `KAFKA_*` variables, `--set`, flags. It reads that file and those that placeholders refer to, and writes
/// nothing. All problems are reported together in one [ConfigProblem].
public final class NodeConfigLoader {
    private static final String UNKNOWN = "config.unknown";

    private final KafkaConfigCatalog catalog;
    private final BiConsumer<NodeSettings, List<String>> featureChecks;

    /// A loader without the checks of features.
    public NodeConfigLoader(KafkaConfigCatalog catalog) {
        this(catalog, (_, _) -> {});
    }

    /// `featureChecks` adds a message to the list for each problem that a feature has with the settings.
    public NodeConfigLoader(KafkaConfigCatalog catalog, BiConsumer<NodeSettings, List<String>> featureChecks) {
        this.featureChecks = featureChecks;
        this.catalog = catalog;
    }

    /// `file` is null when there is none; `sets` are key=value texts in the order given.
    public NodeConfig load(@Nullable Path file, Map<String, String> environment, List<String> sets, StartFlags flags) {
        List<String> problems = new ArrayList<>();
        List<String> notices = new ArrayList<>();
        ConfigSources sources = new ConfigSources(catalog, problems, notices);
        if (file != null) sources.readFile(file);
        sources.readEnvironment(environment);
        sources.readSets(sets);
        sources.readFlags(flags);
        new ImpliedSettings(sources.merged(), notices).addAll(environment, catalog);
        new BitnamiSettings(sources.merged(), notices).translate(problems);

        RawSetting unknown = sources.merged().get(UNKNOWN);
        ConfigProviders providers = new ConfigProviders(values(sources.merged()), environment);
        problems.addAll(providers.problems());
        notices.addAll(providers.notices());
        SettingValidator check = new SettingValidator(
                catalog,
                providers,
                environment,
                unknown == null || !unknown.value().strip().equals("warn"));
        check.validateAll(sources.merged().values());
        problems.addAll(check.problems());
        notices.addAll(check.notices());
        NodeSettings settings = new NodeSettings(catalog, values(check.accepted()), rejected(check));
        return make(settings, new CrossSettingChecks(problems, sources.merged(), providers::redact), notices);
    }

    private NodeConfig make(NodeSettings settings, CrossSettingChecks checks, List<String> notices) {
        NodeSettings ofCombinedNode = checks.run(problems -> {
            ClusterConfigParser.checkRoles(settings, problems);
            return settings;
        });
        // Advice about the listeners and voters of a separate broker or controller would point the wrong way.
        Listeners listeners = ofCombinedNode == null
                ? null
                : checks.run(problems -> new ListenerConfigParser(settings, problems, notices).make());
        ClusterConfig cluster = checks.run(problems -> {
            if (listeners != null) return ClusterConfigParser.read(settings, listeners, problems, notices);
            ClusterConfigParser.checkWithoutListeners(settings, problems);
            return null;
        });
        checks.run(problems -> {
            GroupConfigValidator.check(settings, problems);
            if (problems.isEmpty()) featureChecks.accept(settings, problems);
            return settings;
        });
        checks.run(_ -> HttpConfig.of(settings));
        Storage storage = checks.run(problems -> storage(settings, problems));
        checks.run(problems -> {
            if (cluster != null && storage != null && checks.isSet(ZooKeeperConfigValidator.CONNECT))
                ZooKeeperConfigValidator.check(settings, cluster, storage, problems, notices);
            return settings;
        });
        checks.throwProblems();
        // Without a problem, none of them is null.
        return make(settings, requireNonNull(listeners), requireNonNull(cluster), requireNonNull(storage), notices);
    }

    private static NodeConfig make(
            NodeSettings settings, Listeners listeners, ClusterConfig cluster, Storage storage, List<String> notices) {
        return new NodeConfig(
                settings.number("node.id"),
                settings.text("broker.rack").orElse(null),
                settings.text("chronik.cluster.id").orElse(null),
                advertisingItself(listeners, cluster, settings.number("node.id")),
                network(settings),
                storage,
                topics(settings),
                cluster,
                settings,
                notices.stream().map(Printable::text).toList());
    }

    /// Advertises the internal listener at this node's address in the list of voters or bootstrap servers.
    private static Listeners advertisingItself(Listeners listeners, ClusterConfig cluster, int nodeId) {
        HostPort own = cluster.initialVoters().size() > 1
                ? cluster.initialVoters().get(nodeId)
                : cluster.dynamicQuorum().ownAddress();
        return own == null || listeners.internal().advertised() != null
                ? listeners
                : listeners.withInternalAdvertised(own);
    }

    private static Map<String, String> values(Map<String, RawSetting> settings) {
        Map<String, String> values = new HashMap<>();
        settings.forEach((name, setting) -> values.put(name, setting.value()));
        // As Kafka does: whichever of the two was set, tools see both.
        if (values.containsKey("node.id")) values.put("broker.id", values.get("node.id"));
        else if (values.containsKey("broker.id")) values.put("node.id", values.get("broker.id"));
        return values;
    }

    private static Set<String> rejected(SettingValidator check) {
        Set<String> rejected = new HashSet<>(check.rejected());
        if (rejected.contains("broker.id")) rejected.add("node.id");
        return rejected;
    }

    private static Storage storage(NodeSettings settings, List<String> problems) {
        List<String> directories = settings.list(settings.isSet("log.dirs") ? "log.dirs" : "log.dir");
        if (directories.size() != 1)
            problems.add("log.dirs must name one directory in this release, not " + directories.size()
                    + "; keep one, and combine several disks with RAID or LVM");
        String route = settings.text("chronik.commit.route").orElse("").strip();
        return new Storage(
                path(directories.isEmpty() ? "" : directories.getFirst(), problems),
                settings.longNumber("log.retention.check.interval.ms"),
                settings.longNumber("producer.id.expiration.ms"),
                TailOptions.of(
                        settings.number("chronik.tail.memory.bytes"), settings.flag("chronik.direct.writes.enable")),
                Stream.of(SyncRoute.values())
                        .filter(each -> each.label().equalsIgnoreCase(route))
                        .findAny()
                        .orElse(null));
    }

    private static Path path(String text, List<String> problems) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            problems.add("log.dirs: " + text.replaceAll("\\p{Cntrl}", "?") + " is not a valid directory name");
            return Path.of("");
        }
    }

    private static Network network(NodeSettings settings) {
        return new Network(
                settings.number("socket.request.max.bytes"),
                settings.longNumber("connections.max.idle.ms"),
                settings.number("max.connections"),
                settings.number("max.connections.per.ip"),
                settings.longNumber("queued.max.request.bytes"),
                settings.number("fetch.max.bytes"),
                settings.number("max.request.partition.size.limit"));
    }

    private static Topics topics(NodeSettings settings) {
        return new Topics(
                settings.number("num.partitions"),
                settings.isSet("default.replication.factor") ? settings.number("default.replication.factor") : 0,
                settings.flag("auto.create.topics.enable"),
                settings.flag("delete.topic.enable"));
    }
}

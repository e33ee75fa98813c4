package io.chronik.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.Service;
import io.chronik.base.MemoryKind;
import io.chronik.host.config.ClusterConfig;
import io.chronik.host.config.NodeConfig;
import io.chronik.http.HttpServer;
import io.chronik.metadata.config.ConfigKey;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.server.feature.Feature;
import io.chronik.sql.protocol.QueryPort;
import io.chronik.tls.NodeTls;
import io.chronik.transactions.coordinator.TransactionSettings;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.reflect.RecordComponent;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.coordinator.group.GroupConfig;
import org.apache.kafka.coordinator.group.GroupCoordinatorConfig;
import org.apache.kafka.coordinator.group.modern.share.ShareGroupConfig;
import org.apache.kafka.coordinator.share.ShareCoordinatorConfig;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// A node does not warn at startup about a setting that the catalog marks as honoured, so some code must read it.
/// This test looks for that code in the node's compiled classes.
class HonouredSettingsAreReadTest {
    /// These classes name settings only to check them or to relate them to each other.
    private static final Set<String> NOT_READERS = Set.of(
            "ConfigSynonyms",
            "GroupConfigValidator",
            "SettingValidator",
            "SecurityModeValidator",
            "DynamicConfigValidator");
    /// How the compiler marks the variable part of `side + ".replication.throttled.rate"`.
    private static final String VARIABLE_PART = "\u0001";

    private static final KafkaConfigCatalog CATALOG = new KafkaConfigCatalog();
    private static final Set<String> TEXTS = new HashSet<>();
    private static final Set<String> CALLS = new HashSet<>();

    @BeforeAll
    static void readClasses() throws IOException, URISyntaxException {
        List<Class<?>> ofModules = new ArrayList<>(List.of(
                KafkaConfigCatalog.class,
                NodeConfig.class,
                PeerNetwork.class,
                HttpServer.class,
                NodeTls.class,
                Service.class,
                MetadataService.class,
                PartitionRegistry.class,
                Feature.class));
        ServiceLoader.load(Feature.class).forEach(feature -> ofModules.add(feature.getClass()));
        ServiceLoader.load(Service.class).forEach(service -> ofModules.add(service.getClass()));
        ServiceLoader.load(QueryPort.class).forEach(port -> ofModules.add(port.getClass()));
        for (Class<?> ofModule : ofModules) {
            Path module = Path.of(
                    ofModule.getProtectionDomain().getCodeSource().getLocation().toURI());
            if (Files.isDirectory(module)) {
                readClassesUnder(module);
            } else {
                try (FileSystem jar = FileSystems.newFileSystem(module)) {
                    readClassesUnder(jar.getPath("/"));
                }
            }
        }
        if (CALLS.contains("io/chronik/base/MemoryKind.setting"))
            for (MemoryKind kind : MemoryKind.values()) TEXTS.add(kind.setting());
    }

    @Test
    void everyHonouredSettingOfTopicsAndGroupsIsRead() {
        assertThat(honoured(ConfigResource.Type.TOPIC))
                .map(ConfigKey::name)
                .allMatch(HonouredSettingsAreReadTest::isNamed);
        assertThat(honoured(ConfigResource.Type.GROUP))
                .map(ConfigKey::name)
                .filteredOn(name -> !isNamed(name))
                .isSubsetOf(GroupConfig.CONFIG_DEF.names());
    }

    @Test
    void everyHonouredSettingOfNodesIsRead() {
        // Kafka's coordinators get all of their settings, and topics inherit the synonyms of theirs.
        Set<String> passedOn = new HashSet<>(GroupCoordinatorConfig.CONFIG_DEF.names());
        passedOn.addAll(ShareGroupConfig.CONFIG_DEF.names());
        passedOn.addAll(ShareCoordinatorConfig.CONFIG_DEF.names());
        honoured(ConfigResource.Type.TOPIC).forEach(key -> passedOn.addAll(key.synonyms()));

        assertThat(honoured(ConfigResource.Type.BROKER))
                .filteredOn(key -> !isNamed(key.name()) && !passedOn.contains(key.name()) && !changesTransactions(key))
                .map(ConfigKey::name)
                .isEmpty();
    }

    /// A setting that is read into a record component that nothing uses would pass the test above.
    @Test
    void everyValueOfTheTypedSettingsIsUsed() {
        List<String> accessors = new ArrayList<>();
        for (Class<?> outer : List.of(NodeConfig.class, ClusterConfig.class, TransactionSettings.class)) {
            for (Class<?> type : outer.getNestMembers()) {
                if (!type.isRecord()) continue;
                for (RecordComponent component : type.getRecordComponents())
                    accessors.add(type.getName().replace('.', '/') + "." + component.getName());
            }
        }
        accessors.remove("io/chronik/host/config/NodeConfig.clusterId"); // Through expectedClusterId().
        assertThat(accessors)
                .isNotEmpty()
                .filteredOn(call -> !CALLS.contains(call))
                .isEmpty();
    }

    private static List<ConfigKey> honoured(ConfigResource.Type type) {
        return Stream.concat(CATALOG.keys(type).stream(), CATALOG.internalKeys(type).stream())
                .filter(ConfigKey::honoured)
                .toList();
    }

    private static boolean isNamed(String name) {
        for (int dot = name.indexOf('.'); dot >= 0; dot = name.indexOf('.', dot + 1)) {
            if (TEXTS.contains(name.substring(0, dot)) && TEXTS.contains(VARIABLE_PART + name.substring(dot)))
                return true;
        }
        return TEXTS.contains(name);
    }

    private static boolean changesTransactions(ConfigKey key) {
        if (!key.name().startsWith("transaction")) return false;
        String other = key.type() == ConfigDef.Type.BOOLEAN ? "true" : "7";
        return !TransactionSettings.of(Map.of(key.name(), other)).equals(TransactionSettings.of(Map.of()));
    }

    private static void readClassesUnder(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".class")).toList()) {
                if (!NOT_READERS.contains(file.getFileName().toString().replace(".class", "")))
                    collect(ClassFile.of().parse(file));
            }
        }
    }

    private static void collect(ClassModel type) {
        for (PoolEntry entry : type.constantPool()) {
            if (entry instanceof StringEntry text) TEXTS.add(text.stringValue());
            if (entry instanceof MethodRefEntry call)
                CALLS.add(call.owner().asInternalName() + "." + call.name().stringValue());
        }
    }
}

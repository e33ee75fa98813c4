package io.chronik.it.arch;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.classes.CompiledClass;
import io.chronik.harness.classes.PackageCycles;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The rules of ARCHITECTURE.md that the modules' poms cannot enforce.
@Tag("essential")
class ArchitectureTest {
    static final List<CompiledClass> CLASSES = CompiledClass.allIn("io.chronik").stream()
            .filter(type -> !type.name().startsWith("io.chronik.harness."))
            .toList();

    private static final String[] BELOW_THE_NODE = {
        "base", "log", "metadata", "replication", "coordinators", "protocol", "host", "net", "tls", "http", "api"
    };

    private static final Predicate<String> PURE = inOurs("base", "metadata", "replication", "queues.partition");

    private static final Predicate<String> EMPTIES_TEST_TOPICS = "io.chronik.junit.hosted.LeaderLogs"::equals;

    @Test
    void everyModuleIsSeen() {
        for (String module : List.of(
                "base",
                "log",
                "metadata",
                "replication",
                "coordinators",
                "protocol",
                "admin",
                "commands",
                "quorum",
                "partitions",
                "server",
                "groups",
                "transactions",
                "security",
                "console",
                "schemas",
                "registry",
                "links",
                "queues",
                "telemetry",
                "kubernetes",
                "objectstore",
                "tiers",
                "sql",
                "iceberg",
                "postgres",
                "search",
                "cli")) {
            assertThat(CLASSES.stream().map(CompiledClass::name)).anyMatch(inOurs(module), module);
        }
    }

    @Test
    void whatDecidesDoesNoInputOrOutput() {
        assertNoUse(PURE, in("java.nio.file", "java.nio.channels"));
        assertNoUse(
                PURE,
                Set.of(
                        "java.io.File",
                        "java.io.FileInputStream",
                        "java.io.FileOutputStream",
                        "java.io.RandomAccessFile",
                        "java.net.Socket",
                        "java.net.ServerSocket")::contains);
    }

    @Test
    void whatDecidesHasNoThreadsClocksOrDice() {
        assertThat(CLASSES)
                .filteredOn(type -> PURE.test(type.name()))
                .allSatisfy(type -> assertThat(type.usedMembers())
                        .doesNotContain(
                                "java.lang.System.nanoTime",
                                "java.lang.System.currentTimeMillis",
                                "java.time.Instant.now",
                                "java.util.UUID.randomUUID",
                                "java.lang.Math.random"));
        assertNoUse(PURE, ArchitectureTest::runsThreads);
        assertNoUse(
                PURE,
                Set.of("java.util.Random", "java.security.SecureRandom", "java.util.concurrent.ThreadLocalRandom")
                        ::contains);
    }

    @Test
    void requestHandlersAndConfigurationStartNoThreads() {
        assertNoUse(
                inOurs("partitions.api", "server.api", "groups.api", "transactions.api", "host.config"),
                "java.lang.Thread"::equals);
    }

    /// The server knows no feature, and no feature knows another, except that two build on SQL. A new feature needs no
    /// line here to be kept out of these modules.
    @Test
    void modulesDependDownwardsOnly() {
        mayUse("base");
        mayUse("log", "base");
        mayUse("metadata", "base");
        mayUse("replication", "base", "log");
        mayUse("coordinators", "base", "metadata");
        mayUse("schemas", "base");
        mayUse("objectstore", "base", "log.disk");
        mayUse("protocol", "base");
        mayUse("admin", "base", "protocol", "schemas");
        mayUse("host", "base", "log", "metadata");
        mayUse("net", "base", "log", "metadata", "host");
        mayUse("tls", "base", "log", "metadata", "host", "net");
        mayUse("http", "base", "metadata", "protocol", "host", "net");
        mayUse("commands", "base", "log", "metadata", "protocol", "admin", "schemas", "host", "net", "tls");
        mayUse("api", belowTheNodeAnd("objectstore"));
        mayUse("quorum", "base", "log", "metadata", "replication", "host", "net");
        mayUse("partitions", belowTheNodeAnd("quorum", "objectstore"));
        for (String module : List.of("server", "security")) mayUse(module, theNodeAnd());
        mayUse("transactions", theNodeAnd("admin.transaction"));
        for (String module : List.of("groups", "queues", "telemetry", "kubernetes")) {
            mayUse(module, theNodeAnd("admin"));
        }
        // The registry's client in admin has the messages of schemas.protocol in its signatures.
        mayUse("links", theNodeAnd("admin", "schemas.protocol"));
        mayUse("tiers", theNodeAnd("admin", "objectstore", "schemas.protocol", "schemas.wire"));
        mayUse("console", theNodeAnd("admin", "schemas"));
        for (String service : List.of("registry", "search", "sql")) {
            mayUse(service, belowTheNodeAnd("admin", "schemas", "objectstore", "commands"));
        }
        mayUse("iceberg", belowTheNodeAnd("admin", "schemas", "objectstore", "commands", "sql"));
        mayUse("postgres", belowTheNodeAnd("admin", "sql.message", "sql.protocol", "sql.syntax"));
    }

    /// The JVM of an application's tests has none of the node's classes.
    @Test
    void theJUnitExtensionUsesTheNodeOnlyInItsChildProcess() {
        Predicate<String> inTestJvm = inOurs("junit").and(inOurs("junit.hosted").negate());
        assertNoUse(inTestJvm, in("io.chronik").and(inTestJvm.negate()));
    }

    /// Everything else has a `ReadOnlyReplica`, or the `ReplicaPart` for its job.
    @Test
    void onlyTheOwnersOfReplicasUsePartition() {
        Predicate<String> owners = inOurs("replication", "partitions")
                .and(inOurs("partitions.holds", "partitions.repair").negate());
        assertNoUse(owners.or(EMPTIES_TEST_TOPICS).negate(), "io.chronik.replication.Partition"::equals);
    }

    @Test
    void eachPartOfAReplicaIsUsedOnlyForItsJob() {
        Map.of(
                        "ReplicaMirror", inOurs("links"),
                        "ReplicaLoading", inOurs("tiers.restore", "tiers.backfill"),
                        "ReplicaTiering", inOurs("tiers"),
                        "ReplicaWriter", inOurs("api", "registry", "transactions", "queues.redrive", "server.trash"),
                        "ReplicaRepair", inOurs(),
                        "ReplicaRetention", EMPTIES_TEST_TOPICS,
                        "ReplicaCompaction", inOurs())
                .forEach((part, users) -> assertNoUse(
                        users.or(inOurs("replication", "partitions")).negate(),
                        ("io.chronik.replication." + part)::equals));
    }

    @Test
    void theApiOfServicesStaysSmall() {
        assertThat(CLASSES)
                .filteredOn(type -> type.isTopLevel() && inOurs("api").test(type.name()))
                .hasSizeBetween(1, 55);
    }

    private static String[] belowTheNodeAnd(String... others) {
        return Stream.concat(Stream.of(BELOW_THE_NODE), Stream.of(others)).toArray(String[]::new);
    }

    private static String[] theNodeAnd(String... others) {
        return Stream.concat(Stream.of(belowTheNodeAnd("quorum", "partitions", "server")), Stream.of(others))
                .toArray(String[]::new);
    }

    private static void mayUse(String module, String... others) {
        assertNoUse(
                inOurs(module),
                in("io.chronik").and(inOurs(module).or(inOurs(others)).negate()));
    }

    @Test
    void packagesDependOnEachOtherInOneDirection() {
        assertThat(PackageCycles.among(CLASSES)).isEmpty();
    }

    @Test
    void noPackageHasMoreThanThirtyClasses() {
        Map<String, Long> sizes = CLASSES.stream()
                .filter(CompiledClass::isTopLevel)
                .collect(Collectors.groupingBy(CompiledClass::packageName, Collectors.counting()));

        assertThat(sizes).allSatisfy((name, size) -> assertThat(size).as(name).isLessThanOrEqualTo(30));
    }

    @Test
    void noTwoClassesHaveTheSameName() {
        assertThat(CLASSES.stream()
                        .filter(CompiledClass::isTopLevel)
                        .map(type -> type.name().substring(type.packageName().length() + 1)))
                .doesNotHaveDuplicates();
    }

    @Test
    void nothingUsesScalaOrKafkasBroker() {
        assertNoUse(in("io.chronik"), in("scala", "kafka", "org.apache.kafka.server.log", "org.apache.kafka.network"));
    }

    @Test
    void onlyTheMetadataHostKnowsKafkaRaftAndOnlyGroupsKnowTheGroupCoordinator() {
        String host = "io\\.chronik\\.quorum(\\.(address|directory|host|raft|repair|transport))?";
        assertNoUse(type -> !CompiledClass.packageOf(type).matches(host), in("org.apache.kafka.raft"));
        assertNoUse(inOurs("groups.coordinator").negate(), in("org.apache.kafka.coordinator.group"));
    }

    private static void assertNoUse(Predicate<String> users, Predicate<String> used) {
        List<CompiledClass> classes =
                CLASSES.stream().filter(type -> users.test(type.name())).toList();

        assertThat(classes).isNotEmpty();
        assertThat(classes.stream()
                        .flatMap(user -> user.usedTypes().stream().filter(used).map(type -> user + " uses " + type)))
                .isEmpty();
    }

    /// Whether a type is in one of these packages, or below it.
    private static Predicate<String> in(String... packages) {
        List<String> prefixes = Stream.of(packages).map(name -> name + ".").toList();
        return type -> prefixes.stream().anyMatch(type::startsWith);
    }

    private static Predicate<String> inOurs(String... packages) {
        return in(Stream.of(packages).map(name -> "io.chronik." + name).toArray(String[]::new));
    }

    private static boolean runsThreads(String name) {
        try {
            Class<?> type = Class.forName(name, false, ArchitectureTest.class.getClassLoader());
            return Thread.class.isAssignableFrom(type)
                    || Executor.class.isAssignableFrom(type)
                    || name.equals("java.util.concurrent.Executors");
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }
}

package io.chronik.it.arch;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The rules of ARCHITECTURE.md that the modules' poms cannot enforce.
@Tag("essential")
class ArchitectureTest {
    static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> Stream.of("io/chronik/it/", "io/chronik/harness/", "-tests.jar")
                    .noneMatch(location::contains))
            .importPackages("io.chronik");

    private static final String[] BELOW_THE_NODE = {
        "base", "log", "metadata", "replication", "coordinators", "protocol", "host", "net", "tls", "http", "api"
    };

    private static final String[] PURE = {
        "io.chronik.base..", "io.chronik.metadata..", "io.chronik.replication..", "io.chronik.queues.partition.."
    };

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
                "objectstore",
                "tiers",
                "sql",
                "iceberg",
                "postgres",
                "search",
                "cli")) {
            assertThat(CLASSES.stream().map(JavaClass::getPackageName))
                    .anyMatch(name -> name.startsWith("io.chronik." + module));
        }
    }

    @Test
    void whatDecidesDoesNoInputOrOutput() {
        noClasses()
                .that()
                .resideInAnyPackage(PURE)
                .should()
                .dependOnClassesThat(resideInAnyPackage("java.nio.file..", "java.nio.channels..")
                        .or(named(
                                "java.io.File",
                                "java.io.FileInputStream",
                                "java.io.FileOutputStream",
                                "java.io.RandomAccessFile",
                                "java.net.Socket",
                                "java.net.ServerSocket"))
                        .as("files and sockets"))
                .check(CLASSES);
    }

    @Test
    void whatDecidesHasNoThreadsClocksOrDice() {
        noClasses()
                .that()
                .resideInAnyPackage(PURE)
                .should()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(java.time.Instant.class, "now")
                .orShould()
                .callMethod(java.util.UUID.class, "randomUUID")
                .orShould()
                .callMethod(Math.class, "random")
                .orShould()
                .dependOnClassesThat(threadsAndExecutors())
                .orShould()
                .dependOnClassesThat(named(
                        "java.util.Random", "java.security.SecureRandom", "java.util.concurrent.ThreadLocalRandom"))
                .check(CLASSES);
    }

    @Test
    void requestHandlersAndConfigurationStartNoThreads() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "io.chronik.partitions.api..",
                        "io.chronik.server.api..",
                        "io.chronik.groups.api..",
                        "io.chronik.transactions.api..",
                        "io.chronik.host.config..")
                .should()
                .dependOnClassesThat(named("java.lang.Thread"))
                .check(CLASSES);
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
        mayUse("objectstore", "base");
        mayUse("protocol", "base");
        mayUse("admin", "base", "protocol", "schemas");
        mayUse("host", "base", "log", "metadata");
        mayUse("net", "base", "log", "metadata", "host");
        mayUse("tls", "base", "log", "metadata", "host", "net");
        mayUse("http", "base", "metadata", "protocol", "host", "net");
        mayUse("commands", "base", "log", "metadata", "protocol", "admin", "schemas", "host", "net", "tls");
        mayUse("api", BELOW_THE_NODE);
        mayUse("quorum", "base", "log", "metadata", "replication", "host", "net");
        mayUse("partitions", belowTheNodeAnd("quorum"));
        for (String module : List.of("server", "transactions", "security")) mayUse(module, theNodeAnd());
        for (String module : List.of("groups", "links", "queues", "telemetry")) {
            mayUse(module, theNodeAnd("admin"));
        }
        mayUse("tiers", theNodeAnd("admin", "objectstore"));
        mayUse("console", theNodeAnd("admin", "schemas"));
        for (String service : List.of("registry", "search", "sql")) {
            mayUse(service, belowTheNodeAnd("admin", "schemas", "objectstore", "commands"));
        }
        mayUse("iceberg", belowTheNodeAnd("admin", "schemas", "objectstore", "commands", "sql"));
        mayUse("postgres", belowTheNodeAnd("admin", "sql.message", "sql.protocol", "sql.syntax"));
    }

    @Test
    void theApiOfServicesStaysSmall() {
        assertThat(CLASSES.stream()
                        .filter(type -> type.getPackageName().startsWith("io.chronik.api"))
                        .filter(type ->
                                type.isTopLevelClass() && !type.getSimpleName().equals("package-info")))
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
        List<String> allowed =
                Stream.concat(Stream.of(module), Stream.of(others)).toList();
        assertThat(CLASSES.stream()
                        .filter(type -> isIn(type, module))
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .filter(use -> use.getTargetClass().getPackageName().startsWith("io.chronik."))
                        .filter(use -> allowed.stream().noneMatch(other -> isIn(use.getTargetClass(), other)))
                        .map(Dependency::getDescription))
                .as("what %s must not use", module)
                .isEmpty();
    }

    private static boolean isIn(JavaClass type, String module) {
        return (type.getPackageName() + ".").startsWith(module + ".", "io.chronik.".length());
    }

    /// Each package is a slice, those inside of it others.
    @Test
    void packagesDependOnEachOtherInOneDirection() {
        slices().matching("io.chronik.(**)").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void noPackageHasMoreThanThirtyClasses() {
        Map<String, Long> sizes = CLASSES.stream()
                .filter(type -> type.isTopLevelClass() && !type.getSimpleName().equals("package-info"))
                .collect(Collectors.groupingBy(JavaClass::getPackageName, Collectors.counting()));

        assertThat(sizes).allSatisfy((name, size) -> assertThat(size).as(name).isLessThanOrEqualTo(30));
    }

    @Test
    void nothingUsesScalaOrKafkasBroker() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("scala..", "kafka..", "org.apache.kafka.server.log..", "org.apache.kafka.network..")
                .check(CLASSES);
    }

    @Test
    void onlyTheMetadataHostKnowsKafkaRaftAndOnlyGroupsKnowTheGroupCoordinator() {
        noClasses()
                .that(resideOutsideOfPackages(
                        "io.chronik.quorum", "io.chronik.quorum.[address|directory|host|raft|repair|transport]"))
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache.kafka.raft..")
                .check(CLASSES);
        noClasses()
                .that(resideOutsideOfPackages("io.chronik.groups.coordinator.."))
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache.kafka.coordinator.group..")
                .check(CLASSES);
    }

    private static DescribedPredicate<JavaClass> threadsAndExecutors() {
        return DescribedPredicate.describe(
                "threads and executors",
                type -> type.isAssignableTo(Thread.class)
                        || type.isAssignableTo(Executor.class)
                        || type.getName().equals("java.util.concurrent.Executors"));
    }

    private static DescribedPredicate<JavaClass> named(String... names) {
        return DescribedPredicate.describe(
                String.join(", ", names), type -> java.util.Arrays.asList(names).contains(type.getName()));
    }
}

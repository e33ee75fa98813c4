package io.chronik.it;

import static io.chronik.it.DistributionTest.PACKAGED;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Command;
import java.lang.management.ManagementFactory;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.nio.file.spi.FileSystemProvider;
import java.security.Provider;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The Java runtime of the packages lacks nothing that a node or its operator would use in a JDK
/// (`docs/design/runtime.md`).
@Tag("node")
class RuntimeTest {
    private static final Path RUNTIME = PACKAGED.resolve("runtime");

    @Test
    void hasEveryModuleThatAJarRefersTo() {
        List<String> needed = lines("../../packaging/runtime", "--modules", PACKAGED + "/lib");

        assertThat(needed).contains("jdk.management", "java.sql");
        assertThat(lines(RUNTIME + "/bin/java", "--list-modules"))
                .map(line -> line.replaceFirst("@.*", ""))
                .containsAll(needed);
    }

    @Test
    void providesTheServicesOfTheJdk() {
        assertThat(servicesOf(RUNTIME)).containsAll(servicesOf(Path.of(System.getProperty("java.home"))));
    }

    @Test
    void hasTheToolsAndAgentsForOperators() {
        assertThat(RUNTIME.resolve("bin/jcmd")).isExecutable();
        assertThat(RUNTIME.resolve("bin/jfr")).isExecutable();
        for (String agent : List.of("instrument", "jdwp", "management_agent"))
            assertThat(RUNTIME.resolve("lib").resolve(System.mapLibraryName(agent)))
                    .exists();
    }

    private static List<String> servicesOf(Path javaHome) {
        return lines(
                javaHome + "/bin/java",
                "--add-modules=jdk.incubator.vector",
                "--class-path=" + System.getProperty("java.class.path"),
                Services.class.getName());
    }

    private static List<String> lines(String... command) {
        return Command.run(Duration.ofMinutes(3), List.of(command))
                .expectSuccess()
                .out()
                .lines()
                .toList();
    }

    /// Prints what the JVM finds by name or by service loading.
    static final class Services {
        /// XML signatures and smart card readers.
        private static final Set<String> UNUSED = Set.of("XMLDSig", "SunPCSC");

        private Services() {}

        public static void main(String[] args) throws ClassNotFoundException {
            System.out.println(Charset.availableCharsets().size() + " charsets");
            System.out.println(Locale.getAvailableLocales().length + " locales");
            System.out.println(Class.forName("com.sun.security.auth.module.Krb5LoginModule"));
            System.out.println(Class.forName("com.sun.net.httpserver.HttpServer"));
            System.out.println(Class.forName("jdk.net.ExtendedSocketOptions"));
            FileSystemProvider.installedProviders().forEach(provider -> System.out.println(provider.getScheme()));
            ManagementFactory.getPlatformManagementInterfaces().forEach(System.out::println);
            Stream.of(Security.getProviders())
                    .map(Provider::getName)
                    .filter(name -> !UNUSED.contains(name))
                    .forEach(System.out::println);
        }
    }
}

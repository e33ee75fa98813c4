package io.chronik.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// The contract of [StartupOptimizations] with the JDK. A JDK that breaks it only makes commands slower, which no other
/// test notices.
class StartupOptimizationsTest {
    @Test
    void theJdkHandsOutTheInertJmxServer() throws IOException {
        Process command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--add-opens=java.management/java.lang.management=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Probe.class.getName())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(command.getInputStream().readAllBytes(), UTF_8)).contains("inert: true");
    }

    static final class Probe {
        private Probe() {}

        public static void main(String[] arguments) {
            StartupOptimizations.withoutJmx();
            System.out.println("inert: "
                    + Proxy.isProxyClass(
                            ManagementFactory.getPlatformMBeanServer().getClass()));
        }
    }
}

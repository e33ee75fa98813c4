package io.chronik.cli;

import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.nio.channels.spi.SelectorProvider;
import java.text.DecimalFormatSymbols;
import java.util.Locale;
import javax.management.MBeanServer;

/// Spares a process what libraries do at its start for nothing. First of all in `main`.
final class StartupOptimizations {
    private StartupOptimizations() {}

    /// Opens the jars meanwhile, because the first library that looks for a service needs all.
    static void ofNode() {
        withoutGroovy();
        meanwhile(() -> {
            var _ = ClassLoader.getSystemResource("in-no-jar");
            var _ = DecimalFormatSymbols.getInstance(Locale.ENGLISH);
            // It works out tables first, and no metadata is read without it.
            var _ = BigDecimal.valueOf(0);
        });
    }

    /// Sees to it that nobody looks for a service: opening all jars would be a fifth of a command's CPU time.
    static void ofCommand() {
        withoutGroovy();
        nameSelectorProvider();
        // The Kafka clients log what the commands say better.
        System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
        System.setProperty("slf4j.internal.verbosity", "WARN");
        meanwhile(() -> {
            withoutJmx();
            var _ = ClassLoader.getSystemResource("kafka/kafka-version.properties");
            var _ = DecimalFormatSymbols.getInstance(Locale.ENGLISH);
        });
    }

    /// Whether the process ends by itself when `main` returns. That spares it `System.exit`, which looks for a service
    /// to log with.
    static boolean endsWithThisThread() {
        return Thread.getAllStackTraces().keySet().stream()
                .allMatch(thread -> thread.isDaemon() || thread.equals(Thread.currentThread()));
    }

    /// Beside the reading of the command line. Of the JDK only: two threads that initialize the classes of a library
    /// may wait for each other.
    private static void meanwhile(Runnable neededLater) {
        Thread.ofPlatform().name("quick-start").daemon().start(neededLater);
    }

    /// The one that a JDK for Linux takes when no jar has another.
    private static void nameSelectorProvider() {
        String epoll = "sun.nio.ch.EPollSelectorProvider";
        if (Class.forName(SelectorProvider.class.getModule(), epoll) != null)
            System.getProperties().putIfAbsent(SelectorProvider.class.getName(), epoll);
    }

    /// Picocli would open every jar to look for it.
    private static void withoutGroovy() {
        System.setProperty("picocli.disable.closures", "true");
    }

    /// Every Kafka client registers its version with JMX, and starting JMX is slow. This installs a server that
    /// ignores all calls. It is the only write to a private field of the JDK (ADR 0072), and needs the launcher to
    /// open the package.
    @SuppressWarnings("LockOnNonEnclosingClassLiteral") // The lock under which the JDK sets that field.
    private static void withoutJmx() {
        try {
            Field server = ManagementFactory.class.getDeclaredField("platformMBeanServer");
            if (!server.trySetAccessible()) return;
            synchronized (ManagementFactory.class) {
                if (server.get(null) == null) server.set(null, forgetfulServer());
            }
        } catch (ReflectiveOperationException ofAnotherJdk) {
            // The real server is used instead.
        }
    }

    private static Object forgetfulServer() {
        return Proxy.newProxyInstance(
                StartupOptimizations.class.getClassLoader(),
                new Class<?>[] {MBeanServer.class},
                (_, method, _) -> method.getReturnType() == boolean.class ? false : null);
    }
}

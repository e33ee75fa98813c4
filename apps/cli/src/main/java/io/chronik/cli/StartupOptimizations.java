package io.chronik.cli;

import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.nio.channels.spi.SelectorProvider;
import java.text.DecimalFormatSymbols;
import java.util.Locale;
import javax.management.MBeanServer;

/// Skips or parallelizes library initialization that would slow down the start of the process. Must run first in
/// `main`.
final class StartupOptimizations {
    private StartupOptimizations() {}

    /// Opens the jars in the background, because the first service lookup needs all of them.
    static void ofNode() {
        withoutGroovy();
        meanwhile(() -> {
            var _ = ClassLoader.getSystemResource("in-no-jar");
            var _ = DecimalFormatSymbols.getInstance(Locale.ENGLISH);
            // BigDecimal computes tables when it initializes, and reading metadata needs it.
            var _ = BigDecimal.valueOf(0);
        });
    }

    /// Prevents all service lookups, because opening every jar would cost a fifth of a command's CPU time.
    static void ofCommand() {
        withoutGroovy();
        nameSelectorProvider();
        // Turn off the Kafka clients' log. The commands report the same errors more clearly.
        System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
        System.setProperty("slf4j.internal.verbosity", "WARN");
        meanwhile(() -> {
            withoutJmx();
            var _ = ClassLoader.getSystemResource("kafka/kafka-version.properties");
            var _ = DecimalFormatSymbols.getInstance(Locale.ENGLISH);
        });
    }

    /// Whether the JVM exits on its own when `main` returns. That avoids `System.exit`, which does a service lookup
    /// to find a logger.
    static boolean endsWithThisThread() {
        return Thread.getAllStackTraces().keySet().stream()
                .allMatch(thread -> thread.isDaemon() || thread.equals(Thread.currentThread()));
    }

    /// Runs in parallel with argument parsing. Use it only for JDK classes, because two threads that initialize a
    /// library's classes can deadlock.
    private static void meanwhile(Runnable neededLater) {
        Thread.ofPlatform().name("quick-start").daemon().start(neededLater);
    }

    /// Names the JDK's default for Linux, so that it does not search the jars for another provider.
    private static void nameSelectorProvider() {
        String epoll = "sun.nio.ch.EPollSelectorProvider";
        if (Class.forName(SelectorProvider.class.getModule(), epoll) != null)
            System.getProperties().putIfAbsent(SelectorProvider.class.getName(), epoll);
    }

    /// picocli would otherwise open every jar to look for Groovy.
    private static void withoutGroovy() {
        System.setProperty("picocli.disable.closures", "true");
    }

    /// Every Kafka client registers its version with JMX, and starting JMX is slow. This installs a server that
    /// ignores all calls. It is the only write to a private field of the JDK (`docs/design/runtime.md`), and
    /// needs the launcher to open the package.
    @SuppressWarnings("LockOnNonEnclosingClassLiteral") // The lock under which the JDK sets that field.
    static void withoutJmx() {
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

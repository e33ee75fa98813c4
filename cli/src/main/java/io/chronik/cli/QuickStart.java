package io.chronik.cli;

import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.text.DecimalFormatSymbols;
import java.util.Locale;
import javax.management.MBeanServer;
import javax.management.MBeanServerBuilder;
import javax.management.MBeanServerDelegate;

/// Spares a process what libraries do at its start for nothing. First of all in `main`.
final class QuickStart {
    private QuickStart() {}

    static void ofNode() {
        withoutGroovy();
        meanwhile(() -> {
            var _ = DecimalFormatSymbols.getInstance(Locale.ENGLISH);
            // It works out tables first, and no metadata is read without it.
            var _ = BigDecimal.valueOf(0);
        });
    }

    static void ofCommand() {
        withoutGroovy();
        System.setProperty("javax.management.builder.initial", NoBeans.class.getName());
        meanwhile(() -> {
            var _ = DecimalFormatSymbols.getInstance(Locale.ENGLISH);
            var _ = ManagementFactory.getPlatformMBeanServer();
        });
    }

    /// Beside the reading of the command line: opens the jars, because the first library that looks for a service needs
    /// all, and then makes what is `neededLater`. Of the JDK only: two threads that initialize the classes of a
    /// library may wait for each other.
    private static void meanwhile(Runnable neededLater) {
        Thread.ofPlatform().name("quick-start").daemon().start(() -> {
            var _ = ClassLoader.getSystemResource("in-no-jar");
            neededLater.run();
        });
    }

    /// Picocli would open every jar to look for it.
    private static void withoutGroovy() {
        System.setProperty("picocli.disable.closures", "true");
    }

    /// Every Kafka client shows its version by JMX, whose server takes a fifth of a command's time to start. This one
    /// takes whatever is registered, and keeps nothing.
    public static final class NoBeans extends MBeanServerBuilder {
        @Override
        public MBeanServer newMBeanServer(String domain, MBeanServer outer, MBeanServerDelegate delegate) {
            return (MBeanServer) Proxy.newProxyInstance(
                    NoBeans.class.getClassLoader(),
                    new Class<?>[] {MBeanServer.class},
                    (_, method, _) -> method.getReturnType() == boolean.class ? false : null);
        }
    }
}

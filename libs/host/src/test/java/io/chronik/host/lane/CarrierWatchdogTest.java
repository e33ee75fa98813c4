package io.chronik.host.lane;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CarrierWatchdogTest {
    /// In a process of its own, because a JVM has one scheduler.
    @ParameterizedTest
    @CsvSource({"30, 40", "1, 600"})
    void everyDeadlockOfPinnedThreadsEndsAndTheParallelismIsUnchanged(String deadlocks, String waiters)
            throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djdk.virtualThreadScheduler.parallelism=2",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Deadlock.class.getName(),
                        deadlocks,
                        waiters)
                .redirectErrorStream(true)
                .start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8).lines())
                .contains("ended: true, parallelism: 2");
    }

    @Test
    void aSchedulerThatIsOnlyBusyIsNotStuck() throws InterruptedException {
        try (ForkJoinPool scheduler = new ForkJoinPool(1)) {
            CountDownLatch busy = new CountDownLatch(1000);
            for (int i = 0; i < 40; i++) yieldUntilShutdown(scheduler, busy);
            busy.await();

            assertThat(new CarrierWatchdog(Duration.ofSeconds(1)).isStuck(scheduler))
                    .isFalse();
        }
    }

    private static void yieldUntilShutdown(ForkJoinPool scheduler, CountDownLatch turns) {
        turns.countDown();
        if (scheduler.isShutdown()) return;
        var _ = scheduler.externalSubmit(ForkJoinTask.adapt(() -> yieldUntilShutdown(scheduler, turns)));
    }

    /// Virtual threads wait in class initializers for a virtual thread that is queued behind them.
    static final class Deadlock {
        static volatile CountDownLatch released = new CountDownLatch(1);

        public static void main(String[] arguments) throws Exception {
            var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
            byte[] pinning;
            try (InputStream in = Pinning.class.getResourceAsStream("CarrierWatchdogTest$Pinning.class")) {
                pinning = Objects.requireNonNull(in).readAllBytes();
            }
            boolean ended = true;
            for (int i = 0; ended && i < Integer.parseInt(arguments[0]); i++)
                ended = ends(pinning, Integer.parseInt(arguments[1]));
            System.out.println("ended: " + ended + ", parallelism: " + scheduler.getParallelism());
        }

        private static boolean ends(byte[] pinning, int waiters) throws InterruptedException {
            released = new CountDownLatch(1);
            CountDownLatch done = new CountDownLatch(waiters);
            for (int i = 0; i < waiters; i++) {
                var waiter = new FutureTask<>(() -> {
                    var initialized = MethodHandles.lookup().defineHiddenClass(pinning, true);
                    done.countDown();
                    return initialized;
                });
                // From many threads, so that none of the scheduler's queues is empty.
                Thread.ofPlatform()
                        .start(() -> Thread.startVirtualThread(waiter))
                        .join();
            }
            Thread.startVirtualThread(released::countDown);

            Thread watchdog = Thread.ofPlatform().start(new CarrierWatchdog(Duration.ofMillis(20)));
            boolean ended = done.await(20, TimeUnit.SECONDS);
            watchdog.interrupt();
            watchdog.join();
            return ended;
        }
    }

    static final class Pinning {
        static {
            Interruptible.await(Deadlock.released::await);
        }
    }
}

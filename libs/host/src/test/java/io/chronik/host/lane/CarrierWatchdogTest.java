package io.chronik.host.lane;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.Test;

class CarrierWatchdogTest {
    /// In a process of its own, because a JVM has one scheduler.
    @Test
    void aDeadlockOfPinnedThreadsEndsAndTheParallelismReturnsToNormal() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djdk.virtualThreadScheduler.parallelism=2",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Deadlock.class.getName())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8).lines())
                .contains("ended: true, parallelism: 2");
    }

    /// Virtual threads wait for a class, whose initializer waits for a virtual thread that is queued behind them.
    static final class Deadlock {
        private static final int WAITERS = 40;
        private static final CountDownLatch RELEASED = new CountDownLatch(1);
        private static final CountDownLatch DONE = new CountDownLatch(WAITERS);

        public static void main(String[] arguments) throws InterruptedException {
            var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
            // From many threads, so that none of the scheduler's queues is empty.
            for (int i = 0; i < WAITERS; i++)
                Thread.ofPlatform()
                        .start(() -> Thread.startVirtualThread(() -> Pinning.finish()))
                        .join();
            Thread.startVirtualThread(RELEASED::countDown);

            Thread watchdog = Thread.ofPlatform().start(new CarrierWatchdog(Duration.ofMillis(20)));
            boolean ended = DONE.await(20, TimeUnit.SECONDS);
            watchdog.interrupt();
            watchdog.join();
            System.out.println("ended: " + ended + ", parallelism: " + scheduler.getParallelism());
        }

        private static final class Pinning {
            static {
                Interruptible.await(RELEASED::await);
            }

            static void finish() {
                DONE.countDown();
            }
        }
    }
}

package io.chronik.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Changes of the cluster's settings that come while another is being applied.
class ClusterTlsTest {
    @TempDir
    Path directory;

    private static ClusterImage withSecurity(String value) {
        ConfigResource allNodes = new ConfigResource(ConfigResource.Type.BROKER, "");
        return ClusterImage.EMPTY.apply(
                new Command.SetConfig(allNodes, new TreeMap<>(Map.of("chronik.security", value)), List.of()));
    }

    @Test
    void aCallThatWaitedForTheLockAppliesTheNewestSettings() throws Exception {
        // Given one change that is being applied, and a second that waits for it
        ClusterTls tls = new ClusterTls(directory, 1, new InterNodeTls());
        AtomicReference<ClusterImage> newest = new AtomicReference<>(withSecurity("off"));
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch goOn = new CountDownLatch(1);
        Thread first = Thread.ofPlatform()
                .start(() -> tls.apply(() -> {
                    begun.countDown();
                    awaitQuietly(goOn);
                    return newest.get();
                }));
        begun.await();
        Thread second = Thread.ofPlatform().start(() -> tls.apply(newest::get));
        Awaitility.await().until(() -> second.getState() == Thread.State.BLOCKED);

        // When
        newest.set(withSecurity("optional"));
        goOn.countDown();
        first.join();
        second.join();

        // Then
        assertThat(tls.isOn()).isTrue();
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

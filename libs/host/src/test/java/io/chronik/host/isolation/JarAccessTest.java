package io.chronik.host.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ServiceConfigurationError;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class JarAccessTest {
    @Test
    void aVirtualThreadLeavesTheLookupToAPlatformThread() {
        assertThat(fromVirtualThread(Thread::currentThread).isVirtual()).isFalse();
    }

    @Test
    void aFailureReachesTheCaller() {
        var failure = new ServiceConfigurationError("broken");

        assertThatThrownBy(() -> fromVirtualThread(() -> {
                    throw failure;
                }))
                .cause()
                .isSameAs(failure);
    }

    private static <T> T fromVirtualThread(JarAccess.Lookup<T> lookup) {
        return CompletableFuture.supplyAsync(() -> JarAccess.read(lookup), Thread::startVirtualThread)
                .join();
    }
}

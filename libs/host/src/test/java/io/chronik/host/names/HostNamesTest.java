package io.chronik.host.names;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HostNamesTest {
    private static final List<InetAddress> OLD = List.of(InetAddress.ofLiteral("127.0.0.2"));
    private static final List<InetAddress> NEW = List.of(InetAddress.ofLiteral("127.0.0.3"));

    private final CompletableFuture<List<InetAddress>> late = new CompletableFuture<>();
    private final AtomicInteger lookups = new AtomicInteger();
    private volatile HostNames.Resolver server = _ -> OLD;
    private final HostNames names = new HostNames(host -> {
        lookups.incrementAndGet();
        return server.resolve(host);
    });

    @AfterEach
    void answer() {
        late.complete(NEW);
    }

    @Test
    void silentNamesDelayNoOtherAndAreLookedUpOnceEach() throws Exception {
        server = host -> host.startsWith("dead") ? late.join() : OLD;

        for (int i = 0; i < 100; i++)
            assertThat(names.lookUp("dead-" + i % 5).waitMs()).isEqualTo(Long.MAX_VALUE);

        assertThat(resolve("alive")).isEqualTo(OLD);
        assertThatThrownBy(() -> names.lookUp("dead-0").await(1)).hasMessageContaining("has not responded");
        assertThat(lookups).hasValueLessThanOrEqualTo(6);
    }

    @Test
    void theLastKnownAddressAppliesUntilTheServerAnswers() throws Exception {
        resolve("node");
        server = _ -> late.join();

        assertThat(resolve("node")).isEqualTo(OLD);
        Lookup running = names.lookUp("node");
        assertThat(running.waitMs()).isZero();

        late.complete(NEW);
        assertThat(ended(running).addresses()).isEqualTo(NEW);
    }

    @Test
    void aTimeoutKeepsTheAddressAndADeletedNameLosesIt() throws Exception {
        resolve("node");

        server = host -> {
            throw new UnknownHostException(host + ": Temporary failure in name resolution");
        };
        assertThat(ended(names.lookUp("node")).addresses()).isEqualTo(OLD);

        server = host -> {
            throw new UnknownHostException(host + ": Name or service not known");
        };
        assertThatThrownBy(ended(names.lookUp("node"))::addresses).hasMessage("node: Name or service not known");
    }

    private List<InetAddress> resolve(String host) throws UnknownHostException {
        return names.lookUp(host).await(Long.MAX_VALUE);
    }

    private static Lookup ended(Lookup lookup) {
        CompletableFuture<Lookup> done = new CompletableFuture<>();
        lookup.whenEnded(() -> done.complete(lookup));
        return done.join();
    }
}

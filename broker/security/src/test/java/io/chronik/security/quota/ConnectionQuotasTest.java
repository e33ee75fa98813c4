package io.chronik.security.quota;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.ConnectionAdmission;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Test;

class ConnectionQuotasTest {
    private static final InetAddress ONE = InetAddress.ofLiteral("10.0.0.1");
    private static final InetAddress OTHER = InetAddress.ofLiteral("::7");

    private long nowNs;

    private ConnectionQuotas rates(Map<String, String> set) {
        Map<String, String> all = new HashMap<>(Map.of("quota.window.num", "2", "node.id", "1"));
        all.putAll(set);
        return new ConnectionQuotas(new NodeSettings(new KafkaConfigCatalog(), all), () -> nowNs);
    }

    private static void apply(ConnectionQuotas rates, Command command) {
        rates.onImage(ImageDelta.whole(ClusterImage.EMPTY, ClusterImage.EMPTY.apply(command)));
    }

    /// Connections that are taken when `count` come at once.
    private static long taken(ConnectionAdmission admission, InetAddress peer, int count) {
        long taken = 0;
        for (int i = 0; i < count; i++) if (admission.enter(peer).accepted()) taken++;
        return taken;
    }

    @Test
    void anAddressOverItsRateIsRejectedAndOthersAreNot() {
        // Given
        ConnectionQuotas rates = rates(Map.of());
        apply(
                rates,
                new SecurityCommand.SetQuotas(
                        new ClientQuotaEntity(Map.of(ClientQuotaEntity.IP, "10.0.0.1")),
                        new TreeMap<>(Map.of("connection_creation_rate", 5.0)),
                        List.of()));
        ConnectionAdmission admission = rates.of("PLAINTEXT");

        // Then
        assertThat(taken(admission, ONE, 100)).isEqualTo(5);
        assertThat(admission.enter(ONE)).isEqualTo(new ConnectionAdmission.Result(false, 1_000));
        assertThat(taken(admission, OTHER, 100)).isEqualTo(100);
        nowNs += MILLISECONDS.toNanos(400);
        assertThat(taken(admission, ONE, 100)).isEqualTo(2);
    }

    @Test
    void aListenerThatIsCalledTooFastAcceptsMoreSlowly() {
        // Given
        ConnectionQuotas rates = rates(Map.of("listener.name.open.max.connection.creation.rate", "10"));
        ConnectionAdmission open = rates.of("OPEN");

        // Then
        assertThat(taken(open, ONE, 10)).isEqualTo(10);
        assertThat(open.enter(ONE)).isEqualTo(new ConnectionAdmission.Result(true, 101));
        assertThat(rates.of("OTHER").enter(ONE)).isEqualTo(ConnectionAdmission.Result.WELCOME);
    }

    @Test
    void theRateOfAllListenersChangesWhileTheNodeRuns() {
        // Given
        ConnectionQuotas rates = rates(Map.of());
        ConnectionAdmission admission = rates.of("PLAINTEXT");
        assertThat(admission.enter(ONE)).isEqualTo(ConnectionAdmission.Result.WELCOME);

        // When
        apply(
                rates,
                new Command.SetConfig(
                        new ConfigResource(ConfigResource.Type.BROKER, ""),
                        new TreeMap<>(Map.of("max.connection.creation.rate", "1")),
                        List.of()));

        // Then
        admission.enter(ONE);
        assertThat(admission.enter(OTHER).waitMs()).isEqualTo(1_000 + 1);
        nowNs += SECONDS.toNanos(10);
        assertThat(admission.enter(OTHER).waitMs()).isZero();
    }

    @Test
    void aListenerHasItsOwnMostConnections() {
        // Given
        ConnectionAdmission admission =
                rates(Map.of("listener.name.open.max.connections", "2")).of("OPEN");
        assertThat(taken(admission, ONE, 2)).isEqualTo(2);

        // When
        assertThat(admission.enter(OTHER).accepted()).isFalse();
        admission.leave(OTHER);
        admission.leave(ONE);

        // Then
        assertThat(admission.enter(OTHER).accepted()).isTrue();
    }
}

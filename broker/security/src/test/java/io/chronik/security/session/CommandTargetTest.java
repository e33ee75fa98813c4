package io.chronik.security.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.config.Listeners;
import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.http.protocol.Request.Client;
import io.chronik.metadata.NodeImage.Endpoint;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CommandTargetTest {
    private static final List<Endpoint> COMPOSE = List.of(
            new Endpoint("PLAINTEXT", "PLAINTEXT", "broker", 29092),
            new Endpoint("SASL_PLAINTEXT", "SASL_PLAINTEXT", "localhost", 9092));

    private static Listeners listeners(String bound, String advertised) {
        List<String> settings = List.of(
                "listeners=" + bound,
                advertised.isEmpty() ? "node.id=1" : "advertised.listeners=" + advertised,
                "sasl.enabled.mechanisms=SCRAM-SHA-256",
                "chronik.insecure.listener.allow=true");
        return new NodeConfigLoader(new KafkaConfigCatalog())
                .load(null, Map.of(), settings, StartFlags.NONE)
                .listeners();
    }

    private static Client visiting(String host, boolean isForwarded) {
        return new Client(InetAddress.getLoopbackAddress(), true, host, isForwarded);
    }

    @Test
    void theListenerIsTheOneThatIsAdvertisedWhereTheBrowserIs() {
        Listeners listeners = listeners(
                "PLAINTEXT://:29092,SASL_PLAINTEXT://:9092",
                "PLAINTEXT://broker:29092,SASL_PLAINTEXT://localhost:9092");

        CommandTarget local = CommandTarget.of(listeners, COMPOSE, "off", visiting("127.0.0.1:8080", false), "ann")
                .orElseThrow();
        CommandTarget remote = CommandTarget.of(listeners, COMPOSE, "off", visiting("ops.example", true), null)
                .orElseThrow();

        assertThat(local.bootstrap()).isEqualTo("localhost:9092");
        assertThat(local.commandConfig()).contains("client.properties");
        assertThat(remote.bootstrap()).isEqualTo("broker:29092");
        assertThat(remote.commandConfig()).isEmpty();
    }

    @Test
    void aListenerThatAdvertisesNothingIsReachedLikeTheConsoleUnlessThatIsBehindAProxy() {
        Listeners listeners = listeners("PLAINTEXT://:29092", "");

        CommandTarget direct = CommandTarget.of(listeners, COMPOSE, "required", visiting("[::1]:8080", false), "admin")
                .orElseThrow();
        CommandTarget proxied = CommandTarget.of(listeners, COMPOSE, "required", visiting("ops.example", true), "ann")
                .orElseThrow();

        assertThat(direct.bootstrap()).isEqualTo("[::1]:29092");
        assertThat(direct.commandConfig()).contains("chronik-security/admin.properties");
        assertThat(direct.caFile()).contains("chronik-security/authority.pem");
        assertThat(proxied.bootstrap()).isEqualTo("broker:29092");
        assertThat(proxied.commandConfig()).contains("user.properties");
        assertThat(proxied.caFile()).isEmpty();
    }
}

package io.chronik.http.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnonymousAccessTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "PLAINTEXT://:9092 | EVERYBODY",
                "PLAINTEXT://127.0.0.1:9092 | FROM_THIS_MACHINE",
                "PLAINTEXT://10.0.0.1:9092 | FROM_THIS_MACHINE",
                "PLAINTEXT://:9092,SASL_PLAINTEXT://:9094 | NOBODY"
            })
    void aPortThatIsOpenForScrapersOpensNoMoreThanTheListenersDo(String listeners, AnonymousAccess admitted) {
        List<String> settings = List.of(
                "listeners=" + listeners,
                "sasl.enabled.mechanisms=SCRAM-SHA-256",
                "chronik.http.listener=0.0.0.0:8080",
                "chronik.insecure.listener.allow=true");

        assertThat(AnonymousAccess.of(
                        new NodeConfigLoader(new KafkaConfigCatalog()).load(null, Map.of(), settings, StartFlags.NONE)))
                .isEqualTo(admitted);
    }
}

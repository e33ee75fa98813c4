package io.chronik.http.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.config.HttpConfig;
import io.chronik.host.config.NodeSettings;
import io.chronik.http.protocol.Request.Client;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TrustedProxiesTest {
    private static final TrustedProxies PROXIES =
            new TrustedProxies(config(HttpConfig.TRUSTED_PROXIES, "10.0.0.0/23, 192.0.2.1,fd00::/8")
                    .trustedProxies());

    private static HttpConfig config(String name, String value) {
        return HttpConfig.of(new NodeSettings(new KafkaConfigCatalog(), Map.of(name, value)));
    }

    /// `~` separates the header lines.
    private static Client client(String peer, String lines) {
        HttpHeaders headers = new DefaultHttpHeaders();
        for (String line : lines.split("~", -1)) {
            String[] parts = line.split(": ", 2);
            headers.add(parts[0], parts[1].strip());
        }
        return PROXIES.client(new Client(InetAddress.ofLiteral(peer), false, "node", false), headers);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "10.0.1.255 | X-Forwarded-For: 203.0.113.7~X-Forwarded-Proto: HTTPS | 203.0.113.7 | true | node",
                "10.0.2.0 | X-Forwarded-For: 203.0.113.7~X-Forwarded-Proto: https | 10.0.2.0 | false | node",
                "192.0.2.2 | Forwarded: for=203.0.113.7;proto=https;host=a | 192.0.2.2 | false | node",
                "192.0.2.1 | X-Forwarded-For: 127.0.0.1, 203.0.113.7:4711 | 203.0.113.7 | false | node",
                "192.0.2.1 | X-Forwarded-For: 127.0.0.1~X-Forwarded-For: 2001:db8::7, 10.0.0.9 | 2001:db8::7 | false | node",
                "192.0.2.1 | X-Forwarded-For: 203.0.113.7~X-Forwarded-Proto: https, http | 203.0.113.7 | false | node",
                "192.0.2.1 | X-Forwarded-For: 203.0.113.7, 10.0.0.9~X-Forwarded-Proto: https | 203.0.113.7 | true | node",
                "192.0.2.1 | X-Forwarded-Host: a.example:8443 | 192.0.2.1 | false | a.example:8443",
                "192.0.2.1 | X-Forwarded-For: 127.0.0.1, localhost | 0.0.0.0 | false | node",
                "fd12::1 | Forwarded: For=\"[2001:db8::7]:4711\";proto=https;host=\"a:1\", for=10.0.0.9 | 2001:db8::7 | true | a:1",
                "fd12::1 | Forwarded: for=127.0.0.1;proto=https, for=_hidden | 0.0.0.0 | false | node",
                "fd12::1 | Forwarded: for=203.0.113.7~X-Forwarded-For: 203.0.113.7 | 203.0.113.7 | false | node"
            })
    void onlyWhatTrustedProxiesReportIsBelieved(
            String peer, String headers, String address, boolean isEncrypted, String host) {
        Client client = client(peer, headers);

        assertThat(client.address()).isEqualTo(InetAddress.ofLiteral(address));
        assertThat(client.isEncrypted()).isEqualTo(isEncrypted);
        assertThat(client.host()).isEqualTo(host);
    }

    @Test
    void aClientCannotOverrideOneKindOfHeaderWithTheOther() {
        assertThatThrownBy(() -> client("192.0.2.1", "Forwarded: for=127.0.0.1~X-Forwarded-For: 203.0.113.7"))
                .hasMessageContaining("disagree");
    }

    @Test
    void nothingThatAClientPutsFirstChangesItsAddress() {
        List<String> pieces =
                List.of("for=", "127.0.0.1", "10.0.0.9", "\"", "\\", ",", ";", " ", "[", "]", ":", "=", "%");
        int accepted = 0;
        for (int seed = 0; seed < 3_000; seed++) {
            Random random = new Random(seed);
            String forged = random.ints(random.nextInt(8), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            for (String header : List.of("Forwarded: %s, for=203.0.113.7", "X-Forwarded-For: %s, 203.0.113.7")) {
                try {
                    assertThat(client("192.0.2.1", header.formatted(forged)).address())
                            .as("seed %d: %s", seed, forged)
                            .isEqualTo(InetAddress.ofLiteral("203.0.113.7"));
                    accepted++;
                } catch (HttpError rejected) {
                    assertThat(rejected).hasMessageContaining("malformed");
                }
            }
        }
        assertThat(accepted).isGreaterThan(3_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "10.0.0.0/33", "10.0.0", "10.0.0.256", "10.0.0.1:80", "::1/129", "*"})
    void aProxyIsAnAddressOrARange(String wrong) {
        assertThatThrownBy(() -> config(HttpConfig.TRUSTED_PROXIES, wrong))
                .hasMessageContainingAll(HttpConfig.TRUSTED_PROXIES, wrong, "CIDR");
    }

    @Test
    void aPathPrefixMayBeWrittenWithOrWithoutItsSlashes() {
        assertThat(List.of("/a/b", "/a/b/", "a/b"))
                .allMatch(text ->
                        config(HttpConfig.PATH_PREFIX, text).pathPrefix().equals("/a/b"));
        assertThatThrownBy(() -> config(HttpConfig.PATH_PREFIX, "https://a/b")).hasMessageContaining("such as /kafka");
    }
}

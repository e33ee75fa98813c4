package io.chronik.it.responses;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Ports;
import io.chronik.it.node.TempDirs;
import io.chronik.it.responses.ScenarioRun.Broker;
import io.chronik.it.responses.ScenarioRun.Exchange;
import io.chronik.it.wire.RawKafka;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Every field of every response equals what Kafka responded, unless `differences.tsv` says why not.
@Tag("node")
class ResponsesTest {

    private static final String AUTHORIZER = "authorizer.class.name";

    private final KnownDifferences known = new KnownDifferences();
    private final Set<String> compared = ConcurrentHashMap.newKeySet();

    @Test
    void responsesEqualKafkasWithAnAuthorizerThatAllowsEverything() throws Exception {
        replay(settings(), Script.NAMES, broker -> {
            assertThat(uncompared(broker))
                    .as("served versions without a scenario")
                    .isEmpty();
            assertThat(known.unused())
                    .as("listed differences that no longer exist")
                    .isEmpty();
        });
    }

    /// Without an authorizer, other code fills in the authorized operations.
    @Test
    void responsesEqualKafkasWithoutAnAuthorizer() throws Exception {
        Map<String, String> settings = settings();
        settings.keySet().removeAll(Set.of(AUTHORIZER, "allow.everyone.if.no.acl.found"));
        replay(settings, List.of("cluster", "topics", "groups"), _ -> {});
    }

    private static Map<String, String> settings() {
        Map<String, String> settings = new LinkedHashMap<>();
        Script.resource("broker.properties")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("=", 2))
                .forEach(setting -> settings.put(setting[0], setting[1]));
        return settings;
    }

    private void replay(Map<String, String> settings, List<String> scripts, Consumer<Broker> afterwards)
            throws Exception {
        Path directory = TempDirs.create("chronik-it-responses");
        try (NodeProcess node = NodeProcess.in(directory)) {
            Broker broker = new Broker(node.port(), Ports.free(1));
            settings.forEach(node::set);
            node.set("chronik.telemetry.default.enable", "false"); // Kafka has no default subscription.
            node.set(
                            "listeners",
                            "PLAINTEXT://127.0.0.1:%d,SASL_PLAINTEXT://127.0.0.1:%d"
                                    .formatted(broker.port(), broker.saslPort()))
                    .start();
            List<String> differences = new ArrayList<>();
            for (String name : scripts) differences.addAll(differences(name, broker));
            assertThat(differences).isEmpty();
            afterwards.accept(broker);
        } finally {
            TempDirs.delete(directory);
        }
    }

    /// Each with the line of its request and the versions that have it.
    private List<String> differences(String name, Broker broker) throws Exception {
        Script script = Script.parse(name, Script.resource(name + ".txt"));
        Map<String, Set<Integer>> failures = new ConcurrentSkipListMap<>();
        ScenarioRun.all(script, broker, known, exchange -> {
            for (Difference difference : check(exchange)) {
                String where = script.place(exchange.step().line()) + " "
                        + exchange.step().api();
                failures.computeIfAbsent(where + " " + difference, _ -> new ConcurrentSkipListSet<>())
                        .add(exchange.label());
            }
        });
        return failures.entrySet().stream()
                .map(entry -> "\n" + entry.getKey() + " at " + entry.getValue())
                .toList();
    }

    private List<Difference> check(Exchange exchange) {
        if (exchange.step().kind() == Script.Kind.PREPARE) {
            var _ = exchange.send().get();
            return List.of();
        }
        compared.add(exchange.step().api() + " " + exchange.version());
        if (exchange.step().kind() == Script.Kind.COMPARE) return unexplained(exchange);
        try {
            return Awaitility.await()
                    .pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .until(() -> unexplained(exchange), List::isEmpty);
        } catch (ConditionTimeoutException stillDifferent) {
            return unexplained(exchange);
        }
    }

    private List<Difference> unexplained(Exchange exchange) {
        JsonNode kafka = Json.parse(Objects.requireNonNull(
                exchange.step().recorded().get(exchange.label()), "run testing/integration-tests/requests.sh record"));
        return Difference.between(exchange.send().get(), kafka).stream()
                .filter(difference -> !known.explain(exchange.step().api(), difference))
                .toList();
    }

    /// Produce is advertised from version 0, but has no schema before version 3.
    private List<String> uncompared(Broker broker) {
        List<String> missing = new ArrayList<>();
        try (RawKafka kafka = new RawKafka(broker.port())) {
            for (var served : kafka.apiVersions().apiKeys()) {
                ApiKeys api = ApiKeys.forId(served.apiKey());
                for (int version = api.oldestVersion(); version <= served.maxVersion(); version++) {
                    if (!compared.contains(api + " " + version)) missing.add(api + " " + version);
                }
            }
        }
        return missing;
    }
}

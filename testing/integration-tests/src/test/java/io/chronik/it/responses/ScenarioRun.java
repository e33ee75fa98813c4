package io.chronik.it.responses;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.it.responses.Script.Scenario;
import io.chronik.it.responses.Script.Step;
import io.chronik.it.wire.WireClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.ApiKeys;
import org.awaitility.Awaitility;

/// One scenario at one version, on a connection of its own.
final class ScenarioRun {
    private static final int CONCURRENT_RUNS = 16;
    /// A request that has no response for this long is waiting, and the broker has received those behind it.
    private static final Duration SILENCE = Duration.ofMillis(100);

    private static final Pattern VARIABLE = Pattern.compile("\\$(\\w+)");
    private static final AtomicInteger SUFFIXES =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(100_000_000, 900_000_000));

    /// Errors that go away when the request is sent again.
    private static final Pattern TRANSIENT = Pattern.compile("COORDINATOR_LOAD_IN_PROGRESS|COORDINATOR_NOT_AVAILABLE"
            + "|NOT_COORDINATOR|CONCURRENT_TRANSACTIONS|NOT_LEADER_OR_FOLLOWER|LEADER_NOT_AVAILABLE");

    record Broker(int port, int saslPort) {}

    /// One request of a run. `label` is the version under which its response is recorded.
    record Exchange(Step step, int version, int label, Supplier<JsonNode> send) {}

    /// Sends each request, and records or checks its response. Called from several threads.
    interface Observer {
        void on(Exchange exchange);
    }

    private final Scenario scenario;
    private final int version;
    private final int port;
    private final KnownDifferences known;
    private final String suffix = "--" + SUFFIXES.incrementAndGet();
    private final Map<String, JsonNode> variables = new LinkedHashMap<>();
    /// The requests that were sent, and whose responses have not been read.
    private final List<Exchange> pipelined = new ArrayList<>();

    private ScenarioRun(Scenario scenario, int version, Broker broker, KnownDifferences known) {
        this.scenario = scenario;
        this.version = version;
        this.port = scenario.sasl() ? broker.saslPort : broker.port;
        this.known = known;
    }

    /// Runs all scenarios of `script` at all their versions.
    static void all(Script script, Broker broker, KnownDifferences known, Observer observer)
            throws InterruptedException, ExecutionException {
        List<Callable<Object>> runs = new ArrayList<>();
        for (Scenario scenario : script.scenarios()) {
            for (int version : scenario.versions())
                runs.add(Executors.callable(
                        () -> new ScenarioRun(scenario, version, broker, known).run(script, observer)));
        }
        try (var threads = Executors.newFixedThreadPool(CONCURRENT_RUNS)) {
            for (var run : threads.invokeAll(runs)) run.get();
        }
    }

    private void run(Script script, Observer observer) {
        try (WireClient wire = WireClient.connect(port)) {
            for (Step step : scenario.steps()) {
                ApiKeys api = step.api();
                int nearest = Math.clamp(version, api.oldestVersion(), api.latestVersion(false));
                for (int sent : step.versions().isEmpty() ? List.of(nearest) : step.versions()) {
                    try {
                        run(wire, step, sent, observer);
                    } catch (RuntimeException e) {
                        throw new IllegalStateException(script.place(step.line()) + " failed at version " + sent, e);
                    }
                }
            }
            readPipelined(observer);
        }
    }

    private void run(WireClient wire, Step step, int sent, Observer observer) {
        int label = version == Scenario.LATEST ? sent : version;
        switch (step.sending()) {
            case ALONE -> {
                readPipelined(observer);
                observer.on(new Exchange(step, sent, label, () -> call(wire, step, sent)));
            }
            case PIPELINED -> {
                send(wire, step, sent);
                pipelined.add(new Exchange(step, sent, label, () -> normalize(step, read(wire, step, sent))));
            }
            case ON_SECOND_CONNECTION -> {
                Awaitility.await("a request that waits").during(SILENCE).until(() -> !wire.hasResponse());
                try (WireClient second = WireClient.connect(port)) {
                    observer.on(new Exchange(step, sent, label, () -> call(second, step, sent)));
                }
            }
        }
    }

    private void readPipelined(Observer observer) {
        pipelined.forEach(observer::on);
        pipelined.clear();
    }

    private JsonNode call(WireClient wire, Step step, int sent) {
        Callable<JsonNode> once = () -> {
            send(wire, step, sent);
            return read(wire, step, sent);
        };
        JsonNode response = Awaitility.await()
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .until(once, received -> !TRANSIENT.matcher(received.toString()).find());
        return normalize(step, response);
    }

    private void send(WireClient wire, Step step, int sent) {
        String body = VARIABLE.matcher(step.body().replace("~", suffix))
                .replaceAll(name ->
                        Matcher.quoteReplacement(Objects.requireNonNull(variables.get(name.group(1)), name.group())
                                .toString()));
        wire.send(step.api(), sent, RequestBuilder.build(step.api(), sent, body));
    }

    private static JsonNode read(WireClient wire, Step step, int sent) {
        return ResponseReader.read(step.api(), sent, wire.readFrame());
    }

    private JsonNode normalize(Step step, JsonNode response) {
        step.captures().forEach((name, pointer) -> variables.put(name, response.requiredAt("/" + pointer)));
        return new Normalizer(step.api(), port, suffix, variables, known).normalize(response);
    }
}

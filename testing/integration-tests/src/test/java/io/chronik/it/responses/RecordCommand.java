package io.chronik.it.responses;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.harness.DefaultDeadline;
import io.chronik.it.responses.ScenarioRun.Broker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/// Rewrites the responses in the scripts with those of a running Kafka. `testing/integration-tests/requests.sh` starts
/// it with the two ports, the directory of the scripts, and optionally the names of the scripts to record.
final class RecordCommand {
    /// Kafka shows the effect of these requests only some time after its response.
    private static final Pattern ASYNCHRONOUS = Pattern.compile(
            "CREATE_.*|DELETE_(TOPICS|ACLS)|.*ALTER_.*|.*_TOKEN|END_TXN|INIT_PRODUCER_ID|.*_GROUP_HEARTBEAT");

    private static final Duration SETTLING_TIME = Duration.ofMillis(Long.getLong("it.settle.ms", 1_000));

    private RecordCommand() {}

    public static void main(String[] args) throws Exception {
        DefaultDeadline.apply();
        Broker kafka = new Broker(Integer.parseInt(args[0]), Integer.parseInt(args[1]));
        for (String name : args.length > 3 ? List.of(args).subList(3, args.length) : Script.NAMES) {
            Path file = Path.of(args[2], name + ".txt");
            Script script = Script.parse(name, Files.readString(file));
            Map<Integer, SortedMap<Integer, String>> responses = new ConcurrentHashMap<>();
            ScenarioRun.all(script, kafka, new KnownDifferences(), exchange -> {
                if (exchange.step().kind() == Script.Kind.AWAIT) LockSupport.parkNanos(SETTLING_TIME.toNanos());
                String response = Json.text(send(exchange));
                if (exchange.step().kind() != Script.Kind.PREPARE) {
                    responses
                            .computeIfAbsent(exchange.step().line(), _ -> new ConcurrentSkipListMap<>())
                            .put(exchange.label(), response);
                }
                if (ASYNCHRONOUS.matcher(exchange.step().api().name()).matches() && !response.contains("error_code"))
                    LockSupport.parkNanos(SETTLING_TIME.toNanos());
            });
            Files.write(file, script.with(responses));
            System.out.println("recorded " + file);
        }
    }

    /// One request at a time: when Kafka verifies several transactions together, it gives all of them the error code
    /// of one request's version.
    private static synchronized JsonNode send(ScenarioRun.Exchange exchange) {
        return exchange.send().get();
    }
}

package io.chronik.bench.cases;

import io.chronik.bench.broker.BrokerProcess;
import io.chronik.bench.broker.Recipe;
import io.chronik.bench.load.HttpCalls;
import io.chronik.bench.load.Measured;
import io.chronik.net.transport.ReservedPort;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/// The cases of the schema registry. Each run gets a new node, with the registry on a port of its own.
public final class RegistryCases {
    public static final String LARGE = "registry-10000-subjects";
    public static final String ID_CHECK = "registry-validate-id";
    public static final String PAYLOAD_CHECK = "registry-validate-payload";

    /// From the node's first Metadata response to its first schema. The first request is what loads the registry.
    public static final String LOAD_SECONDS = "loadSeconds";

    public static final String FIRST_READ_SECONDS = "firstReadSeconds";
    public static final String HEAP_MB = "heapMb";
    public static final String REGISTRATIONS_PER_SECOND = "registrationsPerSecond";

    private RegistryCases() {}

    static void addTo(List<Case> cases, List<String> brokers) {
        cases.add(new Case.Lifecycle(LARGE, brokers, 1, onNode(LargeRegistry::measure)));
        cases.add(new Case.Lifecycle(ID_CHECK, brokers, 5, onNode(new ValidatedProduce("id")::measure)));
        cases.add(new Case.Lifecycle(PAYLOAD_CHECK, brokers, 5, onNode(new ValidatedProduce("payload")::measure)));
    }

    static Case.LifecycleRun onNode(BiFunction<BrokerProcess, HttpCalls, Measured> run) {
        return (Recipe recipe, Path work) -> {
            try (ReservedPort port = ReservedPort.onLoopback()) {
                String address = "127.0.0.1:" + port.handOver().getPort();
                try (BrokerProcess broker =
                        BrokerProcess.start(recipe.with(Map.of("chronik.registry.listener", address)), work)) {
                    return run.apply(broker, new HttpCalls(address));
                }
            }
        };
    }
}

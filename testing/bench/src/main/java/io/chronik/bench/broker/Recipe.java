package io.chronik.bench.broker;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// How to prepare and start one kind of broker. The `prepare` commands, such as a format step, finish before the
/// start and are not included in the start time.
public interface Recipe {
    String name();

    List<List<String>> prepare(Path directory, NodePlacement seat);

    List<String> start(Path directory, NodePlacement seat);

    Map<String, String> environment();

    /// The same with more settings.
    Recipe with(Map<String, String> more);

    /// A new consumer group then does not wait 3 s for more members.
    default Recipe withoutRebalanceDelay() {
        return with(Map.of("group.initial.rebalance.delay.ms", "0"));
    }
}

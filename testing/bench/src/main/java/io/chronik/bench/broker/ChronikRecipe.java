package io.chronik.bench.broker;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Chronik as a user starts it: `bin/chronik start` of a distribution. `settings` are added to its defaults.
public record ChronikRecipe(Path launcher, Map<String, String> settings, Map<String, String> environment)
        implements Recipe {
    public ChronikRecipe {
        settings = Map.copyOf(settings);
        environment = Map.copyOf(environment);
    }

    public ChronikRecipe(Path launcher) {
        this(launcher, Map.of(), Map.of());
    }

    @Override
    public String name() {
        return "chronik";
    }

    @Override
    public List<List<String>> prepare(Path directory, NodePlacement seat) {
        return List.of();
    }

    @Override
    public List<String> start(Path directory, NodePlacement seat) {
        List<String> command = new ArrayList<>(List.of(
                launcher.toString(),
                "start",
                "--data-dir",
                directory.resolve("data").toString()));
        if (seat.listeners().isEmpty()) command.addAll(List.of("--listen", seat.address()));
        else command.addAll(List.of("--set", "listeners=" + seat.allListeners()));
        command.addAll(List.of("--internal", seat.internalAddress()));
        if (!settings.containsKey("chronik.http.listener")) command.addAll(List.of("--http", "off"));
        if (seat.isJoining())
            command.addAll(List.of("--node-id", Integer.toString(seat.id()), "--join", seat.internalAddress(0)));
        else if (!seat.isAlone())
            command.addAll(List.of("--node-id", Integer.toString(seat.id()), "--cluster", seat.members()));
        if (!seat.isOnLoopback()) command.addAll(List.of("--set", "chronik.insecure.listener.allow=true"));
        settings.forEach((key, value) -> command.addAll(List.of("--set", key + "=" + value)));
        return command;
    }

    public Recipe withHeap(int mib) {
        return new ChronikRecipe(launcher, settings, Map.of("CHRONIK_HEAP_OPTS", "-Xms" + mib + "m -Xmx" + mib + "m"));
    }

    @Override
    public Recipe with(Map<String, String> more) {
        Map<String, String> all = new HashMap<>(settings);
        all.putAll(more);
        return new ChronikRecipe(launcher, all, environment);
    }
}

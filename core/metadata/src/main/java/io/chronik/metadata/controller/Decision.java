package io.chronik.metadata.controller;

import io.chronik.metadata.Command;
import java.util.List;

/// The result of a controller decision. `reply` becomes valid once `commands` are committed. Without commands, it
/// is valid once the image that it was decided on is committed.
public record Decision<R>(List<Command> commands, R reply) {
    public Decision {
        commands = List.copyOf(commands);
    }

    public static <R> Decision<R> none(R reply) {
        return new Decision<>(List.of(), reply);
    }
}

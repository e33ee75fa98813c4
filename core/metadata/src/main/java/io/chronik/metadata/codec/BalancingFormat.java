package io.chronik.metadata.codec;

import io.chronik.metadata.BalancingCommand;
import io.chronik.metadata.Rebalance;

/// The fields of each [BalancingCommand] on disk.
final class BalancingFormat {
    private BalancingFormat() {}

    static void write(FieldWriter out, BalancingCommand command) {
        switch (command) {
            case BalancingCommand.SetRebalance set -> writeRebalance(out, set.rebalance());
            case BalancingCommand.BeginResize begin -> {
                out.uuid("topicId", begin.topicId());
                out.number("replicationFactor", begin.replicationFactor());
            }
            case BalancingCommand.EndResize end -> out.uuid("topicId", end.topicId());
        }
    }

    static BalancingCommand read(String type, FieldReader in) {
        return switch (type) {
            case "SetRebalance" -> new BalancingCommand.SetRebalance(readRebalance(in));
            case "BeginResize" -> new BalancingCommand.BeginResize(in.uuid("topicId"), in.int32("replicationFactor"));
            case "EndResize" -> new BalancingCommand.EndResize(in.uuid("topicId"));
            default -> throw new IllegalArgumentException("not a balancing command: " + type);
        };
    }

    private static void writeRebalance(FieldWriter out, Rebalance rebalance) {
        out.flag("joinPending", rebalance.joinPending());
        out.string("trigger", rebalance.trigger().name());
        out.number("throttle", rebalance.throttleBytesPerSecond());
        out.number("doneMoves", rebalance.progress().doneMoves());
        out.number("doneBytes", rebalance.progress().doneBytes());
        out.number("leftMoves", rebalance.progress().leftMoves());
        out.number("leftBytes", rebalance.progress().leftBytes());
        out.objects("moves", rebalance.moves(), BalancingFormat::writeMove);
    }

    private static Rebalance readRebalance(FieldReader in) {
        return new Rebalance(
                in.flag("joinPending"),
                trigger(in.string("trigger")),
                in.number("throttle"),
                new Rebalance.Progress(
                        in.int32("doneMoves"), in.number("doneBytes"), in.int32("leftMoves"), in.number("leftBytes")),
                in.objects("moves", BalancingFormat::readMove));
    }

    private static Rebalance.Trigger trigger(String name) {
        for (Rebalance.Trigger known : Rebalance.Trigger.values()) {
            if (known.name().equals(name)) return known;
        }
        throw new MalformedCommand("unknown trigger of a rebalance " + name);
    }

    private static void writeMove(FieldWriter out, Rebalance.Move move) {
        out.uuid("topicId", move.key().topicId());
        out.number("partition", move.key().partition());
        out.numbers("from", move.from());
        out.numbers("to", move.to());
        out.number("sizeBytes", move.sizeBytes());
    }

    private static Rebalance.Move readMove(FieldReader in) {
        return new Rebalance.Move(
                new Rebalance.PartitionKey(in.uuid("topicId"), in.int32("partition")),
                in.numbers("from"),
                in.numbers("to"),
                in.number("sizeBytes"));
    }
}

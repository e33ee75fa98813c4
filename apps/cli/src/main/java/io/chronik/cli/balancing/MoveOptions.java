package io.chronik.cli.balancing;

import io.chronik.commands.client.Converters;
import io.chronik.commands.client.WaitOptions;
import io.chronik.commands.output.Output;
import io.chronik.protocol.Failure;
import io.chronik.protocol.balancing.BalancingRequest;
import io.chronik.protocol.balancing.BalancingStatus;
import io.chronik.protocol.extension.ExtensionClient;
import java.util.Collections;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// The options of the commands that make the balancer move replicas.
public final class MoveOptions {
    @Option(
            names = "--throttle",
            paramLabel = "RATE",
            converter = Converters.ToThrottle.class,
            description = "The rate of all moves together until they are done, such as 100MB/s, or off (default:"
                    + " chronik.balancer.throttle.bytes.per.second).")
    private @Nullable Long throttle;

    @Mixin
    private final WaitOptions waiting = new WaitOptions();

    /// The throttle in bytes per second.
    public Optional<Long> throttle() {
        return Optional.ofNullable(throttle).map(rate -> rate == 0 ? BalancingStatus.UNTHROTTLED : rate);
    }

    /// Rejects the options that would be ignored.
    ///
    /// @param startsMoves whether the command's other options ask for moves, or for their plan
    /// @param action names the options that do
    public void checkUsage(CommandLine command, boolean startsMoves, String action) {
        CommandLine.ParseResult given = command.getParseResult();
        if (!startsMoves && throttle != null) {
            throw new ParameterException(command, "--throttle applies only to " + action);
        }
        if (!startsMoves && (given.hasMatchedOption("--wait") || given.hasMatchedOption("--max-wait"))) {
            throw new ParameterException(command, "--wait, --no-wait and --max-wait apply only to " + action);
        }
        if (!waiting.isWanted() && given.hasMatchedOption("--max-wait")) {
            throw new ParameterException(command, "--max-wait cannot be combined with --no-wait; pass one");
        }
    }

    /// Waits for a change that has been accepted. Returns whether it is complete.
    ///
    /// @throws Failure if it has ended without the topics having their replicas
    public boolean awaitResize(ExtensionClient client, Output output, BalancingRequest.Resize resize) {
        if (!waiting.isWanted()) return false;
        await(
                client,
                output,
                now -> Collections.disjoint(now.replicationFactors().keySet(), resize.topics()));
        var again = new BalancingRequest.Resize(resize.topics(), resize.replicationFactor(), Optional.empty(), true);
        int left = client.send(BalancingRequest.EXTENSION, again)
                .plan()
                .orElseThrow()
                .partitions();
        if (left == 0) return true;
        throw new Failure("the change was cancelled, and " + left + " partitions do not have "
                + resize.replicationFactor() + " replicas; run the command again to complete it");
    }

    /// Shows the progress until `isDone`, unless the user does not want to wait. Returns the last status, if any. The
    /// work survives a failover, so the wait does too.
    Optional<BalancingStatus> await(ExtensionClient client, Output output, Predicate<BalancingStatus> isDone) {
        if (!waiting.isWanted()) return Optional.empty();
        AtomicReference<BalancingStatus> last = new AtomicReference<>();
        waiting.until("moving replicas", output, () -> {
            try {
                BalancingStatus status = client.send(BalancingRequest.EXTENSION, new BalancingRequest.Describe())
                        .status();
                last.set(status);
                return isDone.test(status) ? null : status.progress();
            } catch (Failure failure) {
                if (!(failure.getCause() instanceof RetriableException)) throw failure;
                return "waiting: " + failure.getMessage();
            }
        });
        return Optional.ofNullable(last.get());
    }
}

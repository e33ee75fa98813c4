package io.chronik.cli;

import io.chronik.commands.client.CommandGroup;
import io.chronik.commands.client.ConnectionOptions;
import io.chronik.commands.client.TimeoutDiagnosis;
import io.chronik.commands.output.OneLine;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.DidYouMean;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.SslAuthenticationException;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/// Reports an error as one line on standard error, `chronik: MESSAGE`. Returns exit code 1 for a failure and 2 for
/// a usage error. Prints a stack trace only with `--debug`.
final class ErrorReporter implements IExecutionExceptionHandler, IParameterExceptionHandler {
    @Override
    public int handleExecutionException(Exception error, CommandLine command, ParseResult parsed) {
        PrintWriter err = command.getErr();
        command.getOut().flush();
        err.println("chronik: " + OneLine.of(reason(error, command.getCommandSpec())));
        if (parsed.originalArgs().contains("--debug")) {
            error.printStackTrace(err);
        }
        err.flush();
        return CommandLine.ExitCode.SOFTWARE;
    }

    private static String reason(Exception error, CommandSpec spec) {
        Optional<ConnectionOptions> connection = spec.mixins().values().stream()
                .map(CommandSpec::userObject)
                .filter(ConnectionOptions.class::isInstance)
                .map(ConnectionOptions.class::cast)
                .findFirst();
        if (connection.isEmpty()) return AdminResults.reason(error);
        Optional<String> rejected = connection.get().rejectedLogin(error);
        if (rejected.isPresent()) return rejected.get();
        boolean isTimeout = TimeoutDiagnosis.isTimeout(error);
        Optional<String> expired = isTimeout || isTlsFailure(error) ? expired(connection.get()) : Optional.empty();
        return expired.orElseGet(
                () -> isTimeout ? TimeoutDiagnosis.reason(connection.get()) : AdminResults.reason(error));
    }

    private static boolean isTlsFailure(Throwable error) {
        return Stream.iterate(error, Objects::nonNull, Throwable::getCause)
                .anyMatch(SslAuthenticationException.class::isInstance);
    }

    /// A node's alert does not always say why it rejects a certificate.
    private static Optional<String> expired(ConnectionOptions connection) {
        return connection
                .certificate()
                .map(own -> own.getNotAfter().toInstant())
                .filter(end -> end.isBefore(Instant.now()))
                .map(end -> "this client's certificate has expired (" + end + "); if it is the administrator's from"
                        + " `chronik security init`, run `chronik security renew`");
    }

    @Override
    public int handleParseException(ParameterException error, String[] args) {
        CommandLine command = error.getCommandLine();
        PrintWriter err = command.getErr();
        err.println("chronik: " + message(error) + " (see "
                + command.getCommandSpec().qualifiedName() + " --help)");
        if (Arrays.asList(args).contains("--debug")) {
            error.printStackTrace(err);
        }
        err.flush();
        return CommandLine.ExitCode.USAGE;
    }

    private static String message(ParameterException error) {
        if (error instanceof UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()) {
            return unknown(
                    unmatched.getUnmatched().getFirst(),
                    unmatched.getCommandLine().getCommandSpec());
        }
        return String.valueOf(error.getMessage()).lines().findFirst().orElse("");
    }

    /// Describes an unknown option, an unknown command or an extra argument.
    private static String unknown(String written, CommandSpec spec) {
        if (written.startsWith("-")) {
            String name = written.replaceFirst("=.*", "");
            List<String> options = spec.options().stream()
                    .filter(option -> !option.hidden())
                    .map(option -> option.longestName())
                    .toList();
            return "unknown option " + OneLine.of(name) + DidYouMean.among(options, name);
        }
        List<String> commands = CommandGroup.commands(spec);
        return commands.isEmpty()
                ? "unexpected argument: " + OneLine.of(written)
                : "unknown command " + OneLine.of(written) + DidYouMean.among(commands, written);
    }
}

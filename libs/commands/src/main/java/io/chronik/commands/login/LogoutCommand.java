package io.chronik.commands.login;

import io.chronik.commands.client.BaseCommand;
import io.chronik.commands.client.LoginFiles;
import io.chronik.commands.client.StoredLogin;
import io.chronik.commands.output.OneLine;
import io.chronik.commands.output.Output;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik logout`.
@Command(
        name = "logout",
        description = "End a login on all nodes, and delete it from this machine.",
        footer = {
            "",
            "Examples:",
            "  chronik logout",
            "  chronik logout --all",
        })
public final class LogoutCommand extends BaseCommand {
    /// @param ended false if the cluster could not be told
    private record LoggedOut(String url, String id, boolean ended) {}

    @Parameters(
            arity = "0..1",
            paramLabel = "URL",
            description = "The URL of the login (default: the one that commands use).")
    private @Nullable String url;

    @Option(names = "--all", description = "Log out of all clusters.")
    private boolean all;

    @Mixin
    private final Output output = new Output();

    @Override
    public Integer call() {
        if (all && url != null) throw usage("--all takes no URL");
        LoginFiles store = LoginFiles.of(System.getenv());
        String bootstrap = System.getenv().getOrDefault("CHRONIK_BOOTSTRAP", "");
        List<StoredLogin> chosen = all
                ? store.all()
                : store.find(Optional.ofNullable(url).map(SessionApi::normalized), bootstrap).stream()
                        .toList();
        List<LoggedOut> results = new ArrayList<>();
        for (StoredLogin login : chosen) {
            Optional<String> problem = end(login);
            store.delete(login);
            problem.ifPresent(output::warn);
            results.add(new LoggedOut(login.url(), login.id(), problem.isEmpty()));
        }
        List<StoredLogin> left = store.all();
        if (results.isEmpty() && !left.isEmpty()) throw new Failure("there is no login for that cluster, only " + left);
        output.show(results, out -> {
            if (results.isEmpty()) out.println("Not logged in.");
            results.stream().filter(LoggedOut::ended).forEach(each -> out.println("Logged out of " + each.url() + "."));
            left.forEach(each -> out.println("Still logged in: " + OneLine.of(each.toString())));
        });
        return results.stream().allMatch(LoggedOut::ended) ? 0 : 1;
    }

    /// Ends the login in its cluster, or returns why it could not.
    static Optional<String> end(StoredLogin login) {
        if (login.expiresMs() <= System.currentTimeMillis()) return Optional.empty();
        try {
            SessionApi node = SessionApi.of(login.url(), login.caFile());
            if (!node.clusterId().equals(Optional.of(login.clusterId())))
                throw new Failure(login.url() + " now belongs to another cluster");
            node.logOut(login.token());
            return Optional.empty();
        } catch (IOException | Failure e) {
            return Optional.of("the login " + login.id() + " is deleted here, but stays valid until " + login.expiry()
                    + " unless it is revoked: " + e.getMessage());
        }
    }
}

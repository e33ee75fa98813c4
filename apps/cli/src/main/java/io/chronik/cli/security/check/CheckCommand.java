package io.chronik.cli.security.check;

import io.chronik.commands.client.AdministratorCommand;
import io.chronik.commands.output.OneLine;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;

/// `chronik security check`.
@Command(
        name = "check",
        description = {
            "Report unsecured listeners, expiring certificates and unused ACLs.",
            "Each finding comes with the command that fixes it. Exits with 1 if something is unsecured (OPEN) or"
                    + " expires soon (ENDING)."
        },
        footer = {"", "Examples:", "  chronik security check", "  chronik security check -o json"})
public final class CheckCommand extends AdministratorCommand {
    private static final int WIDTH = 8;

    @Override
    protected int run(Admin admin) {
        Instant now = Instant.now();
        List<SecurityFinding> findings = Stream.concat(
                        SecurityChecks.of(ObservedSecurity.of(admin, connection), now).stream(),
                        connection.certificate().flatMap(own -> SecurityChecks.ofClient(own, now)).stream())
                .sorted(Comparator.comparing(SecurityFinding::level))
                .toList();
        output.show(findings, out -> {
            if (findings.isEmpty()) out.println("no security problems found");
            for (SecurityFinding finding : findings) {
                String level = finding.level().name().toUpperCase(Locale.ROOT);
                out.println(level + " ".repeat(WIDTH - level.length()) + OneLine.of(finding.what()));
                finding.mend().ifPresent(mend -> out.println(" ".repeat(WIDTH) + "  " + OneLine.of(mend)));
            }
        });
        return findings.stream().allMatch(finding -> finding.level() == SecurityFinding.Level.note) ? 0 : 1;
    }
}

package io.chronik.cli.security.acl;

import java.util.List;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import picocli.CommandLine.Option;

/// What a rule says besides who may do what with what.
final class AclOptions {
    /// Kafka's words, as people write them.
    enum Pattern {
        literal(PatternType.LITERAL),
        prefixed(PatternType.PREFIXED);

        final PatternType kafka;

        Pattern(PatternType kafka) {
            this.kafka = kafka;
        }
    }

    @Option(
            names = {"-p", "--pattern", "--resource-pattern-type"},
            paramLabel = "literal|prefixed",
            defaultValue = "literal",
            description = "Whether the names are whole, or the beginnings of names (default: ${DEFAULT-VALUE}).")
    Pattern pattern = Pattern.literal;

    @Option(names = "--deny", description = "A rule that refuses; it wins over those that allow.")
    boolean deny;

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            split = ",",
            description = "Only for clients at this IP address or in this CIDR range (default: all clients).")
    List<String> hosts = List.of();

    AclPermissionType permission() {
        return deny ? AclPermissionType.DENY : AclPermissionType.ALLOW;
    }
}

package io.chronik.cli.security.acl;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import picocli.CommandLine.Option;

/// The options that `acl add` and `acl remove` share: pattern type, permission, hosts and subjects.
final class AclOptions {
    /// Kafka's pattern types, spelled as users type them.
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
            description = "Match resource names exactly, or as prefixes (default: ${DEFAULT-VALUE}).")
    Pattern pattern = Pattern.literal;

    @Option(names = "--deny", description = "Use DENY instead of ALLOW. A DENY ACL overrides any ALLOW ACL.")
    boolean deny;

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            split = ",",
            description = "Only apply to clients at this IP address or in this CIDR range (default: all clients).")
    List<String> hosts = List.of();

    @Option(
            names = "--subject",
            paramLabel = "SUBJECT",
            converter = AclSyntax.SubjectConverter.class,
            description = "A subject of the schema registry; the same as the resource subject:SUBJECT.")
    private List<AclSyntax.AclResource> subjects = List.of();

    /// The resources of the arguments, followed by those of `--subject`.
    List<AclSyntax.AclResource> withSubjects(List<AclSyntax.AclResource> resources) {
        return Stream.concat(resources.stream(), subjects.stream()).toList();
    }

    AclPermissionType permission() {
        return deny ? AclPermissionType.DENY : AclPermissionType.ALLOW;
    }
}

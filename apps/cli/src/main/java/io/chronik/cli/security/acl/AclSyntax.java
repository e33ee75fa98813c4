package io.chronik.cli.security.acl;

import io.chronik.admin.security.PrincipalNames;
import io.chronik.base.Principals;
import io.chronik.base.SubjectAcls;
import io.chronik.metadata.security.AclHost;
import io.chronik.partitions.api.AuthorizedOperations;
import io.chronik.protocol.DidYouMean;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Parses principals, operations, resources and hosts from the command line. `AlterConfigs`, `alter-configs` and
/// `ALTER_CONFIGS` are the same operation.
public final class AclSyntax {
    static final String OPERATIONS = "read|write|create|delete|alter|describe|all|...";
    private static final String SUBJECT = "subject";
    private static final Set<AclOperation> SUBJECT_OPERATIONS = Set.of(
            AclOperation.READ,
            AclOperation.WRITE,
            AclOperation.DELETE,
            AclOperation.DESCRIBE,
            AclOperation.DESCRIBE_CONFIGS,
            AclOperation.ALTER_CONFIGS);
    private static final Pattern TYPED = Pattern.compile("([A-Z][A-Za-z]*|user|group):.+", Pattern.DOTALL);

    /// A resource that ACLs apply to. The cluster resource always has the same name.
    ///
    /// A subject of the schema registry is a cluster resource with a [prefixed name][SubjectAcls].
    public record AclResource(ResourceType type, String name) {
        /// `*` stands for all subjects.
        static AclResource ofSubject(String subject) {
            if (subject.isEmpty()) throw new IllegalArgumentException("the subject is empty; use '*' for all subjects");
            return new AclResource(ResourceType.CLUSTER, SubjectAcls.resourceName(subject.equals("*") ? "" : subject));
        }

        boolean isSubject() {
            return type == ResourceType.CLUSTER && SubjectAcls.subjectOf(name).isPresent();
        }

        /// The operations that are checked for this resource.
        Set<AclOperation> operations() {
            return isSubject() ? SUBJECT_OPERATIONS : AuthorizedOperations.OF.getOrDefault(type, Set.of());
        }

        /// The cluster has a fixed name, so a prefix makes no sense for it. All subjects are the empty prefix.
        PatternType patternType(PatternType requested) {
            if (isSubject()) return name.equals(SubjectAcls.PREFIX) ? PatternType.PREFIXED : requested;
            return type == ResourceType.CLUSTER ? PatternType.LITERAL : requested;
        }

        @Override
        public String toString() {
            if (isSubject()) return name;
            return type.name().toLowerCase(Locale.ROOT) + (type == ResourceType.CLUSTER ? "" : ":" + name);
        }
    }

    private AclSyntax() {}

    /// Turns `ann` into `User:ann`, and `sso:ann` into `User:sso:ann`. What looks like a principal type is kept.
    static String principal(String written) {
        return TYPED.matcher(written).matches() ? written : KafkaPrincipal.USER_TYPE + ":" + written;
    }

    /// Like [#principal], but rejects a type that no client has.
    public static String knownPrincipal(String written) {
        String principal = principal(written);
        if (principal.startsWith(PrincipalNames.USER) || principal.startsWith(Principals.GROUP)) return principal;
        throw new IllegalArgumentException(
                "the principal types are User and Group, with a capital; for a user of this name, use User:" + written);
    }

    /// The stored principals that `written` can mean. Kafka's tools store any type, even `sso`.
    static List<String> storedPrincipals(String written) {
        return Stream.of(principal(written), written)
                .filter(each -> each.contains(":"))
                .distinct()
                .toList();
    }

    /// A new ACL, from an entry as it was written.
    ///
    /// @throws IllegalArgumentException if it could never match
    public static AclBinding acl(AclResource target, PatternType pattern, AccessControlEntry written) {
        requireFit(written.operation(), target);
        if (target.type == ResourceType.TOPIC && target.name.length() > 1 && target.name.endsWith("*"))
            throw new IllegalArgumentException(
                    "topic names cannot contain *; to match a prefix, use --pattern prefixed topic:"
                            + target.name.replaceFirst("\\*+$", ""));
        return new AclBinding(
                new ResourcePattern(target.type, target.name, target.patternType(pattern)),
                new AccessControlEntry(
                        knownPrincipal(written.principal()),
                        aclHost(written.host()),
                        written.operation(),
                        written.permissionType()));
    }

    public static AclOperation operation(String written) {
        List<AclOperation> known = Arrays.stream(AclOperation.values())
                .filter(operation -> operation != AclOperation.UNKNOWN && operation != AclOperation.ANY)
                .toList();
        return known.stream()
                .filter(operation -> plain(operation.name()).equals(plain(written)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown operation " + written
                        + offer(known.stream().map(AclSyntax::lower).toList(), written)));
    }

    /// Parses a resource such as `topic:orders` or `cluster`.
    public static AclResource target(String written) {
        int colon = written.indexOf(':');
        String kind = colon < 0 ? written : written.substring(0, colon);
        String name = colon < 0 ? "" : written.substring(colon + 1);
        if (plain(kind).equals(SUBJECT)) return AclResource.ofSubject(name);
        ResourceType type = AuthorizedOperations.OF.keySet().stream()
                .filter(known -> plain(known.name()).equals(plain(kind)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(written
                        + " is not a resource; use TYPE:NAME, for example topic:orders, where TYPE is one of "
                        + AuthorizedOperations.OF.keySet().stream()
                                .map(AclSyntax::lower)
                                .sorted()
                                .collect(Collectors.joining(", "))
                        + ", " + SUBJECT));
        if (type == ResourceType.CLUSTER) {
            if (!name.isEmpty() && !name.equals(Resource.CLUSTER_NAME))
                throw new IllegalArgumentException("the cluster resource has no name; use just cluster");
            return new AclResource(type, Resource.CLUSTER_NAME);
        }
        if (name.isEmpty()) throw new IllegalArgumentException(written + " has no name; use " + lower(type) + ":NAME");
        return new AclResource(type, name);
    }

    /// Rejects an operation that Kafka never checks for this resource type, such as WRITE on a group.
    static void requireFit(AclOperation operation, AclResource target) {
        Set<AclOperation> possible = target.operations();
        if (operation == AclOperation.ALL || possible.isEmpty() || possible.contains(operation)) return;
        throw new IllegalArgumentException("the operation " + lower(operation) + " does not apply to a "
                + (target.isSubject() ? SUBJECT : lower(target.type)) + "; choose one of: "
                + possible.stream().map(AclSyntax::lower).sorted().collect(Collectors.joining(", ")) + ", all");
    }

    /// The address that a node sees for a client at `written`: an IP address in any notation, or a host name. `*` is a
    /// client that only ACLs for all hosts apply to.
    static String clientAddress(String written) {
        if (written.equals(AclHost.ANY)) return written;
        if (AclHost.isRange(written))
            throw new IllegalArgumentException("--host takes one client's address, not the range " + written);
        try {
            return InetAddress.getByName(written).getHostAddress();
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("--host " + written + " is not an IP address or a known host name", e);
        }
    }

    /// The host of a new ACL, with an IP address written as nodes compare it.
    static String aclHost(String written) {
        if (AclHost.rejection(written).isPresent())
            throw new IllegalArgumentException(
                    "--host " + AclHost.whyNeverMatches(written).orElse(written));
        return AclHost.canonical(written);
    }

    public static String lower(Enum<?> word) {
        return word.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String plain(String word) {
        return word.toLowerCase(Locale.ROOT).replaceAll("[-_]", "");
    }

    private static String offer(List<String> words, String written) {
        String near = DidYouMean.among(words, written);
        return near.isEmpty() ? "; choose one of: " + String.join(", ", words) : near;
    }

    static final class OperationConverter implements ITypeConverter<AclOperation> {
        @Override
        public AclOperation convert(String written) {
            return converted(() -> operation(written));
        }
    }

    static final class ResourceConverter implements ITypeConverter<AclResource> {
        @Override
        public AclResource convert(String written) {
            return converted(() -> target(written));
        }
    }

    static final class SubjectConverter implements ITypeConverter<AclResource> {
        @Override
        public AclResource convert(String written) {
            return converted(() -> AclResource.ofSubject(written));
        }
    }

    private static <T> T converted(java.util.function.Supplier<T> word) {
        try {
            return word.get();
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}

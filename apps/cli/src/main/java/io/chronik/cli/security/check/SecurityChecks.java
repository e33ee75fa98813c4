package io.chronik.cli.security.check;

import io.chronik.admin.security.ListedAcl;
import io.chronik.admin.security.PrincipalNames;
import io.chronik.admin.security.Team;
import io.chronik.base.Principals;
import io.chronik.metadata.security.Accounts;
import io.chronik.metadata.security.AclHost;
import io.chronik.metadata.security.SecurityMode;
import io.chronik.security.acl.AclPolicy;
import io.chronik.tls.renewal.NodeIssuer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/// Finds unsecured listeners, expiring certificates and questionable ACLs in an [ObservedSecurity]. Pure.
final class SecurityChecks {
    private static final Duration CERTIFICATE_WARNING_PERIOD = Duration.ofDays(30);
    /// Longer than for other certificates, because every client needs the new CA certificate.
    private static final Duration CA_WARNING_PERIOD = Duration.ofDays(180);
    private static final String FINISH = "chronik security finish";
    private static final String INIT = "chronik security init";
    private static final Pattern LISTENER = Pattern.compile("([^:,]+)://(\\[[^]]*]|[^:,]*):([0-9]+)");

    private final ObservedSecurity observed;
    private final Instant now;
    private final List<SecurityFinding> findings = new ArrayList<>();
    /// The ACLs of teams, whose names may not exist yet.
    private final Set<AclBinding> ofTeams = new HashSet<>();

    private SecurityChecks(ObservedSecurity observed, Instant now) {
        this.observed = observed;
        this.now = now;
        for (Team team : Team.in(observed.rules().policy().acls())) {
            ofTeams.addAll(team.acls());
            ofTeams.add(Team.sqlGrant(team.name()));
        }
    }

    /// The findings, most severe first.
    static List<SecurityFinding> of(ObservedSecurity observed, Instant now) {
        SecurityChecks all = new SecurityChecks(observed, now);
        all.checkMode();
        observed.nodes().forEach(all::checkListeners);
        observed.nodes().forEach(all::checkCertificate);
        all.checkCertificateAuthorities();
        all.checkBroadAccess();
        observed.rules().policy().acls().stream()
                .sorted(Comparator.comparing(AclPolicy::text))
                .forEach(all::checkAcl);
        all.checkUsers();
        all.findings.sort(Comparator.comparing(SecurityFinding::level));
        return List.copyOf(all.findings);
    }

    /// The finding about the certificate with which the command has authenticated, which no node can renew.
    static Optional<SecurityFinding> ofClient(X509Certificate own, Instant now) {
        if (!own.getNotAfter().toInstant().isBefore(now.plus(CERTIFICATE_WARNING_PERIOD))) return Optional.empty();
        return Optional.of(SecurityFinding.ending(
                "the client certificate of " + own.getSubjectX500Principal().getName() + " expires on " + day(own),
                "chronik security renew, if it is the administrator's"));
    }

    private void checkMode() {
        String mode = observed.rules().mode();
        if (!observed.rules().enabled())
            findings.add(SecurityFinding.open(
                    "authorization is disabled: any client that can reach a port has full access", INIT));
        if (mode.equals(SecurityMode.OPTIONAL))
            findings.add(
                    SecurityFinding.open("plaintext clients have full access: chronik.security is optional", FINISH));
    }

    private void checkListeners(ObservedSecurity.NodeView node) {
        if (observed.rules().mode().equals(SecurityMode.REQUIRED)) return;
        String fix = observed.rules().mode().equals(SecurityMode.OFF) ? INIT : FINISH;
        Matcher listener = LISTENER.matcher(node.settings().getOrDefault("listeners", ""));
        while (listener.find()) {
            String protocol = protocol(node, listener.group(1));
            if (protocol.endsWith("SSL")) continue;
            String what = "node " + node.id() + " accepts plaintext connections at " + listener.group(2) + ":"
                    + listener.group(3) + " (" + listener.group(1) + ")";
            findings.add(
                    isLoopback(listener.group(2))
                            ? SecurityFinding.note(what + ", from localhost only", fix)
                            : SecurityFinding.open(what, fix));
        }
        String http = node.settings().getOrDefault("chronik.http.listener", "off");
        if (isOpenWithoutTls(http))
            findings.add(SecurityFinding.open("node " + node.id() + " serves metrics without TLS at " + http, fix));
        String registry = node.settings().getOrDefault("chronik.registry.listener", "off");
        if (isOpenWithoutTls(registry) && !http.startsWith("https://"))
            findings.add(SecurityFinding.open("node " + node.id() + " serves schemas without TLS at " + registry, fix));
    }

    private static boolean isOpenWithoutTls(String httpListener) {
        return !httpListener.equals("off")
                && !httpListener.startsWith("https://")
                && !isLoopback(httpListener.replaceFirst(":[0-9]+$", ""));
    }

    /// A listener's protocol comes from `listener.security.protocol.map`, or else from its name.
    private static String protocol(ObservedSecurity.NodeView node, String listener) {
        for (String pair : node.settings()
                .getOrDefault("listener.security.protocol.map", "")
                .split(",", -1)) {
            String[] parts = pair.strip().split(":", 2);
            if (parts.length == 2 && parts[0].equalsIgnoreCase(listener)) return parts[1].toUpperCase(Locale.ROOT);
        }
        return listener.toUpperCase(Locale.ROOT);
    }

    private static boolean isLoopback(String host) {
        return host.equals("localhost") || host.startsWith("127.") || host.equals("[::1]") || host.equals("::1");
    }

    private void checkCertificate(ObservedSecurity.NodeView node) {
        if (node.shown().isEmpty() && !observed.rules().mode().equals(SecurityMode.OFF))
            findings.add(SecurityFinding.open("node " + node.id() + " does not use TLS: it has no certificate", INIT));
        if (node.shown().isEmpty() || !expiresWithin(node.shown().get(), CERTIFICATE_WARNING_PERIOD)) return;
        if (NodeIssuer.hasIssued(node.shown().get())) return; // It is renewed until the CA expires.
        boolean isOurs = node.settings().containsKey("chronik.tls.certificate");
        findings.add(SecurityFinding.ending(
                "the certificate of node " + node.id() + " expires on "
                        + day(node.shown().get()),
                isOurs
                        ? "chronik security renew"
                        : "replace the certificate in the file that ssl.keystore.location names"));
    }

    private void checkCertificateAuthorities() {
        List<X509Certificate> authorities = observed.authorities();
        if (authorities.isEmpty()) return;
        if (expiresWithin(authorities.getFirst(), CA_WARNING_PERIOD))
            findings.add(SecurityFinding.ending(
                    "the CA certificate expires on " + day(authorities.getFirst()),
                    "chronik security renew --authority"));
        if (authorities.size() > 1)
            findings.add(SecurityFinding.note(
                    authorities.size() + " CAs are trusted: "
                            + authorities.stream()
                                    .map(each -> each.getSubjectX500Principal().getName())
                                    .collect(Collectors.joining("; ")),
                    "chronik security renew --retire"));
    }

    private boolean expiresWithin(X509Certificate certificate, Duration time) {
        return certificate.getNotAfter().toInstant().isBefore(now.plus(time));
    }

    private static LocalDate day(X509Certificate certificate) {
        return LocalDate.ofInstant(certificate.getNotAfter().toInstant(), ZoneOffset.UTC);
    }

    private void checkBroadAccess() {
        AclPolicy rules = observed.rules().policy();
        if (rules.allowIfNoAcl())
            findings.add(SecurityFinding.open(
                    "all users can access resources that have no ACL: allow.everyone.if.no.acl.found is true",
                    setting("allow.everyone.if.no.acl.found=false")));
        if (rules.superUsers().contains("User:ANONYMOUS"))
            findings.add(SecurityFinding.open(
                    "unauthenticated clients have full access: User:ANONYMOUS is in super.users",
                    setting("super.users=["
                            + rules.superUsers().stream()
                                    .filter(user -> !user.equals("User:ANONYMOUS"))
                                    .sorted()
                                    .collect(Collectors.joining(";"))
                            + "]")));
        if (!rules.superUsers().isEmpty())
            findings.add(SecurityFinding.note("super users have full access: "
                    + rules.superUsers().stream().sorted().collect(Collectors.joining(", "))));
    }

    private static String setting(String value) {
        return "kafka-configs.sh --alter --entity-type brokers --entity-default --add-config '" + value + "'";
    }

    private void checkAcl(AclBinding acl) {
        String principal = acl.entry().principal();
        boolean isForAll = principal.equals("User:*") || principal.equals("User:ANONYMOUS");
        boolean allows = acl.entry().permissionType() == AclPermissionType.ALLOW;
        String host = acl.entry().host();
        Optional<String> unmatched = AclHost.whyNeverMatches(host).or(() -> whyNobodyIs(principal));
        if (unmatched.isPresent()) {
            String what = "an ACL matches no client: " + AclPolicy.text(acl) + " (" + unmatched.get() + ")";
            // A DENY without effect leaves open what it was meant to close.
            findings.add(allows ? SecurityFinding.note(what, removal(acl)) : SecurityFinding.open(what, removal(acl)));
        } else if (isForAll && allows)
            findings.add(SecurityFinding.open(
                    "an ACL allows every client that can connect" + (host.equals(AclHost.ANY) ? "" : " from " + host)
                            + ": " + AclPolicy.text(acl),
                    removal(acl)));
        else if (isEmptyGroup(principal, allows))
            findings.add(SecurityFinding.note(
                    "an ACL names a group that has no members"
                            + (observed.directory().providerPrefix().isPresent()
                                    ? " in the cluster or among the current logins"
                                    : "")
                            + ": " + AclPolicy.text(acl),
                    "add members with `chronik security group add`, or " + removal(acl)));
        else if (allows && isRevoked(principal))
            findings.add(SecurityFinding.note(
                    "an ACL allows a revoked user once it is reinstated: " + AclPolicy.text(acl), removal(acl)));
        else if (matchesNothing(acl) && !ofTeams.contains(acl))
            findings.add(
                    SecurityFinding.note("an ACL matches no existing resource: " + AclPolicy.text(acl), removal(acl)));
    }

    private Optional<String> whyNobodyIs(String principal) {
        if (principal.startsWith(PrincipalNames.USER) || principal.startsWith(Principals.GROUP))
            return Optional.empty();
        return Optional.of(
                observed.directory()
                                .providerPrefix()
                                .filter(principal::startsWith)
                                .isPresent()
                        ? "the identity provider's user is User:" + principal
                        : "the principal types are User and Group");
    }

    private boolean isEmptyGroup(String principal, boolean allows) {
        if (!principal.startsWith(Principals.GROUP)) return false;
        String group = principal.substring(Principals.GROUP.length());
        return Stream.concat(observed.directory().groups().keySet().stream(), observed.claimedGroups().stream())
                .noneMatch(known ->
                        allows ? group.equals("*") || group.equals(known) : Accounts.denyCovers(principal, known));
    }

    private boolean isRevoked(String principal) {
        return principal.startsWith(PrincipalNames.USER)
                && observed.directory().revokedUsers().containsKey(principal.substring(PrincipalNames.USER.length()));
    }

    private boolean matchesNothing(AclBinding acl) {
        ResourceType type = acl.pattern().resourceType();
        Optional<Set<String>> known = type == ResourceType.TOPIC
                ? Optional.of(observed.topics())
                : type == ResourceType.GROUP ? observed.groups() : Optional.empty();
        if (known.isEmpty()) return false;
        Set<String> names = known.get();
        String name = acl.pattern().name();
        return acl.pattern().patternType() == PatternType.PREFIXED
                ? names.stream().noneMatch(each -> each.startsWith(name))
                : !name.equals("*") && !names.contains(name);
    }

    /// The command that removes the ACL, quoted for a shell.
    private static String removal(AclBinding acl) {
        ListedAcl listed = ListedAcl.of(acl);
        String kind = listed.resource().toLowerCase(Locale.ROOT).replace('_', '-');
        List<String> words = new ArrayList<>(List.of(
                "chronik security acl remove",
                shellQuoted(acl.entry().principal()),
                acl.entry().operation().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                kind.equals("cluster") ? kind : shellQuoted(kind + ":" + listed.name())));
        if (acl.pattern().patternType() == PatternType.PREFIXED) words.add("--pattern prefixed");
        if (acl.entry().permissionType() == AclPermissionType.DENY) words.add("--deny");
        if (!acl.entry().host().equals("*"))
            words.add("--host " + shellQuoted(acl.entry().host()));
        return String.join(" ", words);
    }

    private static String shellQuoted(String text) {
        return text.matches("[\\w.:@=,/-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    private void checkUsers() {
        AclPolicy rules = observed.rules().policy();
        for (String user : observed.users().stream().sorted().toList()) {
            if (observed.directory()
                    .providerPrefix()
                    .filter(prefix -> !prefix.isEmpty() && user.startsWith(prefix))
                    .isPresent())
                findings.add(SecurityFinding.open(
                        "user " + user + " has a password, although its name belongs to the identity provider",
                        "chronik security user delete " + shellQuoted(user)));
            Set<String> principals = PrincipalNames.naming(
                    user, PrincipalNames.groupsOf(user, observed.directory().groups()));
            boolean isNamed = !Collections.disjoint(rules.superUsers(), principals)
                    || rules.acls().stream()
                            .anyMatch(acl -> principals.contains(acl.entry().principal()));
            if (!isNamed)
                findings.add(new SecurityFinding(
                        SecurityFinding.Level.note,
                        "user " + user + " has no ACLs",
                        Optional.of("chronik security acl add " + shellQuoted(user)
                                + " read topic:NAME, or security user delete " + shellQuoted(user))));
        }
    }
}

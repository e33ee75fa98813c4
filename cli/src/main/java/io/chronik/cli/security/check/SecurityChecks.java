package io.chronik.cli.security.check;

import io.chronik.metadata.security.AclHost;
import io.chronik.metadata.security.SecurityMode;
import io.chronik.security.acl.AclPolicy;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/// What is open in a cluster, what ends soon, and what is worth a look. Pure.
final class SecurityChecks {
    private static final Duration CERTIFICATE_SOON = Duration.ofDays(30);
    /// Clients have to learn of another authority.
    private static final Duration AUTHORITY_SOON = Duration.ofDays(180);
    private static final String FINISH = "chronik security finish";
    private static final String INIT = "chronik security init";
    private static final Pattern LISTENER = Pattern.compile("([^:,]+)://(\\[[^]]*]|[^:,]*):([0-9]+)");

    private final ObservedSecurity observed;
    private final Instant now;
    private final List<SecurityFinding> findings = new ArrayList<>();

    private SecurityChecks(ObservedSecurity observed, Instant now) {
        this.observed = observed;
        this.now = now;
    }

    /// The worst first.
    static List<SecurityFinding> of(ObservedSecurity observed, Instant now) {
        SecurityChecks all = new SecurityChecks(observed, now);
        all.aboutTheMode();
        observed.nodes().forEach(all::aboutListeners);
        observed.nodes().forEach(all::aboutCertificate);
        all.aboutAuthorities();
        all.aboutEverybody();
        observed.rules().policy().acls().stream()
                .sorted(Comparator.comparing(AclPolicy::text))
                .forEach(all::aboutRule);
        all.aboutUsers();
        all.findings.sort(Comparator.comparing(SecurityFinding::level));
        return List.copyOf(all.findings);
    }

    private void aboutTheMode() {
        String mode = observed.rules().mode();
        if (!observed.rules().enabled())
            findings.add(SecurityFinding.open(
                    "authorization is disabled: any client that can reach a port has full access", INIT));
        if (mode.equals(SecurityMode.OPTIONAL))
            findings.add(
                    SecurityFinding.open("plaintext clients have full access: chronik.security is optional", FINISH));
    }

    private void aboutListeners(ObservedSecurity.NodeView node) {
        if (observed.rules().mode().equals(SecurityMode.REQUIRED)) return;
        String mend = observed.rules().mode().equals(SecurityMode.OFF) ? INIT : FINISH;
        Matcher listener = LISTENER.matcher(node.settings().getOrDefault("listeners", ""));
        while (listener.find()) {
            String protocol = protocol(node, listener.group(1));
            if (protocol.endsWith("SSL")) continue;
            String what = "node " + node.id() + " accepts plaintext connections at " + listener.group(2) + ":"
                    + listener.group(3) + " (" + listener.group(1) + ")";
            findings.add(
                    isLoopback(listener.group(2))
                            ? SecurityFinding.note(what + ", from localhost only", mend)
                            : SecurityFinding.open(what, mend));
        }
        String http = node.settings().getOrDefault("chronik.http.listener", "off");
        boolean isOpen =
                !http.equals("off") && !http.startsWith("https://") && !isLoopback(http.replaceFirst(":[0-9]+$", ""));
        if (isOpen)
            findings.add(SecurityFinding.open("node " + node.id() + " serves metrics without TLS at " + http, mend));
    }

    /// A listener is named after its protocol, or the map says it.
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

    private void aboutCertificate(ObservedSecurity.NodeView node) {
        if (node.shown().isEmpty() && !observed.rules().mode().equals(SecurityMode.OFF))
            findings.add(SecurityFinding.open("node " + node.id() + " does not use TLS: it has no certificate", INIT));
        if (node.shown().isEmpty() || !endsWithin(node.shown().get(), CERTIFICATE_SOON)) return;
        boolean isOurs = node.settings().containsKey("chronik.tls.certificate");
        findings.add(SecurityFinding.ending(
                "the certificate of node " + node.id() + " expires on "
                        + day(node.shown().get()),
                isOurs
                        ? "chronik security renew"
                        : "replace the certificate in the file that ssl.keystore.location names"));
    }

    private void aboutAuthorities() {
        List<X509Certificate> authorities = observed.authorities();
        if (authorities.isEmpty()) return;
        if (endsWithin(authorities.getFirst(), AUTHORITY_SOON))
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

    private boolean endsWithin(X509Certificate certificate, Duration time) {
        return certificate.getNotAfter().toInstant().isBefore(now.plus(time));
    }

    private static LocalDate day(X509Certificate certificate) {
        return LocalDate.ofInstant(certificate.getNotAfter().toInstant(), ZoneOffset.UTC);
    }

    private void aboutEverybody() {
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

    private void aboutRule(AclBinding rule) {
        String principal = rule.entry().principal();
        boolean isForAll = principal.equals("User:*") || principal.equals("User:ANONYMOUS");
        boolean allows = rule.entry().permissionType() == AclPermissionType.ALLOW;
        String host = rule.entry().host();
        Optional<String> unmatched = AclHost.whyNeverMatches(host);
        if (unmatched.isPresent()) {
            String what = "an ACL matches no client: " + AclPolicy.text(rule) + " (" + unmatched.get() + ")";
            // A DENY without effect leaves open what it was meant to close.
            findings.add(
                    allows ? SecurityFinding.note(what, removal(rule)) : SecurityFinding.open(what, removal(rule)));
        } else if (isForAll && allows)
            findings.add(SecurityFinding.open(
                    "an ACL allows every client that can connect" + (host.equals(AclHost.ANY) ? "" : " from " + host)
                            + ": " + AclPolicy.text(rule),
                    removal(rule)));
        else if (matchesNothing(rule))
            findings.add(SecurityFinding.note(
                    "an ACL matches no existing resource: " + AclPolicy.text(rule), removal(rule)));
    }

    private boolean matchesNothing(AclBinding rule) {
        ResourceType type = rule.pattern().resourceType();
        Optional<Set<String>> known = type == ResourceType.TOPIC
                ? Optional.of(observed.topics())
                : type == ResourceType.GROUP ? observed.groups() : Optional.empty();
        if (known.isEmpty()) return false;
        Set<String> names = known.get();
        String name = rule.pattern().name();
        return rule.pattern().patternType() == PatternType.PREFIXED
                ? names.stream().noneMatch(each -> each.startsWith(name))
                : !name.equals("*") && !names.contains(name);
    }

    /// As a shell takes it.
    private static String removal(AclBinding rule) {
        String kind =
                rule.pattern().resourceType().name().toLowerCase(Locale.ROOT).replace('_', '-');
        List<String> words = new ArrayList<>(List.of(
                "chronik security acl remove",
                word(rule.entry().principal()),
                rule.entry().operation().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                rule.pattern().resourceType() == ResourceType.CLUSTER
                        ? kind
                        : word(kind + ":" + rule.pattern().name())));
        if (rule.pattern().patternType() == PatternType.PREFIXED) words.add("--pattern prefixed");
        if (rule.entry().permissionType() == AclPermissionType.DENY) words.add("--deny");
        if (!rule.entry().host().equals("*"))
            words.add("--host " + word(rule.entry().host()));
        return String.join(" ", words);
    }

    private static String word(String text) {
        return text.matches("[\\w.:@=,/-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    private void aboutUsers() {
        AclPolicy rules = observed.rules().policy();
        for (String user : observed.users().stream().sorted().toList()) {
            String principal = "User:" + user;
            boolean isNamed = rules.superUsers().contains(principal)
                    || rules.acls().stream()
                            .anyMatch(acl -> acl.entry().principal().equals(principal));
            if (!isNamed)
                findings.add(new SecurityFinding(
                        SecurityFinding.Level.note,
                        "user " + user + " has no ACLs",
                        Optional.of("chronik security acl add " + word(user)
                                + " read topic:NAME, or security user delete " + word(user))));
        }
    }
}

package io.chronik.tiers.backup.point;

import io.chronik.host.config.Listener;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.NodeSettings;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// What a node's static settings do to protect its data. Backups store the names.
public enum Protection {
    AUTHORIZATION("an authorizer (authorizer.class.name)"),
    DENY_BY_DEFAULT("denial by default (no allow.everyone.if.no.acl.found, and no User:ANONYMOUS in super.users)"),
    /// The two halves of [#DENY_BY_DEFAULT], which earlier releases do not record.
    ACL_REQUIRED("denial without an ACL (no allow.everyone.if.no.acl.found)"),
    NO_ANONYMOUS_SUPER_USER("named super users (no User:ANONYMOUS in super.users)"),
    SQL_GRANT("a grant for SQL queries (chronik.sql.grant.required)"),
    CLIENT_AUTHENTICATION("authentication on all client listeners"),
    CLIENT_TLS("TLS on all client listeners"),
    INTERNAL_TLS("TLS on the internal listener"),
    HTTP_TLS("https:// in chronik.http.listener");

    /// The protections that mean nothing without an authorizer, and that a certificate does not bring.
    public static final Set<Protection> OF_DENIAL =
            Set.of(DENY_BY_DEFAULT, ACL_REQUIRED, NO_ANONYMOUS_SUPER_USER, SQL_GRANT);

    private final String description;

    Protection(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }

    public static Set<Protection> of(NodeConfig config) {
        NodeSettings settings = config.settings();
        List<Listener> clients = config.listeners().clients();
        Set<Protection> all = EnumSet.noneOf(Protection.class);
        if (!settings.text("authorizer.class.name").orElse("").isBlank()) all.add(AUTHORIZATION);
        if (!settings.flag("allow.everyone.if.no.acl.found")) all.add(ACL_REQUIRED);
        if (Boolean.parseBoolean(
                settings.set().getOrDefault("chronik.sql.grant.required", "").strip())) all.add(SQL_GRANT);
        if (!hasAnonymousSuperUser(settings)) all.add(NO_ANONYMOUS_SUPER_USER);
        if (all.contains(ACL_REQUIRED) && all.contains(NO_ANONYMOUS_SUPER_USER)) all.add(DENY_BY_DEFAULT);
        if (clients.stream().allMatch(listener -> authenticates(listener, settings))) all.add(CLIENT_AUTHENTICATION);
        if (clients.stream().allMatch(Protection::encrypts)) all.add(CLIENT_TLS);
        if (encrypts(config.listeners().internal())) all.add(INTERNAL_TLS);
        if (config.httpIsEncrypted()) all.add(HTTP_TLS);
        return all;
    }

    private static boolean hasAnonymousSuperUser(NodeSettings settings) {
        return Stream.of(settings.text("super.users").orElse("").split(";", -1))
                .anyMatch(user -> user.strip().equals("User:ANONYMOUS"));
    }

    private static boolean authenticates(Listener listener, NodeSettings settings) {
        String clientAuth =
                settings.ofListener(listener.name()).text("ssl.client.auth").orElse("");
        return listener.securityProtocol().startsWith("SASL")
                || (encrypts(listener) && clientAuth.strip().equalsIgnoreCase("required"));
    }

    private static boolean encrypts(Listener listener) {
        return listener.securityProtocol().endsWith("SSL");
    }
}

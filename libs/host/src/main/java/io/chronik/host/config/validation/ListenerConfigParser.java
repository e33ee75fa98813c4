package io.chronik.host.config.validation;

import io.chronik.host.config.ConfigProblem;
import io.chronik.host.config.HostPort;
import io.chronik.host.config.HttpConfig;
import io.chronik.host.config.Listener;
import io.chronik.host.config.Listeners;
import io.chronik.host.config.NodeSettings;
import io.chronik.host.config.sasl.SaslConfigParser;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.jspecify.annotations.Nullable;

/// Parses and validates the address settings into [Listeners].
///
/// A listener without TLS and authentication gives everyone full access. So one that other machines can reach
/// requires `chronik.insecure.listener.allow=true`. The container image sets that, because publishing the port is
/// the deliberate step there. A listener with an empty host, as in Kafka's sample files, is bound to loopback
/// instead of being rejected.
public final class ListenerConfigParser {
    private static final String LOOPBACK = "127.0.0.1";
    private static final String LOOPBACK_LITERAL = "127(\\.\\d{1,3}){3}";
    private static final Pattern HOST_NAME = Pattern.compile("[\\p{L}\\p{N}_.:%-]*");
    private static final String NAMES = "ssl.principal.mapping.rules";
    private static final String ALLOW = "chronik.insecure.listener.allow";

    private final NodeSettings settings;
    private final boolean insecureAllowed;
    private final int portOffset;
    private final List<String> problems;
    private final List<String> notices;
    private final List<String> open = new ArrayList<>();

    public ListenerConfigParser(NodeSettings settings, List<String> problems, List<String> notices) {
        this.settings = settings;
        this.insecureAllowed = settings.flag(ALLOW);
        this.portOffset = settings.number("chronik.port.offset");
        this.problems = problems;
        this.notices = notices;
    }

    /// The result is meaningless if problems were added.
    public Listeners make() {
        Map<String, HostPort> bound = addresses("listeners");
        Map<String, HostPort> advertised = addresses("advertised.listeners");
        HostPort internalByItself = address("chronik.internal.listener");
        HostPort http = addressUnlessOff("chronik.http.listener");
        HostPort registry = addressUnlessOff(HttpConfig.REGISTRY_LISTENER);
        if (!problems.isEmpty()) throw new ConfigProblem(problems); // Further checks would only repeat these problems.

        List<Listener> clients = new ArrayList<>();
        Listener internal = null;
        for (Map.Entry<String, HostPort> entry : bound.entrySet()) {
            boolean controller = controllerNames().contains(entry.getKey());
            if (controller && (internal != null || settings.isSet("chronik.internal.listener"))) {
                notices.add("listener " + entry.getKey() + " is ignored: a node has one internal listener, which is "
                        + (internal != null ? internal.name() : "at chronik.internal.listener (--internal)"));
                continue;
            }
            Listener listener = listener(entry.getKey(), entry.getValue(), advertised.get(entry.getKey()));
            if (controller) internal = listener;
            else clients.add(listener);
        }
        if (internal == null)
            internal = listener(internalName(), besideClients(internalByItself, bound), advertised.get(internalName()));
        boolean httpIsSecure = HttpConfig.isHttps(settings) && needsCertificate("HTTP");
        if (http != null) http = guarded("chronik.http.listener", http, httpIsSecure, LOOPBACK);
        boolean registryIsSecure = HttpConfig.isRegistryHttps(settings) && needsCertificate("HTTP");
        if (registry != null) registry = guarded(HttpConfig.REGISTRY_LISTENER, registry, registryIsSecure, LOOPBACK);
        if (clients.isEmpty())
            problems.add("listeners has no listener for clients; add one, as PLAINTEXT://127.0.0.1:9092");
        checkOpen();
        checkNames();
        checkAdvertised(advertised, bound);
        Listeners all = new Listeners(clients, internal, http, registry);
        checkPorts(all);
        return all;
    }

    private @Nullable HostPort addressUnlessOff(String key) {
        return settings.text(key).orElse("off").equals("off") ? null : address(key);
    }

    private String internalName() {
        return controllerNames().isEmpty() ? "CONTROLLER" : controllerNames().getFirst();
    }

    private List<String> controllerNames() {
        return settings.list("controller.listener.names").stream()
                .map(name -> name.toUpperCase(Locale.ROOT))
                .toList();
    }

    private Map<String, HostPort> addresses(String key) {
        Map<String, HostPort> addresses = new LinkedHashMap<>();
        for (String element : settings.list(key)) {
            int scheme = element.indexOf("://");
            HostPort address = scheme <= 0
                    ? null
                    : HostPort.parse(element.substring(scheme + 3)).orElse(null);
            if (address == null)
                problems.add(key + ": " + element + " is not an address; write it as PLAINTEXT://127.0.0.1:9092");
            else if (addresses.put(element.substring(0, scheme).toUpperCase(Locale.ROOT), address) != null)
                problems.add(key + ": the listener " + element.substring(0, scheme) + " is listed twice; rename one");
        }
        return addresses;
    }

    private Listener listener(String name, HostPort bind, @Nullable HostPort advertised) {
        if (controllerNames().contains(name)
                && protocolMap().getOrDefault(name, "").startsWith("SASL_")) return insteadOfSasl(name, bind);
        String protocol = protocol(name);
        HostPort actual = guarded("listener " + name, bind, isSecure(name, protocol), loopback(name, advertised));
        if (advertised != null) return new Listener(name, protocol, actual, withHost(name, advertised, actual));
        // Clients verify the certificate against the advertised name.
        boolean isNamed = actual.host().matches("[^:]*[A-Za-z][^:]*") && actual.port() != 0;
        return new Listener(
                name, protocol, actual, isNamed && !controllerNames().contains(name) ? actual : null);
    }

    /// Nodes do not authenticate each other with SASL. A single node has no use for a port that others can reach.
    private Listener insteadOfSasl(String name, HostPort bind) {
        boolean alone = settings.list("controller.quorum.voters").size() <= 1
                && settings.list("controller.quorum.bootstrap.servers").stream()
                        .allMatch(server -> server.matches("(localhost|127\\.0\\.0\\.1):" + bind.port()));
        String cause = "listener.security.protocol.map asks for SASL on the controller listener " + name
                + ", but nodes authenticate each other only with certificates";
        if (alone) notices.add(cause + ": it is bound to loopback instead, without authentication");
        else problems.add(cause + "; map it to SSL, or to PLAINTEXT on a trusted network");
        return new Listener(
                name, "PLAINTEXT", guarded(name, new HostPort(LOOPBACK, bind.port()), true, LOOPBACK), null);
    }

    /// The loopback address at which others expect a listener that has no host.
    private String loopback(String name, @Nullable HostPort advertised) {
        if (advertised != null && advertised.host().matches(LOOPBACK_LITERAL)) return advertised.host();
        if (!name.equals(internalName())) return LOOPBACK;
        return settings.list("controller.quorum.voters").stream()
                .filter(voter -> voter.startsWith(settings.number("node.id") + "@"))
                .map(voter -> voter.replaceAll(".*@|:.*", ""))
                .filter(host -> host.matches(LOOPBACK_LITERAL))
                .findFirst()
                .orElse(LOOPBACK);
    }

    /// Kafka advertises the machine's name for an empty host. That name may not lead to a listener that is bound to one
    /// address, so such a listener advertises that address.
    private HostPort withHost(String name, HostPort advertised, HostPort bind) {
        int port = advertised.port() != 0 ? advertised.port() : bind.port();
        if (port == 0)
            problems.add("advertised.listeners: clients cannot connect to " + advertised + "; name a port, or remove "
                    + name + " from it to advertise the port that the listener gets");
        if (!advertised.host().isEmpty()) return new HostPort(advertised.host(), port);
        Optional<String> host = bind.isWildcard() ? LocalHostName.canonical() : Optional.of(bind.host());
        if (host.isEmpty())
            problems.add("advertised.listeners: " + name + " has no host, and this machine's name does not resolve;"
                    + " write a host that clients can reach");
        else notices.add("advertised.listeners: " + name + " has no host, so it is advertised as " + host.get());
        return new HostPort(host.orElse(LOOPBACK), port);
    }

    /// Configurations without a controller listener often give port 9093 to clients. Nobody looks for a single node's
    /// internal listener, so any port will do.
    private HostPort besideClients(HostPort internal, Map<String, HostPort> bound) {
        boolean chosen = settings.isSet("chronik.internal.listener")
                || !settings.list("controller.quorum.voters").isEmpty()
                || !settings.list("controller.quorum.bootstrap.servers").isEmpty();
        if (chosen || bound.values().stream().noneMatch(client -> client.port() == internal.port())) return internal;
        notices.add("a client listener uses port " + internal.port() + ", so the internal listener takes a free port;"
                + " set chronik.internal.listener (--internal) before other nodes join");
        return new HostPort(internal.host(), 0);
    }

    private HostPort address(String key) {
        String text = settings.text(key).orElse("").replaceFirst("^https://", "");
        return HostPort.parse(text).orElseGet(() -> {
            problems.add("Invalid value " + text + " for " + key + ": must be host:port, as in 127.0.0.1:8080");
            return new HostPort(LOOPBACK, 0);
        });
    }

    private String protocol(String name) {
        Map<String, String> map = protocolMap();
        String protocol = map.get(name);
        boolean controller = controllerNames().contains(name);
        if (protocol == null && controller) return "PLAINTEXT";
        if (protocol == null) {
            problems.add("listener " + name + " has no protocol; add " + name
                    + ":PLAINTEXT to listener.security.protocol.map");
            return "PLAINTEXT";
        }
        if (protocol.startsWith("SASL_")) SaslConfigParser.read(settings, name, protocol.equals("SASL_SSL"), problems);
        if (protocol.endsWith("SSL")) checkKeys(name);
        return protocol;
    }

    private void checkNames() {
        if (!settings.isSet(NAMES)) return;
        try {
            SslPrincipalMapper.fromRules(settings.text(NAMES).orElse(""));
        } catch (IllegalArgumentException wrong) {
            problems.add(NAMES + " cannot be parsed; write rules such as RULE:^CN=(.*?),.*$/$1/L,DEFAULT");
        }
    }

    private boolean needsCertificate(String listener) {
        return settings.ofListener(listener)
                .text("ssl.client.auth")
                .orElse("none")
                .equals("required");
    }

    private void checkKeys(String name) {
        NodeSettings own = settings.ofListener(name);
        if (!own.isSet("ssl.keystore.location") && !own.isSet("ssl.keystore.certificate.chain"))
            problems.add("listener " + name
                    + " needs a certificate; set ssl.keystore.location to a PEM, PKCS12 or JKS file that"
                    + " contains the certificate and its private key");
    }

    /// Whether the listener both encrypts and authenticates.
    private boolean isSecure(String name, String protocol) {
        return switch (protocol) {
            case "SASL_SSL" -> true;
            case "SSL" -> controllerNames().contains(name) || needsCertificate(name);
            default -> false;
        };
    }

    private Map<String, String> protocolMap() {
        Map<String, String> map = new HashMap<>();
        for (String protocol : List.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL")) map.put(protocol, protocol);
        for (String pair : settings.list("listener.security.protocol.map")) {
            int colon = pair.indexOf(':');
            String protocol = colon < 0 ? "" : pair.substring(colon + 1).strip().toUpperCase(Locale.ROOT);
            if (!List.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL").contains(protocol))
                problems.add("listener.security.protocol.map: " + pair + " is not NAME:PROTOCOL with PLAINTEXT, SSL,"
                        + " SASL_PLAINTEXT or SASL_SSL");
            else map.put(pair.substring(0, colon).strip().toUpperCase(Locale.ROOT), protocol);
        }
        return map;
    }

    /// `asked` with the port offset applied, and no more exposed than the operator has allowed.
    private HostPort guarded(String what, HostPort asked, boolean secure, String loopback) {
        if (asked.port() != 0 && asked.port() + portOffset > 65_535) {
            problems.add("chronik.port.offset is " + portOffset + ", which makes port " + asked.port()
                    + " larger than 65535; lower it");
            throw new ConfigProblem(problems);
        }
        HostPort bind = asked.plus(portOffset);
        if (insecureAllowed || secure) return bind;
        if (bind.host().isEmpty()) {
            notices.add(what + " names no host and is not secured: bound to loopback only; set " + ALLOW
                    + "=true to let other machines connect");
            return new HostPort(loopback, bind.port());
        }
        try {
            if (!bind.isLoopback()) open.add(what + " on " + bind);
        } catch (UnknownHostException e) {
            problems.add(what + ": the host " + bind.host() + " does not resolve; use an address of this machine");
        }
        return bind;
    }

    private void checkOpen() {
        if (!open.isEmpty())
            problems.add(String.join(" and ", open) + " could be used by other machines without TLS or authentication;"
                    + " use 127.0.0.1, SASL_SSL, or SSL with ssl.client.auth=required, or set " + ALLOW + "=true");
    }

    private void checkAdvertised(Map<String, HostPort> advertised, Map<String, HostPort> bound) {
        advertised.forEach((name, address) -> {
            if (!bound.containsKey(name) && !name.equals(internalName()))
                problems.add("advertised.listeners names " + name + ", which is not one of listeners ("
                        + String.join(", ", bound.keySet()) + "); add it there or remove it here");
            if (!HOST_NAME.matcher(address.host()).matches())
                problems.add("advertised.listeners: " + address.host()
                        + " is not a host name, and variables are not expanded here; write the name itself, or"
                        + " ${env:NAME} with a config provider");
            else if (address.isWildcard() && !address.host().isEmpty())
                problems.add("advertised.listeners: clients cannot connect to " + address
                        + "; use a host and port that they can reach");
        });
    }

    private void checkPorts(Listeners all) {
        Map<String, HostPort> users = new LinkedHashMap<>();
        for (Listener client : all.clients()) checkPort(users, client.bind(), "listener " + client.name());
        checkPort(users, all.internal().bind(), "listener " + all.internal().name());
        all.httpAddress().ifPresent(http -> checkPort(users, http, "chronik.http.listener"));
        all.registryAddress().ifPresent(registry -> checkPort(users, registry, HttpConfig.REGISTRY_LISTENER));
    }

    private void checkPort(Map<String, HostPort> users, HostPort address, String user) {
        users.entrySet().stream()
                .filter(other -> collide(other.getValue(), address))
                .findFirst()
                .ifPresent(other -> problems.add(
                        other.getKey() + " and " + user + " both use port " + address.port() + "; change one"));
        users.put(user, address);
    }

    /// An IPv4 and an IPv6 address may share a port (KIP-797).
    private static boolean collide(HostPort one, HostPort other) {
        if (one.port() == 0 || one.port() != other.port()) return false;
        return one.isWildcard()
                || other.isWildcard()
                || one.host().contains(":") == other.host().contains(":");
    }
}

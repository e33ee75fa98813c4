package io.chronik.http.protocol;

import io.chronik.host.config.HttpConfig.Subnet;
import io.chronik.http.protocol.Request.Client;
import io.netty.handler.codec.http.HttpHeaders;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the client behind reverse proxies, from `Forwarded` (RFC 7239) or `X-Forwarded-For`, `-Proto` and `-Host`.
/// Pure.
///
/// Each proxy appends the peer that it saw, and a client can send anything before that. So the list is read from its
/// end, and the first address that is not a trusted proxy is the client.
public record TrustedProxies(List<Subnet> subnets) {
    /// The address of a client whose address the proxy withholds. The proxy's own address would grant the proxy's
    /// permissions.
    private static final InetAddress UNKNOWN = InetAddress.ofLiteral("0.0.0.0");

    private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):[\\w.-]+");
    private static final Pattern PARAMETER = Pattern.compile("\\G[ \\t]*+(?:([\\w!#$%&'*+.^`|~-]++)="
            + "(?:\"((?:[^\"\\\\]|\\\\.)*+)\"|([^\\s\",;]*+))[ \\t]*+)?([,;])");

    /// What a proxy says about the request that it received.
    private record Hop(Optional<InetAddress> address, Optional<String> scheme, Optional<String> host) {}

    /// `peer` is the other end of the connection.
    public Client client(Client peer, HttpHeaders headers) {
        if (!isTrusted(peer.address())) return peer;
        Hop standard = clientHop(forwarded(headers));
        Hop customary = clientHop(xForwarded(headers));
        Optional<InetAddress> address = agreed(standard.address, customary.address);
        Optional<String> scheme = agreed(standard.scheme, customary.scheme);
        Optional<String> host = agreed(standard.host, customary.host);
        return new Client(
                address.orElse(peer.address()),
                scheme.map("https"::equals).orElse(peer.isEncrypted()),
                host.filter(RequestHead::isHost).orElse(peer.host()),
                address.isPresent() || scheme.isPresent() || host.isPresent());
    }

    private boolean isTrusted(InetAddress address) {
        return subnets.stream().anyMatch(subnet -> subnet.contains(address));
    }

    private Hop clientHop(List<Hop> hops) {
        int index = hops.size() - 1;
        while (index > 0 && hops.get(index).address.filter(this::isTrusted).isPresent()) index--;
        return index < 0 ? new Hop(Optional.empty(), Optional.empty(), Optional.empty()) : hops.get(index);
    }

    /// A proxy that sets one kind of header usually passes the other kind on from the client, so neither can be
    /// preferred.
    private static <T> Optional<T> agreed(Optional<T> one, Optional<T> other) {
        if (one.isPresent() && other.isPresent() && !one.equals(other))
            throw new HttpError(
                    400, "Forwarded and X-Forwarded-* disagree; the proxy must remove the kind that it does not set");
        return one.or(() -> other);
    }

    private static List<Hop> forwarded(HttpHeaders headers) {
        List<Hop> hops = new ArrayList<>();
        for (String line : headers.getAll("Forwarded")) {
            Map<String, String> element = new HashMap<>();
            Matcher parameter = PARAMETER.matcher(line.toLowerCase(Locale.ROOT) + ",");
            for (int end = 0; end <= line.length(); end = parameter.end()) {
                if (!parameter.find()) throw new HttpError(400, "the Forwarded header is malformed (RFC 7239)");
                String quoted = parameter.group(2);
                if (parameter.group(1) != null)
                    element.put(
                            parameter.group(1),
                            quoted == null ? parameter.group(3) : quoted.replaceAll("\\\\(.)", "$1"));
                if (parameter.group(4).equals(";") || element.isEmpty()) continue;
                hops.add(new Hop(
                        Optional.ofNullable(element.get("for")).map(TrustedProxies::address),
                        Optional.ofNullable(element.get("proto")),
                        Optional.ofNullable(element.get("host"))));
                element.clear();
            }
        }
        return hops;
    }

    /// The three lists are aligned at their ends. Many proxies pass a single scheme or host on instead of appending.
    private static List<Hop> xForwarded(HttpHeaders headers) {
        List<String> addresses =
                RequestHead.elements(headers, "X-Forwarded-For").toList();
        List<String> schemes =
                RequestHead.elements(headers, "X-Forwarded-Proto").toList();
        List<String> hosts = RequestHead.elements(headers, "X-Forwarded-Host").toList();
        List<Hop> hops = new ArrayList<>();
        for (int back = Math.max(1, addresses.size()); back > 0; back--)
            hops.add(new Hop(
                    fromEnd(addresses, back).map(TrustedProxies::address),
                    fromEnd(schemes, back),
                    fromEnd(hosts, back)));
        return hops;
    }

    private static Optional<String> fromEnd(List<String> list, int back) {
        return list.isEmpty() ? Optional.empty() : Optional.of(list.get(Math.max(0, list.size() - back)));
    }

    private static InetAddress address(String node) {
        Matcher withPort = WITH_PORT.matcher(node);
        return Subnet.address(withPort.matches() ? withPort.group(1) : node).orElse(UNKNOWN);
    }
}

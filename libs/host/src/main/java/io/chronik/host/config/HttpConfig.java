package io.chronik.host.config;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// How clients reach the HTTP port: under which names, and through which reverse proxies.
///
/// @param pathPrefix empty, or a path that starts with a slash and does not end with one
public record HttpConfig(List<String> hosts, List<Subnet> trustedProxies, String pathPrefix) {
    public static final String REGISTRY_LISTENER = "chronik.registry.listener";
    public static final String HOSTS = "chronik.http.hosts";
    public static final String TRUSTED_PROXIES = "chronik.http.trusted.proxies";
    public static final String PATH_PREFIX = "chronik.http.path.prefix";

    private static final Pattern PATH = Pattern.compile("(?:/[\\w~-][\\w.~-]*+)*+");

    /// A CIDR range. A single address has a prefix of its full length.
    public record Subnet(InetAddress network, int prefixBits) {
        private static final Pattern TEXT = Pattern.compile("([^/]+)(?:/([0-9]{1,3}))?");
        private static final Pattern ADDRESS = Pattern.compile("[0-9]{1,3}(?:\\.[0-9]{1,3}){3}|.*:.*");

        static Optional<Subnet> parse(String text) {
            Matcher parts = TEXT.matcher(text);
            if (!parts.matches()) return Optional.empty();
            return address(parts.group(1)).flatMap(network -> {
                int maxBits = network.getAddress().length * Byte.SIZE;
                int bits = parts.group(2) == null ? maxBits : Integer.parseInt(parts.group(2));
                return bits <= maxBits ? Optional.of(new Subnet(network, bits)) : Optional.empty();
            });
        }

        /// Parses an IPv4 or IPv6 literal. Never asks DNS.
        public static Optional<InetAddress> address(String text) {
            if (!ADDRESS.matcher(text).matches()) return Optional.empty();
            try {
                return Optional.of(InetAddress.ofLiteral(text));
            } catch (IllegalArgumentException notAnAddress) {
                return Optional.empty();
            }
        }

        public boolean contains(InetAddress address) {
            byte[] own = network.getAddress();
            byte[] other = address.getAddress();
            if (own.length != other.length) return false;
            for (int bit = 0; bit < prefixBits; bit++)
                if (((own[bit / Byte.SIZE] ^ other[bit / Byte.SIZE]) & (0x80 >> (bit % Byte.SIZE))) != 0) return false;
            return true;
        }
    }

    /// @throws ConfigProblem when a setting is invalid
    public static HttpConfig of(NodeSettings settings) {
        List<String> problems = new ArrayList<>();
        List<Subnet> proxies = new ArrayList<>();
        for (String text : settings.list(TRUSTED_PROXIES))
            Subnet.parse(text)
                    .ifPresentOrElse(
                            proxies::add,
                            () -> problems.add(TRUSTED_PROXIES + ": " + text
                                    + " is not an IP address or a CIDR range, such as 10.0.0.7 or 10.0.0.0/8"));
        String written = settings.text(PATH_PREFIX).orElse("");
        String prefix = ("/" + written).replaceFirst("^//", "/").replaceFirst("/$", "");
        if (!PATH.matcher(prefix).matches())
            problems.add(PATH_PREFIX + ": " + written + " is not a plain path, such as /kafka");
        if (!problems.isEmpty()) throw new ConfigProblem(problems);
        return new HttpConfig(settings.list(HOSTS), List.copyOf(proxies), prefix);
    }

    /// Whether the schema registry's own port always requires TLS: if it or the HTTP port starts with `https://`.
    public static boolean isRegistryHttps(NodeSettings settings) {
        return isHttps(settings) || settings.text(REGISTRY_LISTENER).orElse("").startsWith("https://");
    }

    /// Whether `chronik.http.listener` starts with `https://`.
    public static boolean isHttps(NodeSettings settings) {
        return settings.text("chronik.http.listener").orElse("").startsWith("https://");
    }
}

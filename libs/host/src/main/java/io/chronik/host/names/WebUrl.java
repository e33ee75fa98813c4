package io.chronik.host.names;

import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/// Checks the URLs to which credentials are sent. It looks up no name.
public final class WebUrl {
    private WebUrl() {}

    /// Empty unless `text` is an HTTP or HTTPS URL with a host, and without a user or a fragment.
    public static Optional<URI> parse(String text) {
        try {
            return Optional.of(new URI(text))
                    .filter(url -> text.matches("https?://[^#]+") && url.getHost() != null)
                    .filter(url -> url.getUserInfo() == null && url.getPort() <= 0xffff);
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    /// Whether nobody on the network can read a request.
    public static boolean isPrivate(URI url) {
        return url.getScheme().equals("https") || isLoopback(url.getHost());
    }

    public static boolean isLoopback(String host) {
        try {
            return host.equalsIgnoreCase("localhost")
                    || InetAddress.ofLiteral(host).isLoopbackAddress();
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}

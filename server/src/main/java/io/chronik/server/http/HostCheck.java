package io.chronik.server.http;

import io.chronik.server.config.HttpConfig;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Which Host headers are answered where a page is guarded. A web page can make a browser ask us under the page's own
/// name, never under an address or a loopback name; so addresses, loopback names and configured names are safe, other
/// names are not.
public final class HostCheck {
    public static final String REJECTION =
            "this page is not served under this host name; use an address, add the name to "
                    + HttpConfig.HOSTS + ", or add the proxy to " + HttpConfig.TRUSTED_PROXIES
                    + " and let it send X-Forwarded-For";

    private static final Pattern IPV4 = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}");
    private static final Pattern IPV6 = Pattern.compile("\\[[0-9a-f:.]+(%[^]]*)?]");
    /// With or without a port: some clients leave the brackets out, and no name has a colon.
    private static final Pattern BARE_IPV6 = Pattern.compile("[0-9a-f]*:[0-9a-f]*:[0-9a-f:.]*");

    private final Set<String> names = new HashSet<>();

    HostCheck(List<String> configured) {
        names.add("localhost");
        for (String name : configured) names.add(plain(name));
    }

    /// `header` is `host` or `host:port`. Browsers always send it; who does not is none.
    boolean allows(@Nullable String header) {
        if (header == null) return true;
        String host = plain(withoutPort(header.strip()));
        return names.contains(host)
                || host.endsWith(".localhost")
                || IPV4.matcher(host).matches()
                || IPV6.matcher(host).matches()
                || BARE_IPV6.matcher(plain(header.strip())).matches();
    }

    /// A dot at the end only says that the name is complete.
    private static String plain(String name) {
        String host = name.toLowerCase(Locale.ROOT);
        return host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    }

    private static String withoutPort(String header) {
        int colon = header.lastIndexOf(':');
        boolean port = colon >= 0 && header.indexOf(']', colon) < 0;
        return port ? header.substring(0, colon) : header;
    }
}

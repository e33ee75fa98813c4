package io.chronik.http.auth;

import io.chronik.host.config.HttpConfig;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Protects against DNS rebinding. A web page can point its own host name at this node and then read the responses,
/// but it cannot make the browser send an IP address or a loopback name as `Host`. So addresses, loopback names and
/// the configured names are safe, and all other names are not.
public final class HostCheck {
    public static final String REJECTION = "this host name is not allowed; use an IP address, add the name to "
            + HttpConfig.HOSTS + ", or add the proxy to " + HttpConfig.TRUSTED_PROXIES
            + " and let it send X-Forwarded-For";

    private static final Pattern IPV4 = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}");
    private static final Pattern IPV6 = Pattern.compile("\\[[0-9a-f:.]+(%[^]]*)?]");
    /// An IPv6 address with or without a port: some clients leave the brackets out, and no name has a colon.
    private static final Pattern BARE_IPV6 = Pattern.compile("[0-9a-f]*:[0-9a-f]*:[0-9a-f:.]*");

    private final Set<String> names = new HashSet<>();

    public HostCheck(List<String> configured) {
        names.add("localhost");
        for (String name : configured) names.add(normalize(name));
    }

    /// `header` is `host` or `host:port`. Browsers always send it, so a request without it is safe.
    public boolean allows(@Nullable String header) {
        if (header == null) return true;
        String host = normalize(withoutPort(header.strip()));
        return names.contains(host)
                || host.endsWith(".localhost")
                || IPV4.matcher(host).matches()
                || IPV6.matcher(host).matches()
                || BARE_IPV6.matcher(normalize(header.strip())).matches();
    }

    /// A trailing dot only marks the name as fully qualified.
    private static String normalize(String name) {
        String host = name.toLowerCase(Locale.ROOT);
        return host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    }

    private static String withoutPort(String header) {
        int colon = header.lastIndexOf(':');
        boolean port = colon >= 0 && header.indexOf(']', colon) < 0;
        return port ? header.substring(0, colon) : header;
    }
}

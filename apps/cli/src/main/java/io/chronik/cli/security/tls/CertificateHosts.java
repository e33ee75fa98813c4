package io.chronik.cli.security.tls;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.util.IPAddress;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/// Host names and IP addresses as subject alternative names of a certificate.
final class CertificateHosts {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;
    private static final Pattern NAME = Pattern.compile("(\\*\\.)?[A-Za-z0-9_]([A-Za-z0-9_.-]{0,252})");
    /// Always included, for clients on the node's own machine.
    private static final List<String> LOCALHOST = List.of("localhost", "127.0.0.1", "::1");

    private CertificateHosts() {}

    /// The given hosts and localhost, normalized and without duplicates. Invalid names are dropped.
    @SafeVarargs
    static Set<String> all(Collection<String>... hosts) {
        Set<String> all = new TreeSet<>(
                LOCALHOST.stream().map(CertificateHosts::normalized).toList());
        for (Collection<String> some : hosts)
            some.stream()
                    .filter(CertificateHosts::isHost)
                    .map(CertificateHosts::normalized)
                    .forEach(all::add);
        return all;
    }

    static boolean isHost(String text) {
        return IPAddress.isValid(text) || NAME.matcher(text).matches();
    }

    /// Rejects a `--name` that is not a valid host name or IP address.
    static void check(Collection<String> hosts, CommandLine command) {
        for (String host : hosts)
            if (!isHost(host))
                throw new ParameterException(command, "--name " + host + " is not a valid host name or IP address");
    }

    static GeneralName name(String host) {
        return new GeneralName(IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
    }

    /// The narrowest name constraint that permits `host`. That of a DNS name also permits the names below it.
    static GeneralSubtree constraint(String host) {
        return new GeneralSubtree(
                IPAddress.isValid(host)
                        ? new GeneralName(GeneralName.iPAddress, host + (host.contains(":") ? "/128" : "/32"))
                        : new GeneralName(GeneralName.dNSName, host.replaceFirst("^\\*\\.", "")));
    }

    /// The hosts that `certificate` is valid for.
    static Set<String> of(X509Certificate certificate) {
        Set<String> hosts = new TreeSet<>();
        try {
            var names = certificate.getSubjectAlternativeNames();
            if (names == null) return hosts;
            for (List<?> name : names)
                if (name.getFirst().equals(DNS_NAME) || name.getFirst().equals(IP_ADDRESS))
                    hosts.add(normalized(String.valueOf(name.get(1))));
        } catch (CertificateParsingException e) {
            // Treat an unreadable extension as having no hosts.
        }
        return hosts;
    }

    static String address(byte[] bytes) {
        try {
            return InetAddress.getByAddress(bytes).getHostAddress();
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("invalid IP address of " + bytes.length + " bytes", e);
        }
    }

    /// Normalizes a host. An IP address, especially IPv6, has many spellings. Does no DNS lookup.
    private static String normalized(String host) {
        if (!IPAddress.isValid(host)) return host.toLowerCase(java.util.Locale.ROOT);
        return InetAddress.ofLiteral(host).getHostAddress();
    }
}

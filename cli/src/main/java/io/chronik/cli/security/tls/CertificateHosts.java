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
import org.bouncycastle.util.IPAddress;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/// The names and addresses of machines, as certificates have them.
final class CertificateHosts {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;
    private static final Pattern NAME = Pattern.compile("(\\*\\.)?[A-Za-z0-9_]([A-Za-z0-9_.-]{0,252})");
    /// Who works on the machine itself calls it so.
    private static final List<String> OWN = List.of("localhost", "127.0.0.1", "::1");

    private CertificateHosts() {}

    /// Each once, in one spelling. What is neither a name nor an address is left out: nobody can connect to it.
    @SafeVarargs
    static Set<String> all(Collection<String>... hosts) {
        Set<String> all =
                new TreeSet<>(OWN.stream().map(CertificateHosts::plain).toList());
        for (Collection<String> some : hosts)
            some.stream()
                    .filter(CertificateHosts::isHost)
                    .map(CertificateHosts::plain)
                    .forEach(all::add);
        return all;
    }

    static boolean isHost(String text) {
        return IPAddress.isValid(text) || NAME.matcher(text).matches();
    }

    /// Refuses a `--name` that nobody could connect to.
    static void check(Collection<String> hosts, CommandLine command) {
        for (String host : hosts)
            if (!isHost(host))
                throw new ParameterException(command, "--name " + host + " is not a valid host name or IP address");
    }

    static GeneralName name(String host) {
        return new GeneralName(IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
    }

    /// Those that `certificate` is for.
    static Set<String> of(X509Certificate certificate) {
        Set<String> hosts = new TreeSet<>();
        try {
            var names = certificate.getSubjectAlternativeNames();
            if (names == null) return hosts;
            for (List<?> name : names)
                if (name.getFirst().equals(DNS_NAME) || name.getFirst().equals(IP_ADDRESS))
                    hosts.add(plain(String.valueOf(name.get(1))));
        } catch (CertificateParsingException e) {
            // Then it is for none.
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

    /// An address has many spellings, IPv6 above all. Nobody is asked: it is one already.
    private static String plain(String host) {
        if (!IPAddress.isValid(host)) return host.toLowerCase(java.util.Locale.ROOT);
        return InetAddress.ofLiteral(host).getHostAddress();
    }
}

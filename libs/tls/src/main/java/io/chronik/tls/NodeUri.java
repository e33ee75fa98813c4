package io.chronik.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Identifies a node in its certificate, as a URI among the subject alternative names:
/// `chronik://CLUSTER_ID/node/NODE_ID`.
public record NodeUri(String clusterId, int nodeId) {
    private static final int URI_NAME = 6;
    private static final Pattern FORM = Pattern.compile("chronik://([^/]{1,100})/node/([0-9]{1,9})");

    public static Optional<NodeUri> of(X509Certificate certificate) {
        try {
            var names = certificate.getSubjectAlternativeNames();
            if (names == null) return Optional.empty();
            for (List<?> name : names) {
                if (!Integer.valueOf(URI_NAME).equals(name.getFirst())) continue;
                Matcher parts = FORM.matcher(String.valueOf(name.get(1)));
                if (parts.matches()) return Optional.of(new NodeUri(parts.group(1), Integer.parseInt(parts.group(2))));
            }
        } catch (CertificateParsingException e) {
            // Then it names no node.
        }
        return Optional.empty();
    }

    @Override
    public String toString() {
        return "chronik://" + clusterId + "/node/" + nodeId;
    }
}

package io.chronik.server.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Lets a Kafka client use the PEM keys that a node accepts. By itself it reads only PKCS8, with few encryptions.
public final class ClientPemKeys {
    private static final List<String> PEM_ALGORITHMS = List.of("RSA", "EC", "DSA");
    private static final List<String> REPLACED =
            List.of("ssl.keystore.location", "ssl.keystore.password", "ssl.key.password");

    private ClientPemKeys() {}

    /// The client's `properties` with a PEM key as unencrypted PKCS8 text. Blocks on the disk.
    public static Map<String, String> inline(Map<String, String> properties) throws InvalidKeysException {
        if (!properties.getOrDefault("ssl.keystore.type", "").strip().equalsIgnoreCase("PEM")) return properties;
        KeyFiles files = new KeyFiles(properties);
        List<KeyEntry> keys = files.keys(files.read());
        if (keys.isEmpty()) return properties;
        String algorithm = keys.getFirst().algorithm();
        if (!PEM_ALGORITHMS.contains(algorithm))
            throw new InvalidKeysException("the Kafka client cannot read a key of type " + algorithm
                    + " from PEM; convert it with" + " `openssl pkcs12 -export` and set ssl.keystore.type=PKCS12");
        StringBuilder chain = new StringBuilder();
        try {
            for (X509Certificate certificate : keys.getFirst().chain())
                chain.append(Pem.block("CERTIFICATE", certificate.getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a certificate that was read can be written", e);
        }
        Map<String, String> inline = new LinkedHashMap<>(properties);
        REPLACED.forEach(inline::remove);
        inline.put("ssl.keystore.type", "PEM");
        inline.put(
                "ssl.keystore.key",
                Pem.block("PRIVATE KEY", keys.getFirst().key().getEncoded()));
        inline.put("ssl.keystore.certificate.chain", chain.toString());
        return inline;
    }
}

package io.chronik.tls;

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
        return withKey(
                properties,
                files.keys(files.read()),
                "convert it with `openssl pkcs12 -export` and set ssl.keystore.type=PKCS12");
    }

    /// The client's `properties` with its key and its trusted certificates as PEM text, whatever their format was, so
    /// that another machine can use them. Blocks on the disk.
    public static Map<String, String> inlineAll(Map<String, String> properties) throws InvalidKeysException {
        KeyFiles files = new KeyFiles(properties);
        KeyFiles.Content content = files.read();
        Map<String, String> inline =
                new LinkedHashMap<>(withKey(properties, files.keys(content), "use an RSA or EC key"));
        List<X509Certificate> authorities = files.authorities(content);
        if (authorities.isEmpty()) return inline;
        inline.remove("ssl.truststore.location");
        inline.remove("ssl.truststore.password");
        inline.put("ssl.truststore.type", "PEM");
        inline.put("ssl.truststore.certificates", Pem.text(authorities));
        return inline;
    }

    private static Map<String, String> withKey(Map<String, String> properties, List<KeyEntry> keys, String remedy)
            throws InvalidKeysException {
        if (keys.isEmpty()) return properties;
        String algorithm = keys.getFirst().algorithm();
        if (!PEM_ALGORITHMS.contains(algorithm))
            throw new InvalidKeysException(
                    "the Kafka client cannot read a key of type " + algorithm + " from PEM; " + remedy);
        Map<String, String> inline = new LinkedHashMap<>(properties);
        REPLACED.forEach(inline::remove);
        inline.put("ssl.keystore.type", "PEM");
        inline.put(
                "ssl.keystore.key",
                Pem.block("PRIVATE KEY", keys.getFirst().key().getEncoded()));
        inline.put("ssl.keystore.certificate.chain", Pem.text(keys.getFirst().chain()));
        return inline;
    }
}

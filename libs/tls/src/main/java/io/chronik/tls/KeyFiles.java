package io.chronik.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The keys and trusted certificates that Kafka's `ssl.*` settings name: PEM in files or in the settings, PKCS12, JKS
/// or JCEKS. A file's content determines its format, whichever of these the type setting names. Blocks on the disk.
final class KeyFiles {
    private static final int MAX_FILE_BYTES = 10 * 1024 * 1024;
    private static final List<String> TYPES = List.of("PEM", "PKCS12", "JKS", "JCEKS");
    private static final String KEYSTORE = "ssl.keystore.location";
    private static final String TRUSTSTORE = "ssl.truststore.location";
    private static final String INLINE_KEY = "ssl.keystore.key";
    private static final String INLINE_CHAIN = "ssl.keystore.certificate.chain";
    private static final String INLINE_TRUSTED = "ssl.truststore.certificates";
    private static final String KEY_PASSWORD = "ssl.key.password";
    private static final String KEYSTORE_PASSWORD = "ssl.keystore.password";
    private static final String KEY_FILE = "chronik.ssl.key.location";
    private static final String PASSWORD_FILE = "chronik.ssl.password.file";

    private final Map<String, String> settings;

    /// `settings` are the explicitly set values, without a listener prefix.
    KeyFiles(Map<String, String> settings) {
        this.settings = settings;
    }

    /// The current content of the files, by the setting that names each.
    record Content(Map<String, byte[]> files) {
        boolean same(Content other) {
            return files.keySet().equals(other.files.keySet())
                    && files.entrySet().stream()
                            .allMatch(file -> Arrays.equals(file.getValue(), other.files.get(file.getKey())));
        }
    }

    Content read() throws InvalidKeysException {
        Map<String, byte[]> files = new TreeMap<>();
        for (String name : List.of(KEYSTORE, TRUSTSTORE, KEY_FILE, PASSWORD_FILE)) {
            Optional<String> location = set(name);
            if (location.isPresent()) files.put(name, read(name, location.get()));
        }
        return new Content(Collections.unmodifiableMap(files));
    }

    private static byte[] read(String name, String location) throws InvalidKeysException {
        if (Pem.isPem(location)) throw new InvalidKeysException(name + " must name a file, but has PEM text");
        try {
            Path file = Path.of(location);
            if (Files.isDirectory(file))
                throw new InvalidKeysException(name + ": " + file + " is a directory; name a file in it");
            if (Files.size(file) > MAX_FILE_BYTES)
                throw new InvalidKeysException(name + ": " + file + " is larger than 10 MiB");
            return Files.readAllBytes(file);
        } catch (NoSuchFileException | InvalidPathException e) {
            throw new InvalidKeysException(name + ": there is no file " + location);
        } catch (IOException e) {
            throw new InvalidKeysException(
                    name + ": cannot read " + location + "; give this user permission to read it", e);
        }
    }

    /// The files with a private key or a password in them.
    List<Path> secrets() {
        List<Path> files = new ArrayList<>();
        for (String name : List.of(KEYSTORE, KEY_FILE, PASSWORD_FILE)) {
            if (name.equals(KEYSTORE) && set(KEY_FILE).isPresent()) continue; // Then it has certificates only.
            set(name).map(Path::of).ifPresent(files::add);
        }
        return files;
    }

    /// A line for each setting that has no effect because another takes precedence.
    List<String> overridden(Content content) {
        List<String> lines = new ArrayList<>();
        byte[] store = content.files.get(KEYSTORE);
        boolean inline = set(INLINE_CHAIN).isPresent();
        boolean binary = !inline && store != null && KeyStoreFile.typeOf(store).isPresent();
        if (inline) addIfSet(lines, KEYSTORE, INLINE_CHAIN + " is set");
        if (binary) addIfSet(lines, INLINE_KEY, KEYSTORE + " is a keystore with its own key");
        if (binary) addIfSet(lines, KEY_FILE, KEYSTORE + " is a keystore with its own key");
        else if (set(INLINE_KEY).isPresent()) addIfSet(lines, KEY_FILE, INLINE_KEY + " is set");
        if (set(INLINE_TRUSTED).isPresent()) addIfSet(lines, TRUSTSTORE, INLINE_TRUSTED + " is set");
        return lines;
    }

    private void addIfSet(List<String> lines, String name, String reason) {
        if (set(name).isPresent()) lines.add(name + " is ignored: " + reason);
    }

    KeyMaterial material(Content content) throws InvalidKeysException {
        List<KeyEntry> own = keys(content);
        if (own.isEmpty())
            throw new InvalidKeysException(
                    "TLS needs a key and a certificate; set " + KEYSTORE + " to a PEM, PKCS12 or JKS file");
        return new KeyMaterial(own, authorities(content));
    }

    /// Empty when the settings name none.
    List<KeyEntry> keys(Content content) throws InvalidKeysException {
        Optional<String> inline = set(INLINE_CHAIN);
        if (inline.isPresent()) return List.of(ofPem(inline.get(), INLINE_CHAIN, content));
        byte[] store = content.files.get(KEYSTORE);
        if (store == null) return List.of();
        String type = type("ssl.keystore", store);
        if (type.equals("PEM")) return List.of(ofPem(text(store), KEYSTORE, content));
        return KeyStoreFile.open(type, store, password(KEYSTORE_PASSWORD, content), "ssl.keystore")
                .keys(password(KEY_PASSWORD, content));
    }

    private KeyEntry ofPem(String chain, String chainSetting, Content content) throws InvalidKeysException {
        byte[] file = content.files.get(KEY_FILE);
        Optional<String> inline = set(INLINE_KEY);
        String keySetting = inline.isPresent() ? INLINE_KEY : file != null ? KEY_FILE : chainSetting;
        String key = inline.orElseGet(() -> file != null ? text(file) : chain);
        if (keySetting.equals(chainSetting) && !Pem.hasKey(chain))
            throw new InvalidKeysException(
                    chainSetting + " has no private key; add it there, or name its file with " + KEY_FILE);
        String password = password(KEY_PASSWORD, content);
        return KeyEntry.of(
                Pem.key(key, password != null ? password : password(KEYSTORE_PASSWORD, content), keySetting),
                Pem.certificates(chain, chainSetting),
                keySetting);
    }

    /// Empty when the settings name none.
    List<X509Certificate> authorities(Content content) throws InvalidKeysException {
        Optional<String> inline = set(INLINE_TRUSTED);
        if (inline.isPresent()) return Pem.certificates(inline.get(), INLINE_TRUSTED);
        byte[] store = content.files.get(TRUSTSTORE);
        if (store == null) return List.of();
        String type = type("ssl.truststore", store);
        if (type.equals("PEM")) return Pem.certificates(text(store), TRUSTSTORE);
        return KeyStoreFile.open(type, store, password("ssl.truststore.password", content), "ssl.truststore")
                .trusted();
    }

    private String type(String prefix, byte[] content) throws InvalidKeysException {
        Optional<String> named = set(prefix + ".type");
        if (named.isPresent() && !TYPES.contains(named.get().toUpperCase(Locale.ROOT)))
            throw new InvalidKeysException(
                    prefix + ".type " + named.get() + " is not supported; use " + String.join(", ", TYPES));
        return KeyStoreFile.typeOf(content)
                .or(() -> Pem.isPem(text(content)) ? Optional.of("PEM") : Optional.empty())
                .orElseThrow(() -> new InvalidKeysException(prefix + ".location: "
                        + set(prefix + ".location").orElse("")
                        + (content.length == 0 ? " is empty" : " is not a PEM, PKCS12, JKS or JCEKS file")));
    }

    private @Nullable String password(String setting, Content content) {
        byte[] file = content.files.get(PASSWORD_FILE);
        return set(setting)
                .orElseGet(() ->
                        file == null ? null : text(file).lines().findFirst().orElse(""));
    }

    private static String text(byte[] content) {
        return new String(content, StandardCharsets.UTF_8);
    }

    private Optional<String> set(String name) {
        return Optional.ofNullable(settings.get(name)).map(String::strip).filter(text -> !text.isEmpty());
    }
}

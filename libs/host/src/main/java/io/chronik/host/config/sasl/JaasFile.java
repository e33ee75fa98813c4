package io.chronik.host.config.sasl;

import io.chronik.host.config.ConfigProblem;
import io.chronik.host.text.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.URIParameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;

/// The server sections of the JAAS file that `java.security.auth.login.config` names. The JDK parses it, as it does for
/// Kafka, and replaces `${name}` with system properties. It is only data: no login module is loaded.
///
/// @param sections `KafkaServer` and `LISTENER.KafkaServer`, by name
record JaasFile(String path, Map<String, List<JaasEntry>> sections) {
    static final String PROPERTY = "java.security.auth.login.config";
    static final String SERVER = "KafkaServer";
    static final JaasFile NONE = new JaasFile("", Map.of());

    private static final int MAX_BYTES = 10 * 1024 * 1024;
    private static final Pattern SECTION = Pattern.compile("(?<![\\w.-])[\\w.-]*" + SERVER);
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[^}]*}");
    /// The parts of the JDK's messages that quote nothing of the file, which has passwords.
    private static final Pattern SYNTAX = Pattern.compile("Line ([\\d,.]+): expected \\[([^\\]]+)]");
    private static final Pattern UNEXPANDED = Pattern.compile("unable to expand property (.*)");

    /// `property` is a path or a `file:` URL, with or without the JDK's leading `=`.
    ///
    /// @throws ConfigProblem when the file cannot be read or parsed
    static JaasFile read(String property) {
        String path = property.replaceFirst("^=", "").replaceFirst("^file:(//)?", "");
        if (path.contains("://")) throw new ConfigProblem(PROPERTY + " must name a local file, not a URL");
        String text = text(path);
        Configuration parsed;
        try {
            parsed = Configuration.getInstance(
                    "JavaLoginConfig", new URIParameter(Path.of(path).toUri()));
        } catch (NoSuchAlgorithmException malformed) {
            throw problem(path, reason(String.valueOf(malformed.getCause()), text));
        }
        Map<String, List<JaasEntry>> sections = new TreeMap<>();
        // The JDK does not list the sections, but tells which of these candidates are sections.
        for (Matcher names = SECTION.matcher(text); names.find(); ) {
            AppConfigurationEntry[] entries = parsed.getAppConfigurationEntry(names.group());
            if (entries != null) sections.put(names.group(), modules(entries, path));
        }
        return new JaasFile(path, sections);
    }

    /// The name of the section that applies to `listener`: its own, or else `KafkaServer`.
    Optional<String> sectionOf(String listener) {
        String own = listener.toLowerCase(Locale.ROOT) + "." + SERVER;
        return Optional.of(sections.containsKey(own) ? own : SERVER).filter(sections::containsKey);
    }

    private static String text(String path) {
        try (InputStream in = TextFile.open(Path.of(path))) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) throw new IOException(path + ": it is larger than 10 MiB");
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigProblem(PROPERTY + ": cannot read the JAAS file " + e.getMessage());
        }
    }

    private static List<JaasEntry> modules(AppConfigurationEntry[] entries, String path) {
        List<JaasEntry> modules = new ArrayList<>();
        for (AppConfigurationEntry entry : entries) {
            Map<String, String> options = new TreeMap<>();
            entry.getOptions().forEach((name, value) -> options.put(name, String.valueOf(value)));
            options.forEach((name, value) -> {
                if (PLACEHOLDER.matcher(value).find()) throw problem(path, unexpanded("option " + name));
            });
            modules.add(new JaasEntry(entry.getLoginModuleName(), options));
        }
        return modules;
    }

    private static String reason(String ofJdk, String text) {
        Matcher syntax = SYNTAX.matcher(ofJdk);
        if (syntax.find())
            return "line " + syntax.group(1) + ": expected " + syntax.group(2)
                    + "; put values in double quotes, and end each module and each section with a semicolon";
        Matcher unexpanded = UNEXPANDED.matcher(ofJdk);
        if (unexpanded.find()) {
            int end = text.indexOf("${" + unexpanded.group(1)) + 1;
            return unexpanded("line " + text.substring(0, end).lines().count());
        }
        if (ofJdk.contains("expanded to empty value")) return "a ${...} placeholder names an empty system property";
        if (ofJdk.contains("multiple entries")) return "two sections have the same name; merge them";
        return "it is malformed; write sections as KafkaServer { MODULE required NAME=\"VALUE\"; };";
    }

    private static String unexpanded(String place) {
        return place + " has a ${...} placeholder that names no system property; set it with -Dname=value in"
                + " KAFKA_OPTS, or use listener.name.NAME.MECHANISM.sasl.jaas.config, where config providers work";
    }

    private static ConfigProblem problem(String path, String reason) {
        return new ConfigProblem("JAAS file " + path + " (" + PROPERTY + "): " + reason);
    }
}

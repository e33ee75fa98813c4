package io.chronik.cli.completion;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The supported shells. The constants are spelled as users type them.
public enum Shell {
    bash("bash-completion/completions/chronik"),
    zsh("zsh/site-functions/_chronik"),
    fish("fish/vendor_completions.d/chronik.fish");

    private static final String WORDS = "@WORDS@\n";

    private final String place;

    Shell(String place) {
        this.place = place;
    }

    /// The script's standard location under a `share` directory.
    Path place() {
        return Path.of(place);
    }

    /// The whole script.
    String script(Map<String, List<String>> words) {
        String cases = words.entrySet().stream()
                .map(entry -> branch(
                        entry.getKey(),
                        entry.getValue().stream().map(this::line).collect(Collectors.joining("\n"))))
                .collect(Collectors.joining());
        return template().replace(WORDS, cases);
    }

    /// Bash shows no descriptions.
    private String line(String line) {
        return this == bash ? line.replaceFirst("(.*?\\|.*?\\|).*", "$1") : line;
    }

    /// The case branch for one command. `lines` contains no single quotes.
    private String branch(String path, String lines) {
        return switch (this) {
            case bash, zsh -> "    '" + path + "') _chronik_words='" + lines + "' ;;\n";
            case fish -> "        case '" + path + "'\n            set -g __chronik_words '" + lines + "'\n";
        };
    }

    private String template() {
        try (InputStream in = Shell.class.getResourceAsStream("chronik." + name())) {
            if (in == null) {
                throw new IllegalStateException("the script for " + this + " is not in the jar");
            }
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.chronik.host.config.sasl;

import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// One login module entry in the syntax of `sasl.jaas.config`, parsed as Kafka parses it:
///
///     MODULE FLAG NAME="VALUE" NAME="VALUE" ... ;
///
/// It is only data: the module's class is never loaded.
public record JaasEntry(String module, Map<String, String> options) {
    /// The entry without the values, which are passwords.
    @Override
    public String toString() {
        return module + " " + options.keySet();
    }

    /// Says what is wrong without quoting the text, which has passwords.
    public static final class Malformed extends Exception {
        private static final long serialVersionUID = 1L;

        Malformed(String message) {
            super(message);
        }
    }

    private static final List<String> FLAGS = List.of("required", "requisite", "sufficient", "optional");

    public static JaasEntry parse(String text) throws Malformed {
        StreamTokenizer words = words(text);
        String module = next(words);
        if (module == null || isMark(words)) throw new Malformed("it names no login module");
        String flag = next(words);
        if (flag == null || isMark(words) || FLAGS.stream().noneMatch(flag::equalsIgnoreCase))
            throw new Malformed("`required` must follow the name of the login module");
        Map<String, String> options = options(words);
        if (next(words) != null) throw new Malformed("nothing may follow the semicolon");
        return new JaasEntry(module, options);
    }

    private static Map<String, String> options(StreamTokenizer words) throws Malformed {
        Map<String, String> options = new LinkedHashMap<>();
        while (true) {
            String name = next(words);
            if (name == null) throw new Malformed("it must end with a semicolon");
            if (words.ttype == ';') return options;
            if (isMark(words)) throw new Malformed("the name of an option is missing before =");
            if (next(words) == null || words.ttype != '=')
                throw new Malformed("option " + (options.size() + 1) + " has no = after its name");
            String value = next(words);
            if (value == null || isMark(words)) throw new Malformed("option " + (options.size() + 1) + " has no value");
            options.put(name, value);
        }
    }

    /// Words without quotes have letters, digits, `.`, `-`, `_` and `$`, and begin with no digit.
    private static StreamTokenizer words(String text) {
        StreamTokenizer words = new StreamTokenizer(new StringReader(text));
        for (char letter : new char[] {'-', '_', '$'}) words.wordChars(letter, letter);
        words.slashSlashComments(true);
        words.slashStarComments(true);
        return words;
    }

    /// Whether the current token is not a word.
    private static boolean isMark(StreamTokenizer words) {
        return words.sval == null;
    }

    /// Null at the end.
    private static @Nullable String next(StreamTokenizer words) {
        try {
            int kind = words.nextToken();
            if (kind == StreamTokenizer.TT_EOF) return null;
            return words.sval != null ? words.sval : "";
        } catch (IOException e) {
            throw new IllegalStateException("reading from a string cannot fail", e);
        }
    }
}

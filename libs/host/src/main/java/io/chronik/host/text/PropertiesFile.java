package io.chronik.host.text;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;

/// A file of `name=value` lines in the format of [Properties], with the line number of each entry. `problems` has a
/// sentence for each line that is evidently a mistake, naming the file, the line and the cause.
public record PropertiesFile(List<Entry> entries, List<String> problems) {
    private static final Pattern LINE_END = Pattern.compile("\r\n|[\r\n]");
    private static final Pattern NAME = Pattern.compile("[\\w.-]+");
    /// The end-of-file character that old DOS and Windows programs append.
    private static final Pattern END_OF_TEXT = Pattern.compile("\u001a[\u001a\\s]*\\z");

    /// `place` is the file and the line, for messages.
    public record Entry(String name, String value, String place) {}

    public PropertiesFile {
        entries = List.copyOf(entries);
        problems = List.copyOf(problems);
    }

    /// @throws IOException with a message that names the file and the cause
    public static PropertiesFile read(Path file) throws IOException {
        return parse(file.toString(), TextFile.readAnyway(file));
    }

    static PropertiesFile parse(String file, String text) {
        List<Entry> entries = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        String[] lines = LINE_END.split(END_OF_TEXT.matcher(text).replaceFirst(""), -1);
        for (int next = 0; next < lines.length; ) {
            String place = file + ", line " + (next + 1);
            StringBuilder entry = new StringBuilder(InvisibleCharacters.strip(lines[next++]));
            if (entry.isEmpty() || entry.charAt(0) == '#' || entry.charAt(0) == '!') continue;
            while (goesOn(lines[next - 1]) && next < lines.length)
                entry.append('\n').append(lines[next++]);
            readEntry(entry.toString(), place, entries, problems);
        }
        return new PropertiesFile(entries, problems);
    }

    /// Whether the line continues: it ends with an odd number of backslashes.
    private static boolean goesOn(String line) {
        int end = line.length();
        while (end > 0 && line.charAt(end - 1) == '\\') end--;
        return (line.length() - end) % 2 == 1;
    }

    private static void readEntry(String text, String place, List<Entry> entries, List<String> problems) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IOException | IllegalArgumentException e) {
            problems.add(place + ": four hexadecimal digits must follow \\u; write \\\\ for a backslash");
            return;
        }
        for (String written : properties.stringPropertyNames()) {
            Entry entry = new Entry(
                    InvisibleCharacters.strip(written),
                    InvisibleCharacters.strip(properties.getProperty(written)),
                    place);
            String both = entry.name() + entry.value();
            int control =
                    both.chars().filter(PropertiesFile::isControl).findFirst().orElse(-1);
            if (both.indexOf(TextFile.NO_TEXT) >= 0) problems.add(place + " is not in UTF-8; save the file as UTF-8");
            else if (control >= 0)
                problems.add("%s has the control character U+%04X; remove it".formatted(place, control));
            else if (!NAME.matcher(entry.name()).matches())
                problems.add(place + " is not name=value, as in num.partitions=3; a comment begins with #");
            else entries.add(entry);
        }
    }

    /// Line breaks and tabs are legitimate, for instance in certificates.
    private static boolean isControl(int character) {
        return Character.isISOControl(character) && !Character.isWhitespace(character);
    }
}

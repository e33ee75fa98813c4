package io.chronik.it.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// A command that a page shows: a whole `sh` block, or one `$` line of a `console` block with the output below it.
///
/// @param line where it starts in the page, from 1
record ShownCommand(int line, String script, List<String> output) {
    private static final String FENCE = "```";
    private static final String PROMPT = "$ ";
    private static final Set<String> SHELLS = Set.of("sh", "bash", "shell");

    /// What differs from run to run: spacing, what the page leaves out, ids, and numbers.
    private static final Pattern VARIABLE =
            Pattern.compile("(?<omitted> *(?:\\.\\.\\.|…) *)|(?<space> +)|(?<id>(?<![\\w-])[\\w-]{22}(?![\\w-]))|\\d+");

    static List<ShownCommand> parse(List<String> page) {
        List<ShownCommand> commands = new ArrayList<>();
        int next = 0;
        while (next < page.size()) {
            String opening = page.get(next++);
            if (!opening.strip().startsWith(FENCE)) continue;
            int start = next;
            while (next < page.size() && !page.get(next).strip().equals(FENCE)) next++;
            int indent = opening.indexOf(FENCE);
            List<String> block = page.subList(start, next++).stream()
                    .map(line -> line.replaceFirst("^ {0," + indent + "}", ""))
                    .toList();
            String language = opening.strip().substring(FENCE.length());
            if (SHELLS.contains(language)) {
                commands.add(new ShownCommand(start + 1, String.join("\n", block), List.of()));
            } else if (language.equals("console")) {
                commands.addAll(transcript(start + 1, block));
            }
        }
        return commands;
    }

    private static List<ShownCommand> transcript(int firstLine, List<String> block) {
        List<ShownCommand> commands = new ArrayList<>();
        int next = 0;
        while (next < block.size()) {
            int start = next++;
            if (!block.get(start).startsWith(PROMPT)) continue;
            while (next < block.size() && block.get(next - 1).matches(".*[\\\\|]")) next++;
            String script = String.join("\n", block.subList(start, next)).substring(PROMPT.length());
            int outputStart = next;
            while (next < block.size() && !block.get(next).startsWith(PROMPT)) next++;
            commands.add(new ShownCommand(firstLine + start, script, block.subList(outputStart, next)));
        }
        return commands;
    }

    /// Whether a line of `printed` is the line `shown`, apart from what differs from run to run.
    static boolean appears(String shown, String printed) {
        StringBuilder regex = new StringBuilder();
        String text = shown.strip();
        var variable = VARIABLE.matcher(text);
        int end = 0;
        while (variable.find()) {
            regex.append(Pattern.quote(text.substring(end, variable.start())));
            if (variable.group("omitted") != null) regex.append(".*");
            else if (variable.group("space") != null) regex.append(" +");
            else regex.append(variable.group("id") != null ? "[\\w-]{22}" : "\\d+");
            end = variable.end();
        }
        Pattern line = Pattern.compile(regex + Pattern.quote(text.substring(end)));
        return text.isEmpty() || printed.lines().map(String::strip).anyMatch(line.asMatchPredicate());
    }
}

package io.chronik.sql.cli;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// The statement from `start` to `end` in a script. Pure.
record ScriptStatement(String script, int start, int end) {
    private static final Pattern POSITION = Pattern.compile("\\(line (\\d{1,9}), column (\\d{1,9})\\)");

    String text() {
        return script.substring(start, end);
    }

    /// The node sees only the statement. This turns the position in its error message into one in the script.
    String locate(String message) {
        List<MatchResult> positions = POSITION.matcher(message).results().toList();
        if (positions.isEmpty()) return message;
        MatchResult position = positions.getLast();
        String before = script.substring(0, start);
        long line = Long.parseLong(position.group(1));
        long column = Long.parseLong(position.group(2));
        if (line == 1) column += start - before.lastIndexOf('\n') - 1;
        line += before.chars().filter(character -> character == '\n').count();
        return message.substring(0, position.start()) + "(line " + line + ", column " + column + ")"
                + message.substring(position.end());
    }
}

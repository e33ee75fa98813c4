package io.chronik.sql.cli;

import io.chronik.sql.message.SqlStats;
import java.io.PrintWriter;
import java.io.Writer;

/// One line on a terminal that is overwritten while a query runs. It needs no escape sequences.
final class ProgressLine {
    private static final long QUIET_MS = 500;

    private final PrintWriter terminal;
    private int shownLength;

    /// `terminal` must not escape the carriage return.
    ProgressLine(PrintWriter terminal) {
        this.terminal = terminal;
    }

    static ProgressLine hidden() {
        return new ProgressLine(new PrintWriter(Writer.nullWriter()));
    }

    void show(SqlStats stats, int screenWidth) {
        if (stats.elapsedMs() < QUIET_MS) return;
        String text = QueryReport.progress(stats);
        text = text.substring(0, Math.clamp(screenWidth - 1, 0, text.length()));
        terminal.print("\r" + text + " ".repeat(Math.max(0, shownLength - text.length())));
        terminal.flush();
        shownLength = Math.max(shownLength, text.length());
    }

    void clear() {
        if (shownLength == 0) return;
        // Two more for the ^C that the terminal may have echoed.
        terminal.print("\r" + " ".repeat(shownLength + 2) + "\r");
        terminal.flush();
        shownLength = 0;
    }
}

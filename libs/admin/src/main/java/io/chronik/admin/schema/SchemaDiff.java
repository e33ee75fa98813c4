package io.chronik.admin.schema;

import java.util.ArrayList;
import java.util.List;

/// Compares two texts line by line. Pure.
public final class SchemaDiff {
    /// Bounds time and memory. If the changed middle parts are larger, they are shown as one replaced block.
    private static final long MAX_TABLE_CELLS = 4_000_000;

    public enum Kind {
        SAME,
        REMOVED,
        ADDED
    }

    /// Line numbers start at 1, and are 0 in the text that lacks the line.
    public record Line(Kind kind, int oldNumber, int newNumber, String text) {}

    private final List<String> before;
    private final List<String> after;
    private final List<Line> lines = new ArrayList<>();
    private int oldIndex;
    private int newIndex;

    private SchemaDiff(String oldText, String newText) {
        before = oldText.lines().toList();
        after = newText.lines().toList();
    }

    /// All lines of both texts in order, removed lines before the added ones that replace them.
    public static List<Line> of(String oldText, String newText) {
        return new SchemaDiff(oldText, newText).compare();
    }

    private List<Line> compare() {
        int oldEnd = before.size();
        int newEnd = after.size();
        while (oldIndex < oldEnd && newIndex < newEnd && isSame(oldIndex, newIndex)) keep();
        while (oldIndex < oldEnd && newIndex < newEnd && isSame(oldEnd - 1, newEnd - 1)) {
            oldEnd--;
            newEnd--;
        }
        if ((long) (oldEnd - oldIndex + 1) * (newEnd - newIndex + 1) <= MAX_TABLE_CELLS) align(oldEnd, newEnd);
        while (oldIndex < oldEnd) remove();
        while (newIndex < newEnd) add();
        while (oldIndex < before.size()) keep();
        return List.copyOf(lines);
    }

    /// Follows a longest common subsequence until one of the texts is used up.
    private void align(int oldEnd, int newEnd) {
        // common[i][j] is the length of that subsequence for the last i old lines and the last j new lines.
        int[][] common = new int[oldEnd - oldIndex + 1][newEnd - newIndex + 1];
        for (int i = 1; i < common.length; i++) {
            for (int j = 1; j < common[i].length; j++) {
                common[i][j] = isSame(oldEnd - i, newEnd - j)
                        ? common[i - 1][j - 1] + 1
                        : Math.max(common[i - 1][j], common[i][j - 1]);
            }
        }
        while (oldIndex < oldEnd && newIndex < newEnd) {
            int i = oldEnd - oldIndex;
            int j = newEnd - newIndex;
            if (isSame(oldIndex, newIndex)) keep();
            else if (common[i - 1][j] >= common[i][j - 1]) remove();
            else add();
        }
    }

    private boolean isSame(int oldAt, int newAt) {
        return before.get(oldAt).equals(after.get(newAt));
    }

    private void keep() {
        lines.add(new Line(Kind.SAME, oldIndex + 1, newIndex + 1, before.get(oldIndex)));
        oldIndex++;
        newIndex++;
    }

    private void remove() {
        lines.add(new Line(Kind.REMOVED, oldIndex + 1, 0, before.get(oldIndex)));
        oldIndex++;
    }

    private void add() {
        lines.add(new Line(Kind.ADDED, 0, newIndex + 1, after.get(newIndex)));
        newIndex++;
    }
}

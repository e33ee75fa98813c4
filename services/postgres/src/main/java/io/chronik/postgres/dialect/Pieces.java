package io.chronik.postgres.dialect;

import io.chronik.postgres.syntax.SqlText;
import io.chronik.sql.syntax.SqlNames;
import java.util.List;

/// The terms of one level of brackets, which rewrites change in place.
record Pieces(SqlText sql, List<Piece> all) {
    int size() {
        return all.size();
    }

    Piece get(int index) {
        return all.get(index);
    }

    /// A view, through which changes reach this list.
    Pieces part(int first, int end) {
        return new Pieces(sql, all.subList(first, end));
    }

    /// Whether there is a piece at `index`, and it is one of `words`.
    boolean is(int index, String... words) {
        if (index < 0 || index >= all.size()) return false;
        Piece piece = all.get(index);
        if (piece.end() == piece.first() + 1) return sql.get(piece.first()).is(words);
        return !piece.term().isOperand()
                && List.of(words).contains(SqlNames.fold(piece.term().text().strip()));
    }

    void set(int index, String text) {
        all.set(index, all.get(index).with(text));
    }

    String text() {
        StringBuilder text = new StringBuilder();
        for (Piece piece : all) {
            String space = text.isEmpty() ? "" : sql.spaceBefore(piece.first());
            // A rewritten term can start with a letter where the original had a quote or a bracket.
            boolean touches = space.isEmpty()
                    && !text.isEmpty()
                    && sql.get(piece.first() - 1).isName()
                    && piece.term().isOperand()
                    && !piece.term().text().equals(sql.text(piece.first(), piece.end()));
            text.append(touches ? " " : space).append(piece.term().text());
        }
        return text.toString();
    }
}

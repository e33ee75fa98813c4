package io.chronik.postgres.dialect;

import io.chronik.postgres.syntax.SqlText;
import io.chronik.postgres.syntax.Token;
import io.chronik.sql.syntax.SqlNames;
import java.util.ArrayList;
import java.util.List;

/// Gives the columns of a SELECT the names that PostgreSQL would.
record SelectListNames(SqlText sql) {
    /// Returns the name of the first column, which is also that of a scalar subquery.
    String nameColumns(Pieces pieces, int afterSelect) {
        int first = pieces.is(afterSelect, "distinct", "all") ? afterSelect + 1 : afterSelect;
        if (pieces.is(first, "on")) first += 2;
        List<String> names = new ArrayList<>();
        for (int i = first; i <= pieces.size(); i++) {
            boolean isFrom = pieces.is(i, "from") && !(pieces.is(i - 1, "distinct") && pieces.is(i - 2, "is", "not"));
            boolean ends = i == pieces.size()
                    || (!pieces.is(i - 1, "as")
                            && (isFrom
                                    || (i > first
                                            && sql.endsClause(pieces.get(i).first()))));
            if (!ends && !pieces.is(i, ",")) continue;
            if (i > first) names.add(nameColumn(pieces.part(first, i)));
            if (ends) break;
            first = i + 1;
        }
        return names.isEmpty() ? Term.UNNAMED : names.getFirst();
    }

    private String nameColumn(Pieces item) {
        int last = item.size() - 1;
        Piece end = item.get(last);
        boolean isWord = end.end() == end.first() + 1 && sql.get(end.first()).isName();
        boolean hasAlias = item.is(last - 1, "as")
                || (isWord && last > 0 && item.get(last - 1).term().isOperand());
        if (item.size() == (!hasAlias ? 1 : item.is(1, "as") ? 3 : 2))
            item.get(0).term().object().ifPresent(object -> item.set(0, object.name()));
        if (hasAlias) {
            Token alias = sql.get(end.first());
            if (isWord && alias.kind() == Token.Kind.WORD)
                item.set(last, SqlNames.fold(end.term().text()));
            return alias.value();
        }
        for (int at = item.get(0).first(); at < end.end(); at++) {
            boolean isStar = sql.has(at, "*") && (at == item.get(0).first() || sql.has(at - 1, "."));
            if (isStar || sql.has(at, "columns", "(") || item.is(1, ":")) return Term.UNNAMED;
        }
        String name =
                last == 0 ? end.term().name() : item.is(1, "at time zone") && last == 2 ? "timezone" : Term.UNNAMED;
        boolean isColumn = last == 0
                && end.term().constant().isEmpty()
                && end.term().text().equals(sql.text(end.first(), end.end()))
                && sql.get(end.end() - 1).isName(name)
                && !sql.has(end.end() - 2, "::");
        if (!isColumn) item.set(last, item.get(last).term().text() + " AS " + SqlNames.quoted(name));
        return name;
    }
}

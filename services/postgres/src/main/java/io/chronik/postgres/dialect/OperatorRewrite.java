package io.chronik.postgres.dialect;

import io.chronik.postgres.syntax.SqlText;
import io.chronik.sql.message.SqlQuery.Argument;
import java.util.List;
import java.util.Set;

/// Rewrites what spans several terms of one level of brackets, such as operators and sort orders, and joins the terms.
final class OperatorRewrite {
    private static final Set<String> TYPE_FUNCTIONS = Set.of(
            "typinput", "typoutput", "typreceive", "typsend", "typmodin", "typmodout", "typanalyze", "typsubscript");

    private final SqlText sql;
    private final boolean readsTypes;
    private final UntypedLiterals literals;

    /// @param arguments grows by the parameters that the rewrite adds
    OperatorRewrite(SqlText sql, List<Argument> arguments) {
        this.sql = sql;
        this.readsTypes = sql.names().contains("pg_type");
        this.literals = new UntypedLiterals(sql, arguments);
    }

    Term join(List<Piece> terms) {
        Pieces pieces = new Pieces(sql, terms);
        for (int i = 0; i < pieces.size(); i++) rewrite(pieces, i);
        if (pieces.size() == 1) return pieces.get(0).term();
        String name = Term.UNNAMED;
        for (int i = pieces.size() - 1; i >= 0; i--)
            if (pieces.is(i, "select")) name = new SelectListNames(sql).nameColumns(pieces, i + 1);
        return Term.operand(pieces.text(), name);
    }

    private void rewrite(Pieces pieces, int i) {
        Term term = pieces.get(i).term();
        boolean hasNext = i + 1 < pieces.size();
        if (pieces.is(i, "/") && i > 0) divide(pieces, i);
        else if (pieces.is(i, "~") && pieces.is(i - 1, "~") && !pieces.is(i + 1, "~"))
            PatternOperators.likeOperator(pieces, i);
        else if (pieces.is(i, "desc") && i > 0 && !pieces.is(i - 1, "as") && !pieces.is(i + 1, "nulls"))
            pieces.set(i, "DESC NULLS FIRST");
        else if (hasNext && pieces.is(i, "like", "ilike")) PatternOperators.like(pieces, i + 1);
        else if (hasNext && pieces.is(i, "to") && pieces.is(i - 1, "similar")) PatternOperators.similar(pieces, i + 1);
        else if (hasNext && pieces.is(i, "any", "some", "all") && pieces.is(i - 1, "=", "<", ">"))
            literals.rewriteQuantified(pieces, i);
        else if (isNoFunction(pieces, i)) pieces.set(i, "'-'");
        else if (term.isUntyped() && term.value().isPresent())
            literals.rewrite(pieces, i, term.value().get());
    }

    /// Whether this compares with the oid of no function, as in `typreceive != 0`. The catalog has a `regproc` as its
    /// text, which is `-` for the OID 0.
    private boolean isNoFunction(Pieces pieces, int at) {
        if (!readsTypes || !pieces.get(at).term().text().equals("0") || !pieces.is(at - 1, "=", ">")) return false;
        int column = pieces.is(at - 2, "!", "<") ? at - 3 : at - 2;
        return column >= 0 && TYPE_FUNCTIONS.contains(pieces.get(column).term().name());
    }

    /// The engine's `//` divides integers as PostgreSQL does, and other numbers as `/` does. It takes no intervals.
    private static void divide(Pieces pieces, int at) {
        Term left = pieces.get(at - 1).term();
        boolean isInterval = (left.name().equals("age") && left.text().matches("(?is)\\(*age\\(.*"))
                || left.text().matches("(?is)\\(*(interval\\s*'[^']*'\\s*\\w*|CAST\\(.* AS interval\\))\\)*");
        if (!isInterval && !pieces.is(at - 1, "/") && !pieces.is(at + 1, "/")) pieces.set(at, "//");
    }
}

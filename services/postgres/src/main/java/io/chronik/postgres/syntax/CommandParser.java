package io.chronik.postgres.syntax;

import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import io.chronik.sql.syntax.SqlNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;

/// Recognizes the statements about sessions, transactions and cursors, and rejects writes. The rest are queries.
public final class CommandParser {
    private static final Set<String> WRITES = Set.of(
            "insert",
            "update",
            "delete",
            "merge",
            "create",
            "drop",
            "alter",
            "truncate",
            "grant",
            "revoke",
            "comment",
            "vacuum",
            "analyze",
            "reindex",
            "cluster",
            "refresh",
            "import",
            "reassign");
    private static final Set<String> TRANSACTION_MODES = Set.of(
            "isolation",
            "level",
            "serializable",
            "repeatable",
            "read",
            "committed",
            "uncommitted",
            "write",
            "only",
            "not",
            "deferrable",
            ",");

    private final SqlText sql;
    private int at = 1;

    private CommandParser(SqlText sql) {
        this.sql = sql;
    }

    /// @throws PgError for a write, or for a statement that is malformed or not supported
    public static PgCommand parse(SqlText statement) {
        CommandParser parser = new CommandParser(statement);
        PgCommand command = parser.command();
        if (parser.at < statement.size()) throw parser.unexpected();
        return command;
    }

    private PgCommand command() {
        String verb = sql.get(0).kind() == Token.Kind.WORD ? sql.get(0).value() : "";
        if (WRITES.contains(verb)) throw readOnly(verb);
        return switch (verb) {
            case "begin", "start" -> {
                take("work", "transaction");
                yield new PgCommand.Begin(transactionModes());
            }
            case "commit", "end" -> end(true);
            case "rollback", "abort" -> end(false);
            case "savepoint" -> new PgCommand.Savepoint(name());
            case "release" -> new PgCommand.Release(savepoint());
            case "set" -> set();
            case "reset" ->
                take("all")
                        ? new PgCommand.ResetAll()
                        : new PgCommand.Assign(setting(), Optional.empty(), false, "RESET");
            case "show" -> show();
            case "discard" -> {
                expect("all", "plans", "sequences", "temp", "temporary");
                yield new PgCommand.Discard(sql.get(1).value().toUpperCase(Locale.ROOT));
            }
            case "deallocate" -> {
                take("prepare");
                yield new PgCommand.Deallocate(nameOrAll());
            }
            case "declare" -> declare();
            case "fetch", "move" -> fetch(verb.equals("move"));
            case "close" -> new PgCommand.Close(nameOrAll());
            case "copy" -> copy();
            case "prepare", "execute" ->
                throw unsupported(
                        "PREPARE and EXECUTE are not supported as SQL; use the prepared statements of your driver");
            case "unlisten" -> {
                if (!take("*")) name();
                yield new PgCommand.Unlisten();
            }
            case "listen", "notify", "lock", "do", "call" ->
                throw unsupported(verb.toUpperCase(Locale.ROOT) + " is not supported");
            default -> query(0, sql.size());
        };
    }

    private PgCommand.Query query(int first, int end) {
        for (int i = first; i < end; i++) {
            boolean updates = sql.get(i - 1).is("(", ")") && sql.has(i, "update") && sql.has(i + 2, "set");
            boolean deletes = sql.get(i - 1).is("(", ")") && sql.has(i, "delete", "from");
            if (updates || deletes || sql.has(i, "insert", "into"))
                throw readOnly(sql.get(i).value());
        }
        if (sql.has(first, "select") && sql.find(first, end, "into") < end) throw readOnly("select into");
        at = end;
        return new PgCommand.Query(sql.text(first, at));
    }

    private PgCommand copy() {
        if (sql.find(1, sql.size(), "from") < sql.size()) throw readOnly("copy from");
        Map<String, List<String>> options = new HashMap<>();
        if (take("binary")) options.put("format", List.of("binary"));
        PgCommand.Query query = take("(") ? copiedQuery() : copiedTable();
        expect("to");
        if (sql.get(at).isString() || sql.has(at, "program"))
            throw unsupported("COPY can only write to STDOUT; for a file on your machine, use \\copy in psql");
        expect("stdout");
        take("with");
        if (take("(")) {
            do addOption(options, name(), sql.get(at).is(",", ")") ? List.of() : optionValues());
            while (take(","));
            expect(")");
        } else while (at < sql.size()) addOlderOption(options);
        return new PgCommand.Copy(query, CopyFormat.of(options));
    }

    private PgCommand.Query copiedQuery() {
        int close = sql.after(at - 1) - 1;
        if (close <= at) throw unexpected();
        PgCommand.Query query = query(at, close);
        expect(")");
        return query;
    }

    private PgCommand.Query copiedTable() {
        StringJoiner table = new StringJoiner(".");
        do table.add(nameAsWritten());
        while (take("."));
        StringJoiner columns = new StringJoiner(", ").setEmptyValue("*");
        if (take("(")) {
            do columns.add(nameAsWritten());
            while (take(","));
            expect(")");
        }
        return new PgCommand.Query("SELECT " + columns + " FROM " + table);
    }

    /// Parses an option as in `CSV HEADER DELIMITER AS ';'`, without brackets.
    private void addOlderOption(Map<String, List<String>> options) {
        if (take("csv", "binary"))
            addOption(options, "format", List.of(sql.get(at - 1).value()));
        else if (take("header")) addOption(options, "header", List.of());
        else if (takeAll("force", "quote")) addOption(options, "force_quote", take("*") ? List.of("*") : names());
        else {
            expect("delimiter", "null", "quote", "escape", "encoding");
            String name = sql.get(at - 1).value();
            take("as");
            addOption(options, name, List.of(value()));
        }
    }

    private static void addOption(Map<String, List<String>> options, String name, List<String> values) {
        if (options.put(name, values) != null)
            throw new PgError(SqlState.SYNTAX_ERROR, "the COPY option " + name + " is given twice");
    }

    private List<String> optionValues() {
        if (!take("(")) return List.of(take("*") ? "*" : value());
        List<String> names = names();
        expect(")");
        return names;
    }

    private List<String> names() {
        List<String> names = new ArrayList<>();
        do names.add(name());
        while (take(","));
        return names;
    }

    private String nameAsWritten() {
        name();
        return sql.text(at - 1, at);
    }

    private boolean transactionModes() {
        while (TRANSACTION_MODES.contains(sql.get(at).value())) at++;
        return sql.contains("serializable") || sql.contains("repeatable");
    }

    private PgCommand end(boolean commits) {
        take("work", "transaction");
        if (!commits && take("to")) return new PgCommand.RollbackTo(savepoint());
        if (!take("and")) return new PgCommand.End(commits, false);
        boolean chains = !take("no");
        expect("chain");
        return new PgCommand.End(commits, chains);
    }

    private String savepoint() {
        if (at + 1 < sql.size()) take("savepoint");
        return name();
    }

    private PgCommand set() {
        boolean isLocal = take("local");
        take("session");
        if (take("characteristics")) expect("as");
        if (take("transaction")) return new PgCommand.SetTransaction(transactionModes());
        if (take("role", "authorization"))
            throw unsupported("a session cannot change its user; connect as the other user");
        boolean isZone = sql.has(at, "time", "zone");
        String name = take("names") ? "client_encoding" : take("schema") ? "search_path" : setting();
        if (!take("to", "=") && !isZone && !sql.get(at - 1).is("names", "schema")) throw unexpected();
        if (take("default") || (isZone && take("local")))
            return new PgCommand.Assign(name, Optional.empty(), isLocal, "SET");
        StringJoiner values = new StringJoiner(", ");
        do values.add(name.equals("search_path") ? quotedIfNeeded(value()) : value());
        while (take(","));
        return new PgCommand.Assign(name, Optional.of(values.toString()), isLocal, "SET");
    }

    private static String quotedIfNeeded(String name) {
        return name.matches("[a-z_][a-z0-9_]*") ? name : SqlNames.quoted(name);
    }

    private String value() {
        String sign = take("-", "+") ? sql.get(at - 1).value() : "";
        Token value = sql.get(at);
        if (value.kind() == Token.Kind.SYMBOL || value.kind() == Token.Kind.PARAMETER) throw unexpected();
        at++;
        return sign + value.value();
    }

    /// `SHOW TABLES` and `SHOW ALL TABLES` are the engine's.
    private PgCommand show() {
        if (sql.contains("tables")) return query(0, sql.size());
        return new PgCommand.Show(take("all") ? Optional.empty() : Optional.of(setting()));
    }

    private String setting() {
        if (takeAll("time", "zone")) return "timezone";
        if (takeAll("transaction", "isolation", "level")) return "transaction_isolation";
        if (takeAll("session", "authorization")) return "session_authorization";
        StringJoiner name = new StringJoiner(".");
        do name.add(name());
        while (take("."));
        return name.toString();
    }

    private PgCommand declare() {
        String name = name();
        boolean isBinary = false;
        while (!take("cursor")) {
            if (take("scroll")) throw unsupported("a cursor can only move forward; declare it without SCROLL");
            if (take("binary")) isBinary = true;
            else if (!takeAll("no", "scroll")) expect("insensitive", "asensitive");
        }
        boolean isHeld = takeAll("with", "hold");
        takeAll("without", "hold");
        expect("for");
        if (at == sql.size()) throw unexpected();
        return new PgCommand.Declare(name, isBinary, isHeld, query(at, sql.size()));
    }

    private PgCommand fetch(boolean skips) {
        if (at + 1 < sql.size() && take("prior", "first", "last", "absolute", "relative", "backward"))
            throw unsupported("a cursor can only move forward; use NEXT, FORWARD or ALL");
        take("next", "forward");
        long rowCount = take("all") ? Long.MAX_VALUE : 1;
        if (sql.get(at).kind() == Token.Kind.NUMBER) {
            if (!sql.get(at).value().matches("\\d{1,18}")) throw unexpected();
            rowCount = Long.parseLong(sql.get(at++).value());
        }
        take("from", "in");
        return new PgCommand.Fetch(name(), rowCount, skips);
    }

    private Optional<String> nameOrAll() {
        return take("all") ? Optional.empty() : Optional.of(name());
    }

    private String name() {
        if (!sql.get(at).isName() || sql.get(at).value().isEmpty()) throw unexpected();
        return sql.get(at++).value();
    }

    private boolean take(String... alternatives) {
        if (!sql.get(at).is(alternatives)) return false;
        at++;
        return true;
    }

    private boolean takeAll(String... sequence) {
        if (!sql.has(at, sequence)) return false;
        at += sequence.length;
        return true;
    }

    private void expect(String... alternatives) {
        if (!take(alternatives)) throw unexpected();
    }

    private PgError unexpected() {
        return new PgError(
                SqlState.SYNTAX_ERROR,
                "syntax error at " + (at < sql.size() ? '"' + sql.text(at, at + 1) + '"' : "the end of the statement"));
    }

    private static PgError readOnly(String verb) {
        return new PgError(
                SqlState.READ_ONLY,
                "cannot run " + verb.toUpperCase(Locale.ROOT)
                        + ": this port is read-only; write to a topic with a Kafka producer");
    }

    private static PgError unsupported(String message) {
        return new PgError(SqlState.FEATURE_NOT_SUPPORTED, message);
    }
}

package io.chronik.postgres.session;

import static java.util.Objects.requireNonNull;

import io.chronik.base.TimeUnits;
import io.chronik.metadata.config.Printable;
import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import io.chronik.sql.syntax.SqlNames;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The settings of a session at one moment. Immutable, so a transaction can go back to earlier ones.
record SessionSettings(SortedMap<String, String> values) {
    /// The client is told whenever one of these changes.
    static final List<String> REPORTED = List.of(
            "application_name",
            "client_encoding",
            "DateStyle",
            "default_transaction_read_only",
            "integer_datetimes",
            "IntervalStyle",
            "is_superuser",
            "server_encoding",
            "server_version",
            "session_authorization",
            "standard_conforming_strings",
            "TimeZone");

    private static final int MAX_PATH_LENGTH = 1_000;
    private static final Pattern TIME = Pattern.compile("(\\d{1,10}) {0,10}(ms|s|min|h|d)?");
    private static final Pattern OFFSET = Pattern.compile("(?i)(GMT|UTC)?([+-]?)(\\d{1,2})(?::(\\d\\d))?");
    private static final List<String> LEVELS = List.of("debug", "log", "info", "notice", "warning", "error");

    /// @param warning why the setting has no effect
    record Change(SessionSettings settings, Optional<String> warning) {}

    static SessionSettings defaults(String user) {
        SortedMap<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        """
        application_name=
        bytea_output=hex
        client_encoding=UTF8
        client_min_messages=notice
        DateStyle=ISO, MDY
        default_table_access_method=heap
        default_transaction_isolation=read committed
        default_transaction_read_only=on
        extra_float_digits=1
        integer_datetimes=on
        IntervalStyle=postgres
        is_superuser=off
        jit=off
        max_identifier_length=249
        max_index_keys=32
        search_path=public
        server_encoding=UTF8
        server_version=15.0 (Chronik)
        server_version_num=150000
        standard_conforming_strings=on
        statement_timeout=0
        TimeZone=UTC
        transaction_isolation=read committed
        transaction_read_only=on
        """.lines().map(line -> line.split("=", 2)).forEach(pair -> values.put(pair[0], pair[1]));
        values.put("session_authorization", user);
        return new SessionSettings(Collections.unmodifiableSortedMap(values));
    }

    String get(String name) {
        return requireNonNull(values.get(name));
    }

    /// @throws PgError if the value is not valid
    Change with(String name, String value) {
        if (!values.containsKey(name))
            return new Change(this, Optional.of("the setting " + name + " is unknown here, and has no effect"));
        String lower = SqlNames.fold(value.strip());
        String accepted = switch (name.toLowerCase(Locale.ROOT)) {
            case "application_name" -> Printable.text(value.substring(0, Math.min(63, value.length())));
            case "timezone" -> zone(value.strip());
            case "statement_timeout" -> timeMs(lower) == 0 ? "0" : lower.matches("\\d+") ? lower + "ms" : lower;
            case "client_min_messages" -> checked(LEVELS.contains(lower), lower, name, "use one of " + LEVELS);
            // SQL_ASCII asks for no conversion.
            case "client_encoding" ->
                lower.equals("sql_ascii")
                        ? "SQL_ASCII"
                        : checked(lower.matches("'?(utf[-_]?8|unicode)'?"), "UTF8", name, "only UTF8 is supported");
            case "extra_float_digits" -> lower.matches("[123]") ? lower : null;
            case "datestyle" -> lower.matches("iso(, *mdy)?") ? get(name) : null;
            case "search_path" -> checked(value.length() <= MAX_PATH_LENGTH, value, name, "it is too long");
            default -> get(name).equalsIgnoreCase(lower.equals("true") ? "on" : lower) ? get(name) : null;
        };
        if (accepted == null)
            return new Change(this, Optional.of("the setting " + name + " cannot be changed, and stays " + get(name)));
        SortedMap<String, String> changed = new TreeMap<>(values);
        changed.put(name, accepted);
        return new Change(new SessionSettings(Collections.unmodifiableSortedMap(changed)), Optional.empty());
    }

    /// 0 for none.
    long statementTimeoutMs() {
        return timeMs(get("statement_timeout"));
    }

    boolean shows(String level) {
        return LEVELS.indexOf(level) >= LEVELS.indexOf(get("client_min_messages"));
    }

    private static long timeMs(String value) {
        Matcher time = TIME.matcher(value);
        checked(time.matches(), value, "statement_timeout", "write it as 500, '500ms', '30s' or '2min'");
        long unitMs = TimeUnits.lengthMs(String.valueOf(time.group(2))).orElse(1L);
        return Math.min(Integer.MAX_VALUE, Long.parseLong(time.group(1)) * unitMs);
    }

    /// A plain number counts hours east of Greenwich. Any other offset counts west, as in POSIX and in `Etc/GMT+2`.
    private static String zone(String value) {
        Matcher offset = OFFSET.matcher(value);
        if (offset.matches()) {
            boolean isEast = offset.group(2).equals("-") != (offset.group(1) == null && offset.group(4) == null);
            int hours = Integer.parseInt(offset.group(3));
            String minutes = offset.group(4) == null ? "00" : offset.group(4);
            checked(
                    hours <= (isEast ? 14 : 12) && minutes.compareTo("60") < 0,
                    value,
                    "TimeZone",
                    "the offset is out of range");
            if (minutes.equals("00")) return hours == 0 ? "UTC" : "Etc/GMT" + (isEast ? "-" : "+") + hours;
            return "GMT" + (isEast ? "+" : "-") + (hours < 10 ? "0" : "") + hours + ":" + minutes;
        }
        Optional<String> known = ZoneId.getAvailableZoneIds().stream()
                .filter(value::equalsIgnoreCase)
                .findFirst();
        return checked(known.isPresent(), known.orElse(value), "TimeZone", "use a name such as UTC or Europe/Berlin");
    }

    private static String checked(boolean isValid, String value, String name, String advice) {
        if (!isValid) throw new PgError(SqlState.INVALID_PARAMETER_VALUE, "invalid value for " + name + ": " + advice);
        return value;
    }
}

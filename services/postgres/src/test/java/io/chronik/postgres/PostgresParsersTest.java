package io.chronik.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.postgres.catalog.Catalog;
import io.chronik.postgres.catalog.SessionFacts;
import io.chronik.postgres.catalog.Translation;
import io.chronik.postgres.syntax.CommandParser;
import io.chronik.postgres.syntax.PgCommand;
import io.chronik.postgres.syntax.SqlText;
import io.chronik.postgres.types.Arguments;
import io.chronik.postgres.types.ArrayText;
import io.chronik.postgres.types.Cells;
import io.chronik.postgres.types.PgType;
import io.chronik.postgres.wire.PgError;
import io.chronik.sql.message.SqlColumn;
import io.chronik.sql.message.SqlQuery.Argument;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PostgresParsersTest {
    private static final int SCALE = Integer.getInteger("test.scale", 1);
    private static final List<String> STATEMENTS = List.of(
            "SET LOCAL TIME ZONE -5; SET a . b TO 'x' , y; SHOW TRANSACTION ISOLATION LEVEL; ROLLBACK TO SAVEPOINT a",
            "DECLARE c BINARY NO SCROLL CURSOR WITH HOLD FOR SELECT $1; FETCH FORWARD 10 FROM c; CLOSE ALL; COMMIT AND NO CHAIN",
            "WITH a AS ( SELECT E'\\x41\\'' , $q$;$q$ /* /* ; */ */ ) SELECT version ( ) , '{1,\"a\"}' :: int [ ] FROM a",
            "SELECT pg_catalog . format_type ( a , b ) , quote_ident ( c ) FROM pg_catalog . pg_attribute , pg_type WHERE attrelid = 't' :: regclass"
                    + " AND relname OPERATOR ( pg_catalog . ~~ ) $2 COLLATE pg_catalog . default",
            "SELECT DISTINCT ON ( a ) CASE WHEN a SIMILAR TO 'a%' ESCAPE '#' THEN j #>> '{a,0}' END , CAST ( $1 AS numeric ( 3 ) ) , format ( '%2$s' , 1 , 2 ) ,"
                    + " extract ( second FROM t ) , sum ( a ) OVER w / 2 FROM unnest ( b ) u WHERE a <> ALL ( '{1}' ) AND b LIKE c || d ORDER BY 1 DESC",
            "SELECT x AS y FROM ( SELECT count ( * ) FROM pg_index ) JOIN pg_policy ON true UNION ALL SELECT parse_ident ( 'a.b' ) FROM pg_proc");

    private final List<String> described = new ArrayList<>();
    private String searchPath = "public";

    @Test
    void semicolonsInStringsNamesAndCommentsDoNotSplit() {
        assertThat(SqlText.of("SELECT ';''', \";\", E'\\';', $a$;$a$ /* /* ; */ ; */ -- ;\n;; SELECT 2")
                        .statements())
                .hasSize(2);
    }

    @Test
    void whatOnlyTheEngineKnowsKeepsItsText() {
        String text =
                "SELECT * EXCLUDE (a), name, t.version, {'a': 1.5e3} AS s /* version() */ FROM my.topic t WHERE t.pg_type >= 7 // $1";
        assertThat(translate(SqlText.of(text))).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            t       | information_schema.columns WHERE table_name = 't'
            t       | information_schema.columns WHERE table_name IN ($1::text, 'x') AND (a OR b)
            other t | information_schema.columns WHERE table_name = 't' OR true
            other t | information_schema.columns WHERE NOT table_name = 't'
            other t | information_schema.columns WHERE table_name = ANY('{t,other}')
            other t | information_schema.columns a, information_schema.columns b WHERE a.table_name = 't'
            t       | pg_attribute WHERE attrelid = 'latest.t'::regclass
            t       | pg_class c JOIN pg_attribute a ON c.oid = a.attrelid WHERE c.relname LIKE 't%'
            t       | pg_catalog.pg_class LEFT JOIN pg_catalog.pg_attribute ON pg_catalog.pg_class.oid = pg_catalog.pg_attribute.attrelid WHERE pg_catalog.pg_class.relname IN ($1::VARCHAR)
            ``      | pg_constraint c JOIN pg_attribute a ON conrelid = attrelid WHERE ("c"."contype" = 'f'::char)
            other t | pg_class c, pg_attribute a WHERE c.relname = 't'
            other t | pg_attribute LEFT JOIN pg_index ON indrelid = attrelid
            ``      | pg_attribute, pg_index i WHERE attrelid = i.indrelid
            ``      | pg_type t, (SELECT 1 FROM pg_attribute JOIN pg_class c ON attrelid = c.oid WHERE c.reltype = t.oid)
            """)
    void onlyTheColumnsThatACatalogQueryNeedsAreLoaded(String topics, String from) {
        translate(SqlText.of("SELECT * FROM " + from));
        assertThat(String.join(" ", described)).isEqualTo(topics);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT a, b FROM @t, @my.topic JOIN public.t ON a IS DISTINCT FROM b, @\"U\" ORDER BY a, b",
                "WITH t AS (SELECT * FROM @t), u AS (TABLE t) SELECT * FROM t, u, (@v JOIN @w USING (a, b))",
                "WITH RECURSIVE r AS (SELECT * FROM @t UNION SELECT * FROM r) SELECT trim(a FROM b) AS c FROM r",
                "SELECT * FROM (WITH t AS (VALUES (1), (2)) TABLE t), @t, range(3) WHERE a IN (SELECT a FROM @u)",
                "DESCRIBE @t"
            })
    void theSearchPathAppliesToEachTopicWithoutASchema(String query) {
        searchPath = "missing, LATEST, public";
        assertThat(translate(SqlText.of(query.replace("@", "")))).isEqualTo(query.replace("@", "latest."));
    }

    @Test
    void nanosecondsAreKeptInTextAndRejectedInBinary() {
        Map.of(
                        "TIMESTAMP_NS",
                        "2026-01-01 00:00:00.123456789",
                        "TIMESTAMPTZ_NS",
                        "2026-01-01 00:00:00.000000001+01",
                        "TIME_NS",
                        "23:59:59.999999999")
                .forEach((type, cell) -> {
                    assertThat(Cells.encode(PgType.ofEngine(type), cell, false))
                            .asString(UTF_8)
                            .isEqualTo(cell);
                    assertThatThrownBy(() -> roundTrip(type, cell)).hasMessageContaining("nanoseconds");
                });
        assertThat(roundTrip("TIMESTAMP_NS", "2026-01-01 00:00:00.123456000")).isEqualTo("2026-01-01 00:00:00.123456");
        assertThat(roundTrip("TIMESTAMPTZ_NS", "infinity")).isEqualTo("infinity");
        assertThat(roundTrip("TIME_NS", "24:00:00")).isEqualTo("24:00:00.000000");
    }

    @Test
    @Tag("slow")
    void damagedStatementsFailOnlyWithErrorsForTheClient() {
        Random random = new Random(1);
        List<String> words = List.of(String.join(" ", STATEMENTS).split(" ", -1));
        for (String valid : STATEMENTS) {
            parse(valid);
            for (int end = 0; end < valid.length(); end++) {
                String start = valid.substring(0, end);
                tolerate(() -> parse(start));
            }
            for (int round = 0; round < 500 * SCALE; round++) {
                String[] parts = valid.split(" ", -1);
                for (int i = 0; i < 2; i++)
                    parts[random.nextInt(parts.length)] = words.get(random.nextInt(words.size()));
                tolerate(() -> parse(String.join(" ", parts)));
            }
        }
        assertThatThrownBy(() -> parse("SELECT " + "quote_ident(".repeat(5_000) + ")".repeat(5_000)))
                .isInstanceOf(PgError.class);
    }

    @Test
    void damagedParametersFailOnlyWithErrorsForTheClient() {
        Random random = new Random(2);
        byte[] alphabet = "{}\",\\x0 19.-eBC\0\0\0\0\1\177".getBytes(UTF_8);
        for (PgType type : PgType.all()) {
            for (int round = 0; round < 200 * SCALE; round++) {
                byte[] value = new byte[random.nextInt(26)];
                for (int i = 0; i < value.length; i++) value[i] = alphabet[random.nextInt(alphabet.length)];
                if (round % 3 == 0) random.nextBytes(value);
                tolerate(() -> Arguments.of(Optional.of(type), Optional.of(value), true));
                tolerate(() -> Arguments.of(Optional.of(type), Optional.of(value), false));
                tolerate(() -> ArrayText.toEngine("{" + new String(value, UTF_8) + "}"));
            }
        }
    }

    @Test
    void valuesSurviveTheBinaryFormat() {
        Random random = new Random(3);
        for (int round = 0; round < 500 * SCALE; round++) {
            BigInteger digits =
                    new BigInteger(random.nextInt(120), random).multiply(BigInteger.valueOf(random.nextInt(-1, 2)));
            String number = new BigDecimal(digits, random.nextInt(20)).toPlainString();
            assertThat(roundTrip("DECIMAL(38,19)", number)).isEqualTo(number);
        }
        assertThat(roundTrip("DATE", "0044-03-15 (BC)")).isEqualTo("0044-03-15 (BC)");
        assertThat(roundTrip("TIMESTAMP", "-infinity")).isEqualTo("-infinity");
        assertThat(roundTrip("TIMESTAMP WITH TIME ZONE", "1970-01-01 05:00:00.5+05:30"))
                .isEqualTo("1969-12-31 23:30:00.500000+00");
        assertThat(roundTrip("INTERVAL", "-1 year -2 months 3 days -100:00:00.5"))
                .isEqualTo("-14 months 3 days -360000500000 microseconds");
        assertThat(roundTrip("VARCHAR[]", "[\"a\\\"\",null,\"NULL\"]")).isEqualTo("[\"a\\\"\",NULL,\"NULL\"]");
    }

    @Test
    void aNumericOfThousandsOfDigitsIsRejectedEvenIfADoubleHoldsIt() {
        var numeric = Optional.of(PgType.ofEngine("DECIMAL(38,19)"));
        String longest = "1." + "0".repeat(3_998);

        assertThat(Arguments.of(numeric, Optional.of(longest.getBytes(UTF_8)), false)
                        .text())
                .contains(longest);
        assertThatThrownBy(() -> Arguments.of(numeric, Optional.of((longest + "0").getBytes(UTF_8)), false))
                .hasMessageContaining("send it as float8");
    }

    private static String roundTrip(String engineType, String cell) {
        PgType type = PgType.ofEngine(engineType);
        return Arguments.of(Optional.of(type), Optional.of(Cells.encode(type, cell, true)), true)
                .text()
                .orElseThrow();
    }

    private void parse(String text) {
        for (SqlText statement : SqlText.of(text).statements()) {
            if (CommandParser.parse(statement) instanceof PgCommand.Query) translate(statement);
        }
    }

    private String translate(SqlText sql) {
        List<Argument> arguments =
                Collections.nCopies(sql.parameterCount(), new Argument(Optional.empty(), Optional.of("t")));
        SessionFacts session = new SessionFacts(
                "chronik", "alice", 1, new TreeMap<>(Map.of("server_version", "15.0", "search_path", searchPath)));
        return Translation.of(
                        sql,
                        arguments,
                        session,
                        new Catalog.Topics() {
                            @Override
                            public List<String> names() {
                                return List.of("t", "other");
                            }

                            @Override
                            public Map<String, List<SqlColumn>> columns(List<String> topics) {
                                described.addAll(topics);
                                return Map.of("t", List.of(new SqlColumn("n", "BIGINT")));
                            }
                        },
                        true)
                .text();
    }

    private static void tolerate(Runnable parser) {
        try {
            parser.run();
        } catch (PgError expected) {
            assertThat(expected.getMessage()).isNotBlank();
        }
    }

    @Test
    void aNumericParameterIsNeverRounded() {
        for (String exact : List.of("9".repeat(38), "1" + "0".repeat(60), "0.5" + "0".repeat(60)))
            assertThat(roundTrip("DECIMAL(38,0)", exact)).isEqualTo(exact);

        assertThatThrownBy(() -> roundTrip("DECIMAL(38,0)", "9".repeat(39))).hasMessageContaining("38 digits");
    }
}

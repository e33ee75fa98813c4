package io.chronik.sql.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SqlScriptTest {
    private static final List<String> PIECES = List.of(
            "'", "\"", ";", "--", "/*", "*/", "$$", "$a$", "$1", "e'", "\\", "\n", " ", "FROM ", "t", ".", "😀");

    @Test
    void semicolonsInQuotesAndCommentsDoNotEndAStatement() {
        String first = "SELECT ';', 'it''s;', E'\\';', $x$;$x$, \"a;\"\"\" /* ; /* ; */ ; */ -- ;\nFROM t WHERE a = $1";

        assertThat(SqlScript.of("-- why; it's\n" + first + "; ;\nFROM u; -- done")
                        .statements())
                .map(ScriptStatement::text)
                .containsExactly(first, "FROM u");
        assertThat(SqlScript.of(" -- nothing\n/* here */;").statements()).isEmpty();
    }

    @Test
    void anErrorsPositionIsThatInTheScript() {
        ScriptStatement second =
                SqlScript.of("-- note\n\nSELECT 1; SELECT a,\n b").statements().getLast();

        assertThat(second.locate("no a (line 1, column 8); hint")).isEqualTo("no a (line 3, column 18); hint");
        assertThat(second.locate("no b (line 2, column 2)")).isEqualTo("no b (line 4, column 2)");
        assertThat(second.locate("out of memory")).isEqualTo("out of memory");
    }

    @Test
    void inputIsCompleteAfterASemicolon() {
        assertThat(List.of("", "-- note", "FROM t;", "FROM t; -- note"))
                .allMatch(text -> SqlScript.of(text).isComplete());
        assertThat(List.of("FROM t", "SELECT ';", "FROM t -- ;", "FROM t; /* ;", "FROM t; FROM u", "SELECT $$;"))
                .noneMatch(text -> SqlScript.of(text).isComplete());
    }

    @Test
    void anyTextIsDividedAndCompletedWithoutAnError() {
        Random random = new Random(38);
        ShellCompletions completions = new ShellCompletions(() -> List.of("t"), _ -> List.of("t"));
        for (int run = 0; run < 3_000 * Integer.getInteger("test.scale", 1); run++) {
            String text = random.ints(random.nextInt(12), 0, PIECES.size())
                    .mapToObj(PIECES::get)
                    .collect(Collectors.joining());
            int cursor = random.nextInt(text.length() + 1);

            for (ScriptStatement statement : SqlScript.of(text).statements())
                assertThat(SqlScript.of(statement.text()).statements())
                        .as(text)
                        .map(ScriptStatement::text)
                        .containsExactly(statement.text());
            assertThat(text.substring(0, cursor))
                    .endsWith(completions.at(text, cursor).typed());
        }
    }
}

package io.chronik.sql.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StatementTextTest {
    private static final int RUNS = 2_000 * Integer.getInteger("test.scale", 1);
    private static final List<String> FRAGMENTS = List.of(
            "'",
            "\"",
            "e'",
            "\\",
            "$",
            "$$",
            "$a$",
            "--",
            "/*",
            "*/",
            ";",
            ".",
            " ",
            "\n",
            "\u00a0",
            "\0",
            "é",
            "😀",
            "\ud83d",
            "a",
            "1",
            "explain ",
            "analyze ",
            "show ",
            "describe ",
            "tables ",
            "all ",
            "from ");
    /// Each is one token.
    private static final List<String> TOKENS = List.of(
            "'a;''--'", "\"/*\"\";\"", "e'\\';'", "'\\'", "$$';$$", "$a$ $$; $a$", "é😀", "a$1", "(", "'\u00a0'");
    private static final List<String> GAPS = List.of(" ", "\u00a0", " -- ';\n", "/* /* ; */ \" */");

    private final Random random = new Random(1);

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Test
    void quotesAndCommentsHideTheirContents() {
        for (int run = 0; run < RUNS; run++) {
            List<String> tokens = Stream.generate(() -> pick(TOKENS))
                    .limit(1 + random.nextInt(6))
                    .toList();
            String text = tokens.stream().map(token -> token + pick(GAPS)).collect(Collectors.joining());

            StatementText query = UserStatement.of(text + ";").query();

            assertThat(IntStream.range(0, query.size())
                            .mapToObj(query::token)
                            .map(token -> query.text().substring(token.start(), token.end()))
                            .toList())
                    .as(text)
                    .isEqualTo(tokens);
        }
    }

    @Test
    void anyTextIsRejectedOrBecomesOneStatementWithOrderedTokens() {
        for (int run = 0; run < RUNS; run++) {
            String text = Stream.generate(() -> pick(FRAGMENTS))
                    .limit(random.nextInt(12))
                    .collect(Collectors.joining());
            StatementText query;
            try {
                query = UserStatement.of(text).query();
            } catch (QueryRejected _) {
                continue;
            }
            for (int at = 0; at < query.size(); at++) {
                Lexeme token = query.token(at);
                assertThat(token.is(";")).as(text).isFalse();
                assertThat(token.start()).as(text).isBetween(query.token(at - 1).end(), token.end() - 1);
                assertThat(token.end())
                        .as(text)
                        .isLessThanOrEqualTo(query.text().length());
            }
        }
    }
}

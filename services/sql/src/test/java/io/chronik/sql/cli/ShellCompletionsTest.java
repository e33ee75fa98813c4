package io.chronik.sql.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ShellCompletionsTest {
    private final ShellCompletions completions = new ShellCompletions(
            () -> List.of("demo-orders", "demo-payments", "events"),
            topic -> topic.equals("demo-payments") ? List.of("order", "origin", "or\u001b[2J") : List.of("other"));

    @Test
    void topicsAreOfferedWhereATableBelongsAndQuotedIfNeeded() {
        assertThat(offer("select * from demo-o|"))
                .isEqualTo(new ShellCompletions.Offer("demo-o", List.of("\"demo-orders\"")));
        assertThat(offer("FROM a JOIN \"demo-p|"))
                .isEqualTo(new ShellCompletions.Offer("\"demo-p", List.of("\"demo-payments\"")));
        assertThat(offer("FROM latest.ev|")).isEqualTo(new ShellCompletions.Offer("ev", List.of("events")));
        assertThat(offer("\\d |").texts()).hasSize(3);
    }

    @Test
    void columnsComeFromTheTopicsOfTheStatementEvenAfterTheCursor() {
        assertThat(offer("select or| from \"demo-payments\"").texts())
                .containsExactly("\"order\"", "origin", "or", "order");
        assertThat(offer("SELECT p.o| FROM \"demo-payments\" p").texts()).containsExactly("\"order\"", "origin");
    }

    @Test
    void keywordsFollowTheTypedCaseAndAreNotOfferedInStrings() {
        assertThat(offer("SEL|").texts()).containsExactly("SELECT");
        assertThat(offer("select cou|").texts()).containsExactly("count(");
        assertThat(offer("select 'sel|").texts()).isEmpty();
    }

    private ShellCompletions.Offer offer(String withCursor) {
        return completions.at(withCursor.replace("|", ""), withCursor.indexOf('|'));
    }
}

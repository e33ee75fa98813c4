package io.chronik.quorum.startup;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.quorum.membership.HistoryCheck.Verdict;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartPolicyTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # loss | knows peers | excluded | forgotten | history   | decision
                   | false       | false    | 0         | UNKNOWN   | Resume[]
                   | true        | false    | 0         | UNKNOWN   | Resume[]
                   | true        | false    | 0         | SHARED    | Resume[]
                   | true        | false    | 0         | FORGOTTEN | StayOut[]
                   | true        | false    | 1         |           | Reset[forgottenOffsets=1]
            vote   | true        | false    | 0         |           | Refetch[loss=vote]
            log    | true        | false    | 9         |           | Refetch[loss=log]
            log    | false       | false    | 0         |           | Unrecoverable[loss=log]
                   | true        | true     | 0         |           | Excluded[]
                   | true        | true     | 9         |           | Excluded[]
            log    | true        | true     | 0         |           | Excluded[]
            """)
    void theFactsDecideHowANodeStarts(
            @Nullable String loss,
            boolean knowsPeers,
            boolean isExcluded,
            long forgottenOffsets,
            @Nullable Verdict history,
            String expected) {
        var stored = new StartPolicy.Stored(Optional.ofNullable(loss), knowsPeers);
        var peers = new StartPolicy.Peers(
                isExcluded, forgottenOffsets, () -> Objects.requireNonNull(history, "must not wait for the history"));

        assertThat(StartPolicy.decide(stored, peers)).hasToString(expected);
    }
}

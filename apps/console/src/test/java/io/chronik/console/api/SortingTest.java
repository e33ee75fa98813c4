package io.chronik.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.protocol.JsonObject;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SortingTest {
    private static final Sorting<String> SORTING = Sorting.<String>byName(name -> name)
            .or("size", name -> name.startsWith("?") ? null : Integer.valueOf(name));

    private static JsonObject by(String sort) {
        return JsonObject.parse("{\"limit\":2,\"skip\":1,\"sort\":\"" + sort + "\"}");
    }

    @Test
    void numbersAreComparedAsNumbersAndUnknownOnesComeLast() {
        List<String> rows = List.of("?b", "10", "?a", "9");

        assertThat(SORTING.sorted(rows, by("size"))).containsExactly("9", "10", "?a", "?b");
        assertThat(SORTING.sorted(rows, by("-size"))).containsExactly("10", "9", "?a", "?b");
    }

    @Test
    void aPageIsCutFromTheWholeListThoughThatIsReadInParts() {
        NamePage page =
                SORTING.page(IntStream.rangeClosed(1, 1_200).mapToObj(Integer::toString), by("-size"), names -> names);

        assertThat(page).isEqualTo(new NamePage(1_200, List.of("1199", "1198")));
    }

    @Test
    void theOrderByNameNeedsNoRows() {
        assertThat(SORTING.page(Stream.of("b", "c", "a"), by("-name"), _ -> List.of())
                        .names())
                .containsExactly("b", "a");
    }
}

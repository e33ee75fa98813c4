package io.chronik.admin.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RegistryCallsTest {
    private final List<Integer> items =
            new ArrayList<>(IntStream.range(0, 1_200).boxed().toList());

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 499, 900})
    void deletionsDuringAListingHideNoOtherItem(int deleted) {
        List<Integer> listed = list(request -> {
            if (number(request, "offset") > 900) items.removeIf(item -> item < deleted);
            return page(request);
        });

        assertThat(listed).hasSize(1_200).isSorted();
    }

    @Test
    void aPageThatIsTooLongIsReadInParts() {
        assertThat(list(request -> number(request, "limit") > 20 ? RegistryResponse.error(422, "long") : page(request)))
                .isEqualTo(items);
        assertThatThrownBy(() -> list(_ -> RegistryResponse.error(422, "other")))
                .hasMessageContaining("other");
    }

    @Test
    void aListThatNeverSettlesIsAnErrorInsteadOfAShorterList() {
        assertThatThrownBy(() -> list(request -> RegistryResponse.ok(number(request, "offset") == 0 ? "[1,2]" : "[]")))
                .hasMessageContaining("keeps changing");
    }

    private static List<Integer> list(RegistryTransport registry) {
        return new RegistryClient(registry).versions("s", false);
    }

    private RegistryResponse page(RegistryRequest request) {
        var page = items.stream().skip(number(request, "offset")).limit(number(request, "limit"));
        return RegistryResponse.ok(page.toList().toString());
    }

    private static int number(RegistryRequest request, String name) {
        return Integer.parseInt(request.parameter(name).orElseThrow());
    }
}

package io.chronik.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DidYouMeanTest {
    private static final List<String> NAMES = List.of("orders", "payments-eu", "payments-us", "a", "b", "__internal");

    @Test
    void typosCaseAndSeparatorsAreTolerated() {
        assertThat(DidYouMean.nearest(NAMES, "ordres")).containsExactly("orders");
        assertThat(DidYouMean.nearest(NAMES, "Orders")).containsExactly("orders");
        assertThat(DidYouMean.nearest(NAMES, "PAYMENTS_EU")).startsWith("payments-eu");
        assertThat(DidYouMean.nearest(NAMES, "payments.us")).startsWith("payments-us");
    }

    @Test
    void aPrefixIsEnough() {
        assertThat(DidYouMean.nearest(NAMES, "pay")).containsExactly("payments-eu", "payments-us");
        assertThat(DidYouMean.nearest(NAMES, "orders-archive")).containsExactly("orders");
    }

    @Test
    void nothingIsSuggestedForAnUnrelatedWord() {
        assertThat(DidYouMean.nearest(NAMES, "zebra")).isEmpty();
        assertThat(DidYouMean.nearest(NAMES, "c")).isEmpty();
        assertThat(DidYouMean.nearest(NAMES, "")).isEmpty();
        assertThat(DidYouMean.among(NAMES, "zebra")).isEmpty();
    }

    @Test
    void theSuggestionEndsASentence() {
        assertThat(DidYouMean.among(NAMES, "order")).isEqualTo("; did you mean orders?");
        assertThat(DidYouMean.among(NAMES, "payments")).isEqualTo("; did you mean payments-eu or payments-us?");
    }
}

package io.chronik.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LazyTest {
    private final List<String> events = new ArrayList<>();
    private final Lazy<AutoCloseable> lazy = new Lazy<>(() -> {
        events.add("built");
        return () -> events.add("closed");
    });

    @Test
    void aValueIsBuiltOnceAndClosedOnce() {
        assertThat(lazy.get()).isSameAs(lazy.get());
        lazy.close();
        lazy.close();

        assertThat(events).containsExactly("built", "closed");
    }

    @Test
    void aValueThatNobodyNeedsIsNeverBuilt() {
        assertThat(lazy.ifBuilt()).isEmpty();
        lazy.close();

        assertThat(events).isEmpty();
    }

    @Test
    void aValueThatIsFirstNeededAfterTheCloseIsClosedAtOnce() {
        lazy.close();
        var _ = lazy.get();

        assertThat(events).containsExactly("built", "closed");
    }
}

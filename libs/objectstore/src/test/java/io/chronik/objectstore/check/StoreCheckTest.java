package io.chronik.objectstore.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.objectstore.MemoryStore;
import io.chronik.objectstore.StoreFailure.Kind;
import io.chronik.objectstore.StoreMeter.Operation;
import io.chronik.objectstore.check.StoreCheck.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StoreCheckTest {
    private final MemoryStore store = new MemoryStore();
    private final List<Step> steps = new ArrayList<>();
    private final StoreCheck check = new StoreCheck(store, new Random(1), steps::add);

    @Test
    void aGoodStorePassesAndKeepsOnlyWhatItHad() {
        store.objects().put("checks/other", new byte[1]);

        assertThat(check.run()).isTrue();
        assertThat(store.objects()).containsOnlyKeys("checks/other");
    }

    @Test
    void anUnreachableStoreIsTriedOnce() {
        store.fail(Kind.UNREACHABLE);

        assertThat(check.run()).isFalse();
        assertThat(steps).extracting(Step::kind).containsExactly(Kind.UNREACHABLE);
    }

    @ParameterizedTest
    @EnumSource
    void eachMissingPermissionIsFound(Operation denied) {
        store.fail(Kind.ACCESS_DENIED, call -> call.operation() == denied);

        assertThat(check.run()).isFalse();
        assertThat(steps)
                .filteredOn(step -> !step.passed())
                .isNotEmpty()
                .allSatisfy(step -> assertThat(step.problem()).contains(denied.name()));
    }
}

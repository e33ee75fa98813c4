package io.chronik.it.harness;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.classes.CompiledClass;
import io.chronik.harness.classes.PackageCycles;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class CompiledClassTest {
    interface Sample {
        List<Socket> sockets(Path[] files);

        default LongSupplier clock(Object other) {
            return other instanceof Random ? System::nanoTime : () -> 0;
        }
    }

    @Test
    void usesAreFoundInCodeArraysAndGenericSignatures() throws IOException {
        try (InputStream file = requireNonNull(Sample.class.getResourceAsStream("CompiledClassTest$Sample.class"))) {
            CompiledClass sample = CompiledClass.parse(file.readAllBytes());

            assertThat(sample.name()).isEqualTo(Sample.class.getName());
            assertThat(sample.isTopLevel()).isFalse();
            assertThat(sample.usedTypes()).contains("java.net.Socket", "java.nio.file.Path", "java.util.Random");
            assertThat(sample.usedMembers()).contains("java.lang.System.nanoTime");
        }
    }

    @Test
    void aCycleIsGivenByItsUses() {
        CompiledClass first = using("a.First", "b.Second");
        CompiledClass second = using("b.Second", "b.Other", "b.inner.Third", "c.Leaf");

        assertThat(PackageCycles.among(List.of(first, second, using("b.inner.Third", "c.Leaf"))))
                .isEmpty();
        assertThat(PackageCycles.among(List.of(first, second, using("b.inner.Third", "b.Other"))))
                .containsExactly(List.of("b.Second uses b.inner.Third", "b.inner.Third uses b.Other"));
    }

    private static CompiledClass using(String name, String... types) {
        return new CompiledClass(name, Set.of(types), Set.of());
    }
}

package io.chronik.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.classes.CompiledClass;
import io.chronik.harness.classes.PackageCycles;
import java.util.List;
import org.junit.jupiter.api.Test;

class PackagesTest {
    @Test
    void packagesDependOnEachOtherInOneDirection() {
        List<CompiledClass> classes = CompiledClass.allIn("io.chronik.bench");

        assertThat(classes).isNotEmpty();
        assertThat(PackageCycles.among(classes)).isEmpty();
    }
}

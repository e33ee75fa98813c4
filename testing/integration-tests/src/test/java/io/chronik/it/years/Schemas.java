package io.chronik.it.years;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Registers a schema in each step. The registry's topic is compacted, and must lose none.
final class Schemas implements Workload {
    private final Site site;
    private final List<String> subjects = new ArrayList<>();

    Schemas(Site site) {
        this.site = site;
    }

    @Override
    public void work() throws IOException {
        String subject = "shop-" + subjects.size() + "-value";
        Path file = Files.writeString(site.directory().resolve("schema.avsc"), schema(subjects.size()));
        Site.await("the registry").untilAsserted(() -> site.chronik("schema register " + subject + " " + file));
        subjects.add(subject);
    }

    private static String schema(int number) {
        return "{\"type\":\"fixed\",\"name\":\"Code\",\"size\":" + (number + 1) + "}";
    }

    @Override
    public void check() {
        assertThat(site.chronik("schema list")).contains(subjects);
        for (int number : List.of(0, subjects.size() - 1))
            assertThat(site.chronik("schema get --raw --id " + (number + 1)))
                    .isEqualToIgnoringWhitespace(schema(number));
    }
}

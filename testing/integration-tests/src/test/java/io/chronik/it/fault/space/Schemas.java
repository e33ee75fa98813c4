package io.chronik.it.fault.space;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Registers schemas, of which the registry must lose none.
final class Schemas implements Workload {
    private final Site site;
    private final List<String> subjects = new ArrayList<>();

    Schemas(Site site) {
        this.site = site;
    }

    @Override
    public void round() throws IOException {
        String subject = "code-" + subjects.size() + "-value";
        Path file = Files.writeString(
                site.directory().resolve("schema.avsc"),
                "{\"type\":\"fixed\",\"name\":\"Code\",\"size\":" + (subjects.size() + 1) + "}");
        site.await("the registry").untilAsserted(() -> site.chronik("schema register " + subject + " " + file));
        subjects.add(subject);
        site.await("the subjects")
                .untilAsserted(() -> assertThat(site.chronik("schema list")).contains(subjects));
    }
}

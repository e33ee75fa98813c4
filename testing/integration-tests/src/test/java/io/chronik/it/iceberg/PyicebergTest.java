package io.chronik.it.iceberg;

import io.chronik.harness.Deadline;
import io.chronik.it.files.OtherClients;
import io.chronik.it.manual.ManualPage;
import io.chronik.it.node.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("files")
class PyicebergTest extends ReaderTestBase {
    /// In the normal check, [IcebergChaosTest] reads from a bucket.
    @Test
    @Tag("nightly")
    @SuppressWarnings("JUnitMethodInvoked") // The override only adds the tag.
    @Override
    void theTablesInABucketEqualTheTopics() {
        super.theTablesInABucketEqualTheTopics();
    }

    @Override
    String engine() {
        return "pyiceberg";
    }

    @Override
    Map<String, String> environment() {
        return Map.of();
    }

    @Override
    String queryAsShown(ManualPage page, String httpAddress) throws IOException {
        String program = Pattern.compile("(?s)```python\n(.*?)```")
                .matcher(Files.readString(Path.of("../../docs/iceberg.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1)
                .stripIndent()
                .replace("127.0.0.1:8080", httpAddress);
        return Command.run(Deadline.get(), List.of(OtherClients.python("").getFirst(), "-c", program))
                .expectSuccess()
                .out();
    }
}

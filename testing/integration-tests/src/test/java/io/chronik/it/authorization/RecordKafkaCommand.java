package io.chronik.it.authorization;

import io.chronik.harness.DefaultDeadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Records a broker's responses. `testing/integration-tests/authorization.sh` starts Kafka and runs this.
final class RecordKafkaCommand {
    private RecordKafkaCommand() {}

    public static void main(String[] args) throws IOException {
        DefaultDeadline.apply();
        List<String> lines = new ArrayList<>();
        try (AuthorizationMatrix matrix = new AuthorizationMatrix(Integer.parseInt(args[0]))) {
            for (Sample sample : AuthorizationMatrix.samples()) {
                long from = System.nanoTime();
                lines.addAll(matrix.lines(sample));
                System.out.printf("%s: %d ms%n", sample.title(), (System.nanoTime() - from) / 1_000_000);
            }
        }
        Files.write(Path.of(args[1]), lines);
    }
}

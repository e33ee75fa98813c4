package io.chronik.harness.plan;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Prints a line `MODULE CLASS` for each test class to run. The working directory is the root of the checkout, and
/// standard input has a changed path on each line.
///
/// - `affected` prints the [AffectedTests].
/// - `nearest` prints all tests, the [NearestTests] first. A line `commit` begins the paths of the next older commit.
public final class TestPlanner {
    private TestPlanner() {}

    public static void main(String[] arguments) throws IOException {
        Checkout checkout = Checkout.read(Path.of("").toAbsolutePath());
        String input = new String(System.in.readAllBytes(), UTF_8);
        List<TestSource> tests = switch (arguments[0]) {
            case "affected" -> AffectedTests.of(checkout, paths(input));
            case "nearest" ->
                NearestTests.of(
                        checkout,
                        Stream.of(input.split("(?m)^commit$", -1))
                                .map(TestPlanner::paths)
                                .toList());
            default -> throw new IllegalArgumentException("expected affected or nearest: " + arguments[0]);
        };
        for (TestSource test : tests) System.out.println(test.module() + " " + test.className());
    }

    private static List<String> paths(String lines) {
        return lines.lines().filter(line -> !line.isEmpty()).toList();
    }
}

package io.chronik.it.requests;

import io.chronik.harness.DefaultDeadline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs the generator manually. See `testing/integration-tests/requests.sh` for its usage.
final class RequestsCommand {
    private static final int CONNECTIONS = 64;
    private static final int PARTS = 10;

    private RequestsCommand() {}

    public static void main(String[] args) throws Exception {
        DefaultDeadline.apply();
        boolean good;
        try (FuzzedNode trial = new FuzzedNode()) {
            Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(trial::close));
            good = switch (args[0]) {
                case "run" -> run(trial, Long.parseLong(args[1]), seed(args, 2));
                case "replay" -> replay(trial, List.of(args).subList(1, args.length));
                case "compare" -> compare(trial, Integer.parseInt(args[1]), Long.parseLong(args[2]), seed(args, 3));
                default -> throw new IllegalArgumentException(args[0]);
            };
            LoggedErrors.in(trial.node().logLines()).forEach(System.out::println);
        }
        System.exit(good ? 0 : 1);
    }

    private static long seed(String[] args, int index) {
        long seed = args.length > index ? Long.parseUnsignedLong(args[index], 16) : System.nanoTime();
        System.out.println("seed " + Long.toUnsignedString(seed, 16));
        return seed;
    }

    /// In parts, between which the node is looked at without the generator's topics.
    private static boolean run(FuzzedNode trial, long count, long seed) throws Exception {
        @Nullable ProcessUsage first = null;
        for (int part = 0; part < PARTS; part++) {
            long from = System.nanoTime();
            List<String> problems = trial.send(RequestRandom.seed(seed, part), count / PARTS, CONNECTIONS);
            double seconds = (System.nanoTime() - from) / 1e9;
            problems.forEach(System.out::println);
            if (!trial.node().isAlive()) {
                return false;
            }
            ProcessUsage now = trial.vitals();
            System.out.printf(
                    "%d/%d: %.0f requests a second; %s%n", part + 1, PARTS, (double) count / PARTS / seconds, now);
            first = first == null ? now : first;
            List<String> grown = now.grownSince(first);
            if (!problems.isEmpty() || !grown.isEmpty()) {
                grown.forEach(System.out::println);
                return false;
            }
        }
        trial.restart();
        System.out.println("the data directory opens again");
        return true;
    }

    /// `requests` as a failure prints them.
    private static boolean replay(FuzzedNode trial, List<String> requests) {
        int port = trial.node().port();
        Cluster cluster = new Cluster("", port);
        int number = Integer.parseInt(requests.get(0).split(":", 2)[0]);
        try (Pipeline pipeline = new Pipeline(port, FuzzedNode.advertised(port), cluster, new Conversation(number))) {
            for (String request : requests) {
                pipeline.send(Long.parseUnsignedLong(request.split(":", 2)[1], 16));
                pipeline.history().forEach(sent -> System.out.println(sent + " " + sent.text()));
            }
        }
        return trial.node().isAlive();
    }

    private static boolean compare(FuzzedNode trial, int kafkaPort, long count, long seed) {
        int port = trial.node().port();
        Comparison comparison = new Comparison(port, kafkaPort, FuzzedNode.advertised(port));
        Differences differences = comparison.run(seed, count);
        System.out.println(comparison.fields());
        System.out.println("all:\n" + differences);
        return trial.node().isAlive() && differences.isEmpty();
    }
}

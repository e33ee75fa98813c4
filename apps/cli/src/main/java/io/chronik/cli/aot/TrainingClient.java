package io.chronik.cli.aot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.cli.Chronik;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;

/// Runs the clients of a [NodeRehearsal] in a separate process, which keeps their classes out of a node's cache, and so
/// out of its memory.
final class TrainingClient implements AutoCloseable {
    private static final String DONE = "the load is done";

    enum Load {
        COMMANDS,
        WITHOUT_ONE_NODE,
        BEFORE_CRASH
    }

    private final TrainingProcess process;

    TrainingClient(Path directory) throws IOException {
        process = new TrainingProcess(TrainingClient.class, directory.toString());
    }

    void run(Load load, String bootstrap) throws IOException {
        process.send(load.name() + " " + bootstrap);
        var _ = process.await(DONE);
    }

    @Override
    public void close() throws IOException {
        process.close();
    }

    public static void main(String[] args) throws IOException {
        Chronik.prepare(new String[0]);
        TrainingCommands commands = new TrainingCommands(Path.of(args[0]));
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line; (line = input.readLine()) != null; ) {
            String[] words = line.split(" ", 2);
            switch (Load.valueOf(words[0])) {
                case COMMANDS -> commands.run(words[1]);
                case WITHOUT_ONE_NODE -> commands.runWithoutOne(words[1]);
                case BEFORE_CRASH -> TrainingCrash.produce(words[1]);
            }
            System.out.println("\n" + DONE);
        }
        System.exit(0);
    }
}

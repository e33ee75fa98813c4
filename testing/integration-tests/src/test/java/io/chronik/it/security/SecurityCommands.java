package io.chronik.it.security;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.Node;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/// Runs `chronik security ...` as a user would, and gives access to the files that it writes.
///
/// @param files the administrator's directory
public record SecurityCommands(Path files, Node node) {
    /// TLS only, for clients and between nodes. Returns what the administrator comes with.
    public Map<String, Object> secure() throws IOException {
        String timeout = " --timeout " + Deadline.get().toSeconds();
        security("init" + timeout).expectSuccess();
        security("finish" + timeout).expectSuccess();
        // Tests read the nodes' pages without a name.
        security("acl add * describe cluster").expectSuccess();
        Map<String, Object> settings = new HashMap<>();
        properties("admin.properties").forEach((name, value) -> settings.put(name.toString(), value));
        return settings;
    }

    Properties properties(String file) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(Files.readString(files.resolve(file))));
        return properties;
    }

    Properties user(String password) throws IOException {
        Properties properties = properties("user.properties");
        properties.computeIfPresent(
                "sasl.jaas.config",
                (_, text) -> text.toString().replace("USER", "ann").replace("PASSWORD", password));
        return properties;
    }

    /// All values in the topic, for a client of these properties.
    static List<String> lines(Properties client) {
        return lines(client, "records");
    }

    static List<String> lines(Properties client, String topic) {
        List<String> values = new ArrayList<>();
        Properties all = new Properties();
        all.putAll(client);
        all.put("group.id", "all");
        all.put("enable.auto.commit", "false");
        var strings = new org.apache.kafka.common.serialization.StringDeserializer();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(all, strings, strings)) {
            Clients.readAll(consumer, topic, record -> values.add(record.value()));
        }
        return values;
    }

    String kcat(String file) {
        return Command.run(
                        Duration.ofSeconds(30),
                        List.of("kcat", "-F", files.resolve(file).toString(), "-L"))
                .expectSuccess()
                .out();
    }

    /// The password that `user set --generate` has printed for people.
    public static String generatedPassword(Command.Result result) {
        return result.out().replaceFirst("(?s).*SCRAM-SHA-512 +(\\S+).*", "$1");
    }

    static String field(Command.Result result, String name) {
        return result.expectSuccess().out().replaceFirst("(?s).*\"" + name + "\":\"([^\"]*)\".*", "$1");
    }

    /// With the administrator's settings once there are some.
    Command.Result security(String line) {
        if (line.startsWith("admit")) return chronik("security " + line + " --directory " + files);
        boolean hasDirectory = line.matches("(init|finish|renew).*");
        Path settings = files.resolve("admin.properties");
        String login = !hasDirectory && Files.exists(settings) ? " --command-config " + settings : "";
        String where = login.isEmpty() ? " -b " + node.bootstrap() : login;
        return chronik("security " + line + (hasDirectory ? " --directory " + files : "") + where);
    }

    static Command.Result chronik(String line) {
        return Cli.run(line.split(" "));
    }
}

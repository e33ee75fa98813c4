package io.chronik.it.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Command;
import io.chronik.it.node.Node;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Pages;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.net.ssl.SSLContext;

/// A cluster that requires authentication and has ACLs. As a [Node], it is what its administrator sees.
///
/// @param files has `admin.properties` and `user.properties`, as `chronik security init` writes them
record SecuredCluster(Node server, Path files) implements Node {
    /// Starts the node, and secures it with the commands of `launcher`.
    static SecuredCluster start(NodeProcess node, Path launcher) {
        node.start();
        Path files = node.directory().resolve("chronik-security");
        for (String step : List.of("init", "finish")) {
            Command.run(
                            Deadline.get(),
                            List.of(
                                    launcher.toString(),
                                    "security",
                                    step,
                                    "-d",
                                    files.toString(),
                                    "-b",
                                    node.bootstrap()))
                    .expectSuccess();
        }
        return new SecuredCluster(node, files);
    }

    static String password(String user) {
        return "the password of " + user;
    }

    Path adminProperties() {
        return files.resolve("admin.properties");
    }

    Path passwordFile(String user) {
        return write(user + ".password", password(user));
    }

    Path properties(String user) {
        String template = read(files.resolve("user.properties"));
        return write(
                user + ".properties",
                template.replace("\"USER\"", '"' + user + '"').replace("\"PASSWORD\"", '"' + password(user) + '"'));
    }

    /// What `user` sees.
    Node as(String user) {
        record View(int port, Map<String, Object> clientSettings, boolean isChronik) implements Node {}
        return new View(port(), settings(properties(user)), isChronik());
    }

    /// The options with which a command connects as the administrator.
    String options() {
        return "-b " + bootstrap() + " --command-config " + adminProperties();
    }

    LinkCommands commands() {
        return new LinkCommands(options());
    }

    /// Runs a command that must succeed, and returns its output.
    String chronik(String line) {
        return commands().run(line).expectSuccess().out();
    }

    /// Sends a GET request to the HTTP port of a Chronik node.
    HttpResponse<String> get(String user, String path) throws Exception {
        String credentials = Base64.getEncoder().encodeToString((user + ":" + password(user)).getBytes(UTF_8));
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://" + HOST + ":" + (port() + 2) + path))
                .header("Authorization", "Basic " + credentials)
                .timeout(Deadline.get())
                .build();
        SSLContext tls = Pages.trusting(files.resolve("authority.pem"));
        try (HttpClient http = HttpClient.newBuilder().sslContext(tls).build()) {
            return http.send(request, HttpResponse.BodyHandlers.ofString());
        }
    }

    Path write(String name, String text) {
        try {
            return Files.writeString(Files.createDirectories(files).resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, Object> settings(Path file) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(read(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, Object> settings = new HashMap<>();
        properties.forEach((name, value) -> settings.put(name.toString(), value));
        return settings;
    }

    @Override
    public Map<String, Object> clientSettings() {
        return settings(adminProperties());
    }

    @Override
    public int port() {
        return server.port();
    }

    @Override
    public boolean isChronik() {
        return server.isChronik();
    }
}

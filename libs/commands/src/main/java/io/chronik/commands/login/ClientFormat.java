package io.chronik.commands.login;

import io.chronik.commands.client.LoginEndpoint;
import io.chronik.commands.client.StoredLogin;
import io.chronik.host.names.WebUrl;
import io.chronik.protocol.Failure;
import io.chronik.protocol.Json;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A login as the settings of another client. The constants are spelled as users type them.
enum ClientFormat {
    token,
    curl,
    psql,
    pyiceberg,
    java,
    librdkafka;

    List<String> lines(StoredLogin login) {
        return switch (this) {
            case token -> List.of(login.token());
            case curl -> curlConfig(login);
            case psql -> postgresEnvironment(login);
            case pyiceberg -> pyicebergYaml(login);
            case java -> javaProperties(login);
            case librdkafka -> librdkafkaProperties(login);
        };
    }

    private static List<String> curlConfig(StoredLogin login) {
        List<String> lines =
                new ArrayList<>(List.of("header = " + Json.line("Authorization: Bearer " + login.token())));
        login.caFile().ifPresent(file -> lines.add("cacert = " + Json.line(file)));
        return lines;
    }

    private static List<String> postgresEnvironment(StoredLogin login) {
        long port = login.postgresPort()
                .orElseThrow(() -> new Failure(
                        "the node has no PostgreSQL port; set chronik.sql.postgres.listener, and log in again"));
        String host = login.endpoints().isEmpty()
                ? URI.create(login.url()).getHost()
                : login.endpoints().getFirst().host();
        Optional<Path> caFile = login.clusterCaFile().or(login::caFile);
        boolean verifies = login.clusterCaFile().isPresent() || !WebUrl.isLoopback(host);
        List<String> lines = new ArrayList<>(List.of(
                export("PGHOST", host),
                export("PGPORT", port),
                export("PGDATABASE", "chronik"),
                export("PGUSER", "token"),
                export("PGPASSWORD", login.token()),
                export("PGSSLMODE", verifies ? "verify-full" : "prefer")));
        if (verifies)
            lines.add(export("PGSSLROOTCERT", caFile.map(Path::toString).orElse("system")));
        return lines;
    }

    private static String export(String name, Object value) {
        return "export " + name + "='" + value.toString().replace("'", "'\\''") + "'";
    }

    private static List<String> pyicebergYaml(StoredLogin login) {
        List<String> lines = new ArrayList<>(List.of("catalog:", "  kafka:"));
        lines.add("    uri: " + Json.line(login.url() + "/iceberg"));
        lines.add("    token: " + Json.line(login.token()));
        login.caFile().ifPresent(file -> lines.addAll(List.of("    ssl:", "      cabundle: " + Json.line(file))));
        return lines;
    }

    private static List<String> javaProperties(StoredLogin login) {
        List<String> lines = new ArrayList<>(List.of("bootstrap.servers=" + login.bootstrap()));
        login.javaProperties(endpoint(login))
                .forEach((name, value) -> lines.add(name + "=" + value.replace("\\", "\\\\")));
        return lines;
    }

    private static List<String> librdkafkaProperties(StoredLogin login) {
        LoginEndpoint endpoint = endpoint(login);
        List<String> lines = new ArrayList<>(List.of(
                "bootstrap.servers=" + login.bootstrap(),
                "security.protocol=" + endpoint.protocol(),
                "sasl.mechanism=" + endpoint.mechanism(),
                "sasl.username=" + login.id(),
                "sasl.password=" + login.token()));
        login.caFileOf(endpoint).ifPresent(file -> lines.add("ssl.ca.location=" + file));
        return lines;
    }

    private static LoginEndpoint endpoint(StoredLogin login) {
        if (login.endpoints().isEmpty()) throw new Failure(LoginCommand.NO_LISTENER);
        LoginEndpoint endpoint = login.endpoints().getFirst();
        login.requirePrivate(endpoint);
        if (endpoint.isBearer())
            throw new Failure("the listener offers only OAUTHBEARER, which takes no token from a file of settings; let"
                    + " the client's token callback return `chronik login --print token`, or enable SCRAM");
        return endpoint;
    }
}

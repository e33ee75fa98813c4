package io.chronik.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.security.UserAdmin;
import io.chronik.harness.Deadline;
import io.chronik.server.TestCluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ScramMechanism;

/// A node with ACLs, and commands against it. Plaintext clients are its administrators, and users have a SASL port.
public final class SecuredNode implements AutoCloseable {
    public record Result(int exitCode, String out, String err) {
        public String ok() {
            assertThat(exitCode).as(out + err).isZero();
            return out;
        }

        public String failed() {
            assertThat(exitCode).as(out + err).isNotZero();
            return out + err;
        }
    }

    public final TestCluster cluster;

    public SecuredNode(Path directory, String... settings) {
        this(TestCluster.unstarted(directory, 1, settings));
    }

    public SecuredNode(TestCluster unstarted) {
        cluster = unstarted
                .set(
                        "listeners=PLAINTEXT://" + unstarted.address(1) + ",SASL_PLAINTEXT://127.0.0.1:{port}",
                        "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users=User:ANONYMOUS",
                        "group.initial.rebalance.delay.ms=0")
                .start();
    }

    /// Its password is its name.
    public void addUser(String user) {
        UserAdmin.replace(cluster.admin(), user, List.of(ScramMechanism.SCRAM_SHA_256), user);
    }

    public Map<String, Object> propertiesOf(String user, String password) {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + cluster.node(1).ports().get("SASL_PLAINTEXT"),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-256",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
                        .formatted(user, password)));
    }

    public Result run(String words, Object... more) {
        return run(cluster.properties(), words, more);
    }

    /// `words` are separated by spaces, and `more` are whole arguments.
    public static Result run(Map<String, Object> properties, String words, Object... more) {
        List<String> all = new ArrayList<>(List.of(words.split(" ")));
        for (Object each : more) all.add(each.toString());
        properties.forEach((name, value) -> all.addAll(List.of("-X", name + "=" + value)));
        all.add("--timeout=" + Deadline.get().toSeconds());
        String[] arguments = all.toArray(String[]::new);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = Chronik.commandLine(arguments)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments);
        return new Result(code, out.toString(), err.toString());
    }

    public Result runAs(String user, String words, Object... more) {
        return run(propertiesOf(user, user), words, more);
    }

    @Override
    public void close() {
        cluster.close();
    }
}

package io.chronik.it.tiers;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.objectstore.s3.FaultyProxy;
import io.chronik.objectstore.s3.FaultyProxy.Respond;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `chronik storage check` as a process, whose environment has only what the test puts there. The store and the
/// sources of credentials are scripted servers on loopback.
@Tag("node")
class StorageCheckTest {
    private static final String EXPIRATION = "2999-01-01T00:00:00Z";

    private final FaultyProxy server = FaultyProxy.alone();
    private final Path directory;

    StorageCheckTest(@TempDir Path directory) {
        this.directory = directory;
        server.decide(StorageCheckTest::respond);
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    @Test
    void aDirectoryFromAConfigFileIsUsable() throws IOException {
        Path config = Files.writeString(
                directory.resolve("server.properties"), "chronik.storage.url=file://" + directory + "/store/\n");

        assertThat(check(List.of(), "--config", config.toString())
                        .expectSuccess()
                        .out())
                .contains("read a range")
                .endsWith("/store is usable\n");
    }

    @Test
    void missingCredentialsAreExplained() {
        Command.Result result = checkBucket();

        assertThat(result.exitCode()).isOne();
        assertThat(result.out()).contains("FAILED", "found no credentials", "is not usable");
        assertThat(server.calls()).isEmpty();
    }

    @Test
    void aWebIdentityIsExchangedForCredentials() throws IOException {
        Path token = Files.writeString(directory.resolve("token"), "a.b.c");

        assertSignedWith(
                "webkey",
                checkBucket(
                        "AWS_WEB_IDENTITY_TOKEN_FILE=" + token,
                        "AWS_ROLE_ARN=arn:aws:iam::123456789012:role/node",
                        "AWS_REGION=eu-west-1",
                        "AWS_ENDPOINT_URL_STS=" + server.endpoint()));
    }

    @Test
    @Tag("nightly")
    void credentialsComeFromTheEnvironmentAProfileOrTheContainer() throws IOException {
        Path profile = Files.writeString(
                directory.resolve("profile"), "[default]\naws_access_key_id=profilekey\naws_secret_access_key=s\n");

        assertSignedWith("envkey", checkBucket("AWS_ACCESS_KEY_ID=envkey", "AWS_SECRET_ACCESS_KEY=s"));
        assertSignedWith("profilekey", checkBucket("AWS_SHARED_CREDENTIALS_FILE=" + profile));
        assertSignedWith(
                "containerkey", checkBucket("AWS_CONTAINER_CREDENTIALS_FULL_URI=" + server.endpoint() + "/container"));
    }

    private void assertSignedWith(String key, Command.Result result) {
        assertThat(result.out()).as(result.err()).contains("the bucket does not exist");
        assertThat(server.calls().getLast().headers().get("authorization")).contains("Credential=" + key + "/");
    }

    private static FaultyProxy.Action respond(FaultyProxy.Call call) {
        if (call.method().equals("POST")) {
            return new Respond(
                    200,
                    Map.of(),
                    "<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials><AccessKeyId>webkey</AccessKeyId>"
                            + "<SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken><Expiration>"
                            + EXPIRATION + "</Expiration></Credentials>"
                            + "</AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>");
        }
        if (call.target().equals("/container")) {
            return new Respond(
                    200,
                    Map.of(),
                    "{\"AccessKeyId\":\"containerkey\",\"SecretAccessKey\":\"s\",\"Token\":\"t\",\"Expiration\":\""
                            + EXPIRATION + "\"}");
        }
        return FaultyProxy.error(404, "NoSuchBucket");
    }

    private Command.Result checkBucket(String... environment) {
        return check(
                List.of(environment),
                "s3://bucket/prefix",
                "--set",
                "chronik.storage.s3.endpoint=" + server.endpoint(),
                "--set",
                "chronik.storage.s3.encryption=AES256");
    }

    private Command.Result check(List<String> environment, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "env", "-i", "PATH=" + System.getenv("PATH"), "HOME=" + directory, "AWS_EC2_METADATA_DISABLED=true"));
        command.addAll(environment);
        command.addAll(NodeProcess.chronik());
        command.addAll(List.of("storage", "check"));
        command.addAll(List.of(arguments));
        return Command.run(Deadline.get(), command);
    }
}

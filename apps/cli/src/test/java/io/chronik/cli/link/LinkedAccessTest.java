package io.chronik.cli.link;

import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.cli.SecuredNode;
import io.chronik.net.TestPorts;
import io.chronik.server.TestCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LinkedAccessTest {
    private final int httpPort = TestPorts.reserve();

    @Test
    void aLinkCopiesTheMembersOfADeniedGroupAndTakesTheEditsOfItsRead(@TempDir Path directory) throws Exception {
        try (var source = new SecuredNode(directory.resolve("source"));
                var node = new SecuredNode(directory.resolve("node"), "chronik.http.listener=127.0.0.1:" + httpPort)) {
            source.run("acl add * read topic:pay").ok();
            source.run("acl add --deny Group:temps read topic:pay").ok();
            source.run("security group add temps eve").ok();
            node.addUser("ann");
            node.run("acl add ann all cluster topic:* group:*").ok();

            node.run("link create old --topics a,b --source", source.cluster.address(1))
                    .ok();
            eventually(() -> node.run("security can bob read topic:pay").ok());
            assertThat(node.run("security can eve read topic:pay").failed()).contains("Group:temps");

            send("PATCH", send("GET", "").replace("\"acls\",", "").replace("\"b\"", "\"c\""));

            assertThat(send("GET", "")).contains("[\"a\",\"c\"]", "\"groups\"").doesNotContain("\"acls\"");
        }
    }

    @Test
    void verifyAndPromoteNameWhatALinkDoesNotCopy(@TempDir Path directory) throws IOException {
        try (var source = new SecuredNode(directory.resolve("source"));
                var node = new SecuredNode(directory.resolve("node"))) {
            // Given
            source.run("topic create pay").ok();
            source.addUser("ann");
            source.run("schema register pay-value", Files.writeString(directory.resolve("a.avsc"), "\"string\""))
                    .ok();
            source.run("acl add --deny * write topic:pay").ok();
            node.run("link create old --source", source.cluster.address(1)).ok();

            // When, then
            assertThat(node.run("link verify old").ok()).contains("user set for ann", "pay-value");
            node.run("schema register pay-value", directory.resolve("a.avsc")).ok();
            source.run("schema config pay-value --compatibility full").ok();
            assertThat(node.run("link verify old").ok()).contains("differ for pay-value.");
            assertThat(node.run("link promote old --wait 1m").ok())
                    .contains("has all records and group offsets", "user set for ann", "pay-value")
                    .doesNotContain("nothing was lost");
            node.addUser("ann");
            assertThat(node.run("link verify old").ok()).doesNotContain("user set");
        }
    }

    @Test
    void verifyNamesAnOpenStandbyItsOwnDenialsAndSettingsThatAreNotFollowed(@TempDir Path directory) {
        try (var source = new SecuredNode(directory.resolve("source"));
                var open = new TestCluster(directory.resolve("open"), 1);
                var node = new SecuredNode(directory.resolve("node"))) {
            source.run("topic create pay").ok();
            node.run("acl add --deny ann read topic:pay").ok();
            String create = "link create old --sync groups,acls --source " + source.cluster.address(1);
            node.run(create).ok();
            SecuredNode.run(open.properties(), create).ok();

            source.run("topic alter pay -c retention.ms=-1").ok();

            assertThat(node.run("link verify old").ok()).contains("DENY User:ann", "retention.ms of pay");
            assertThat(SecuredNode.run(open.properties(), "link verify old").ok())
                    .contains("allows everything");
        }
    }

    private String send(String method, String body) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            var response = client.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort + "/v1/links/old"))
                            .header("Content-Type", "application/json")
                            .header("Authorization", "Basic YW5uOmFubg==")
                            .method(method, HttpRequest.BodyPublishers.ofString(body))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            return response.body();
        }
    }
}

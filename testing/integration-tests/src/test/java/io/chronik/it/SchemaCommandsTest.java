package io.chronik.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Command;
import io.chronik.it.node.Node;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `chronik schema`, and schemas in `produce`, `consume`, seeds, the demo and ACLs.
@Tag("node")
class SchemaCommandsTest {
    private static final String ORDER =
            "{'type':'record','name':'Order','fields':[{'name':'id','type':'int'},{'name':'item','type':'string'}%s]}";
    private static final Path DIRECTORY = TempDirs.create("schema-commands");
    private static final NodeProcess NODE = NodeProcess.in(DIRECTORY.resolve("node"));

    @BeforeAll
    static void start() {
        file("order.avsc", ORDER.formatted(""));
        String seed = file("seed.jsonl", """
                {'subject':'seeded-value','schemaFile':'order.avsc'}
                {'subject':'seeded-key','schema':{'type':'string'}}
                {'topic':'seeded','key':'k1','keySubject':'seeded-key','value':{'id':1,'item':'tea'},'valueSubject':'seeded-value'}
                {'topic':'seeded','value':'plain'}
                """);
        NODE.arguments("--seed", seed)
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:ANONYMOUS")
                .start();
    }

    @AfterAll
    static void stop() {
        NODE.close();
        TempDirs.delete(DIRECTORY);
    }

    @Test
    void aSchemaIsRegisteredEvolvedComparedAndDeleted() {
        String first = DIRECTORY.resolve("order.avsc").toString();
        String breaking = file("breaking.json", ORDER.formatted(",{'name':'note','type':'string'}"));
        String second =
                file("second.json", "\ufeff" + ORDER.formatted(",\r\n{'name':'note','type':'string','default':''}"));

        assertThat(succeed("schema register life " + first)).startsWith("Registered life version 1 with id ");
        Command.Result check = chronik(NODE, "schema check life " + breaking);
        assertThat(check.exitCode()).isEqualTo(1);
        assertThat(check.out()).contains("Not compatible with life", "note", "default");
        assertThat(fail("schema register life " + breaking)).contains("note");
        assertThat(succeed("schema check life " + second)).isEqualTo("Compatible with life\n");
        assertThat(succeed("schema register life -o json " + second)).contains("\"version\":2");

        assertThat(succeed("schema diff life"))
                .contains("--- life version 1", "+++ life version 2")
                .containsPattern("\n\\+.*note");
        String printed = file("printed.avsc", succeed("schema get life"));
        assertThat(succeed("schema diff life --exit-code -f " + printed)).isEmpty();
        assertThat(succeed("schema config life -c full-transitive"))
                .isEqualTo("COMPATIBILITY  FULL_TRANSITIVE\nMODE           READWRITE (inherited)\n");
        assertThat(fail("schema get seeded")).contains("did you mean seeded-value?");

        assertThat(succeed("schema delete life -v latest")).isEqualTo("Soft-deleted life version 2\n");
        assertThat(succeed("schema list life --versions --deleted")).containsPattern("life +AVRO +2 +[0-9]+ +yes");
        assertThat(succeed("schema delete life --permanent --yes"))
                .isEqualTo("Permanently deleted life versions 1, 2\n");
        assertThat(succeed("schema list life --deleted -o json")).isEqualTo("[]\n");
    }

    @Test
    void seededAndProducedRecordsAreConsumedAsJson() {
        String lines = file("lines", "{'id':2,'item':'mug'}\n\n{'id':'three','item':'pot'}\n");

        assertThat(fail("produce seeded --schema -f " + lines))
                .contains("line 3: the value does not match seeded-value version 1", "id", "produced before it: 1");

        assertThat(consume("seeded").lines())
                .satisfiesExactly(
                        line -> assertThat(line)
                                .contains("\"key\":\"\\\"k1\\\"\",\"keySchema\":{\"type\":\"AVRO\",\"id\":2}")
                                .contains("\"value\":\"{\\\"id\\\":1,\\\"item\\\":\\\"tea\\\"}\",\"valueSchema\":"),
                        line -> assertThat(line).contains("\"key\":null,\"value\":\"plain\",\"headers\":[]"),
                        line -> assertThat(line).contains("mug"));
        assertThat(consume("seeded --raw -n 1 -o text")).isEqualTo("\0\0\0\0\1\2\6tea\n");
    }

    @Test
    void theDemoHasTopicsInAllFormatsThatFiltersCanSearch() {
        succeed("demo --once");

        String output = consume(
                "demo-shipments demo-stock demo-reviews --filter value.weightGrams>0 OR value.quantity>0 OR value.stars>0");

        assertThat(output.lines()).hasSize(300);
        assertThat(output).contains("\"type\":\"AVRO\"", "\"type\":\"PROTOBUF\"", "\"type\":\"JSON\"");
    }

    @Test
    void anotherNodeImportsTheRegistryOverHttpAndFromAFile() {
        try (NodeProcess source = NodeProcess.in(DIRECTORY.resolve("source")).start()) {
            String money = file("money.proto", "syntax = 'proto3'; message Money { int32 cents = 1; }");
            String invoice = file(
                    "invoice.proto", "syntax = 'proto3'; import 'a/money.proto'; message Invoice { Money sum = 1; }");
            chronik(source, "schema register :.old:a/money.proto " + money).expectSuccess();
            chronik(source, "schema register :.old:invoices " + invoice + " -r a/money.proto=a/money.proto")
                    .expectSuccess();
            String command = "schema import http://" + source.httpAddress();

            assertThat(succeed(command + " --dry-run")).contains("Dry run: 2 added");
            assertThat(succeed(command)).contains("Imported: 2 added");
            assertThat(succeed("schema get :.old:invoices -o json"))
                    .isEqualTo(
                            chronik(source, "schema get :.old:invoices -o json").out());

            Path export = DIRECTORY.resolve("export.jsonl");
            chronik(source, "schema register seeded-value " + money).expectSuccess();
            chronik(source, "schema export " + export).expectSuccess();
            Command.Result again = chronik(NODE, "schema import " + export);
            assertThat(again.exitCode()).isEqualTo(1);
            assertThat(again.out()).contains("0 added, 0 soft-deleted, 2 unchanged, 1 in conflict");
            assertThat(again.err()).contains("conflict in seeded-value: version 1 is a different schema here");
        }
    }

    @Test
    void aclsNameSubjects() {
        succeed("acl add ann read --subject orders- -p prefixed");
        succeed("acl add ann describe subject:*");

        assertThat(succeed("acl list --subject orders-value"))
                .containsPattern("READ +SUBJECT +orders- +PREFIXED")
                .containsPattern("DESCRIBE +SUBJECT +\\* +PREFIXED");
        assertThat(succeed("security can ann read --subject orders-value -o json"))
                .contains("\"resource\":\"SUBJECT:orders-value\"");
        assertThat(succeed("acl remove ann describe subject:*").lines()).hasSize(2);
    }

    /// Single quotes in `text` stand for double quotes.
    private static String file(String name, String text) {
        try {
            return Files.writeString(DIRECTORY.resolve(name), text.replace('\'', '"'))
                    .toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Runs in a process of its own, because records go directly to standard output.
    private static String consume(String line) {
        List<String> command = new ArrayList<>(NodeProcess.chronik());
        command.addAll(List.of("consume", "-e", "-b", NODE.bootstrap()));
        command.addAll(List.of(line.split("(?<! OR) (?!OR )")));
        return Command.run(Deadline.get(), command).expectSuccess().out();
    }

    private static String succeed(String line) {
        return chronik(NODE, line).expectSuccess().out();
    }

    private static String fail(String line) {
        Command.Result result = chronik(NODE, line);
        assertThat(result.exitCode()).as(result.toString()).isEqualTo(1);
        return result.err();
    }

    private static Command.Result chronik(Node node, String line) {
        return Cli.run(node, line.split(" "));
    }
}

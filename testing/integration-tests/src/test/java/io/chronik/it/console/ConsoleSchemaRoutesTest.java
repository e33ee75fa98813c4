package io.chronik.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.TempDirs;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The console's routes for schemas, for records that have one, and for the summary of a topic.
@Tag("node")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleSchemaRoutesTest {
    private static final String CITY = "{'name':'city','type':'string'}";

    private final Path directory = TempDirs.create("chronik-it-console-schemas");
    private final NodeProcess node = Nodes.quick(NodeProcess.in(directory));
    private final Http http = Http.of(node);

    @BeforeAll
    void start() {
        node.start();
        register("known", "AVRO", avro(CITY));
    }

    @AfterAll
    void stop() {
        node.close();
        TempDirs.delete(directory);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "AVRO | {'type':'record','name':'R','fields':[{'name':'city','type':'string'}]}",
                "PROTOBUF | syntax = 'proto3'; message R { string city = 1; }",
                "JSON | {'type':'object','properties':{'city':{'type':'string'}}}"
            })
    void recordsAreEncodedAndThenFilteredAndExportedAsJson(String type, String schema) {
        // Given
        String topic = "topics/" + type;
        int id = register(type + "-value", type, schema).get("id").asInt();
        send("POST", "topics", "{'topic':'" + type + "'}");
        String produce = "{'valueSubject':'" + type + "-value','value':{'city':%s}}";
        // When
        send("POST", topic + "/records", produce.formatted("'Bern'"));
        send("POST", topic + "/records", produce.formatted("'Basel'"));
        // Then
        JsonNode found = http.get(topic + "/records?filter=value.city%3DBasel").get("records");
        assertThat(found.findValuesAsText("text")).containsExactly("{\"city\":\"Basel\"}");
        assertThat(found.at("/0/value/schema/type").asText()).isEqualTo(type);
        assertThat(http.get("schemas?ids=" + id + "&topic=" + type)
                        .at("/0/subject")
                        .asText())
                .isEqualTo(type + "-value");
        assertThat(http.get(topic + "/records?filter=city%3DBasel")
                        .at("/hint/filter")
                        .asText())
                .isEqualTo("value.city=Basel");
        assertThat(http.ask("POST", topic + "/export", "{'at':'0:0'}").body())
                .contains("{\\\"city\\\":\\\"Bern\\\"}", "\"valueSchema\":{\"type\":\"" + type + "\",\"id\":" + id);
        assertThat(http.ask("POST", topic + "/export", "{'at':'0:0','format':'csv'}")
                        .body())
                .contains("{\"\"city\"\":\"\"Bern\"\"}");
        assertThat(http.get(topic + "/records/0:0?raw=true").at("/value/text").asText())
                .startsWith("\0\0\0\0" + (char) id);
        Http.Answer mismatch = http.ask("POST", topic + "/records", produce.formatted("[]"));
        assertThat(mismatch.body()).contains("city");
        assertThat(mismatch.status()).isEqualTo(400);
    }

    @Test
    void aCheckNamesTheFieldTheReasonAndTheFixAndSavesNothing() {
        String body = definition("AVRO", avro(CITY + ",{'name':'zip','type':'int'}"));

        JsonNode verdict = send("POST", "subjects/known/check", body);

        assertThat(verdict.get("compatible").asBoolean()).isFalse();
        assertThat(verdict.at("/problems/0/path").asText()).contains("zip");
        assertThat(verdict.at("/problems/0/reason").asText()).isNotEmpty();
        assertThat(verdict.at("/problems/0/fix").asText()).contains("default");
        assertThat(http.ask("POST", "subjects/known/versions", body).status()).isEqualTo(409);
        assertThat(http.get("subjects/known").get("versions")).hasToString("[1]");
    }

    @Test
    void aSoftDeletedVersionCanStillBeComparedUntilItIsDeletedPermanently() {
        // Given
        String subject = "subjects/a%2F%E6%9D%B1";
        register("a%2F%E6%9D%B1", "AVRO", avro(CITY));
        register("a%2F%E6%9D%B1", "AVRO", avro(CITY + ",{'name':'zip','type':'int','default':0}"));
        // When
        send("DELETE", subject + "/versions/1", "");
        // Then
        assertThat(http.get(subject)).hasToString("{\"subject\":\"a/東\",\"versions\":[2],\"deletedVersions\":[1]}");
        assertThat(http.get(subject + "/versions").findValuesAsText("deleted")).containsExactly("false", "true");
        assertThat(http.get(subject + "/diff?from=1&to=latest").get("lines"))
                .filteredOn(line -> line.get("text").asText().contains("zip"))
                .extracting(line -> line.get("kind").asText())
                .containsExactly("ADDED");
        send("DELETE", subject + "/versions/1?permanent=true", "");
        assertThat(http.ask("GET", subject + "/diff?from=1&to=2", "").status()).isEqualTo(404);
    }

    @Test
    void aSubjectHasItsOwnLevelAndModeUntilTheyAreReset() {
        register("own", "AVRO", avro(CITY));

        send("PATCH", "subjects/own/config", "{'compatibility':'NONE','mode':'READONLY'}");

        assertThat(http.get("subjects/own/config").findValuesAsText("value")).containsExactly("NONE", "READONLY");
        assertThat(http.get("registry/config").findValuesAsText("value")).containsExactly("BACKWARD", "READWRITE");
        assertThat(http.ask("DELETE", "subjects/own", "").status()).isEqualTo(422);
        send("PATCH", "subjects/own/config", "{'mode':null}");
        send("PATCH", "subjects/own/config", "{'compatibility':null}");
        assertThat(http.get("subjects/own/config").findValuesAsText("inherited"))
                .containsExactly("true", "true");
    }

    @Test
    void aTopicHasItsOwnSizeGroupsAndSubjects() {
        // Given a group that lags on two topics, and one that reads only the other
        for (String topic : new String[] {"shop", "shop-eu"}) {
            send("POST", "topics", "{'topic':'" + topic + "'}");
            send("POST", "topics/" + topic + "/records", "{'value':'" + "x".repeat(10_000) + "'}");
            send("POST", "groups/both/reset", "{'topic':'" + topic + "','to':'start'}");
            register(topic + "-value", "AVRO", avro(CITY));
        }
        send("POST", "groups/other/reset", "{'topic':'shop-eu','to':'start'}");

        JsonNode groups = http.get("topics/shop/groups");

        assertThat(groups.findValuesAsText("group")).containsExactly("both");
        assertThat(groups.at("/groups/0/lag").asLong()).isEqualTo(1);
        assertThat(http.get("topics/shop/size").get("sizeBytes").asLong()).isBetween(10_000L, 19_999L);
        assertThat(http.get("topics/shop/subjects").findValuesAsText("subject")).containsExactly("shop-value");
        assertThat(http.get("subjects?filter=SHOP&skip=1").findValuesAsText("subject"))
                .containsExactly("shop-value");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "GET subjects/none | 404 | none",
                "GET subjects/known/versions/x | 422 | version",
                "GET schemas?ids=1,x | 400 | neither a schema id nor a GUID",
                "POST subjects/known/check {'schema':'{'} | 422 | line 1",
                "POST subjects/known/versions {} | 400 | schema is missing",
                "PATCH subjects/-/config {'subject':'','mode':'READONLY'} | 400 | is empty",
                "PATCH subjects/known/config {'compatibility':'SOME'} | 422 | BACKWARD"
            })
    void whatIsWrongIsNamed(String request, int status, String reason) {
        String[] parts = (request + " ").split(" ", 3);

        Http.Answer answer = http.ask(parts[0], parts[1], parts[2]);

        assertThat(answer.body()).contains(reason);
        assertThat(answer.status()).isEqualTo(status);
    }

    private static String avro(String fields) {
        return "{'type':'record','name':'R','fields':[" + fields + "]}";
    }

    private static String definition(String type, String schema) {
        return "{'schemaType':'" + type + "','schema':" + TextNode.valueOf(schema.replace('\'', '"')) + "}";
    }

    private JsonNode register(String subject, String type, String schema) {
        return send("POST", "subjects/" + subject + "/versions", definition(type, schema));
    }

    private JsonNode send(String method, String path, String body) {
        return http.ask(method, path, body).json();
    }
}

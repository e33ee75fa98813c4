package io.chronik.cli.schema;

import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaDefinition;
import io.chronik.base.SchemaBinding;
import io.chronik.cli.SecuredNode;
import io.chronik.harness.Deadline;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.wire.SchemaId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class SchemaBindingTest {
    private static final String ID = "{'name':'id','type':'long'}";
    private static final String AMOUNT = "{'name':'amount','type':'long','default':0}";
    private static final String TOTAL = "{'name':'total','type':'long','default':0,'aliases':['amount']}";
    private static final String STAGED = " -c chronik.schema.validation.context=.staging";
    private static final String VALIDATED = " -c chronik.value.schema.validation=payload";
    private static final List<String> RENAMED = List.of("{id:1,total:100}", "{id:2,total:5}");

    private final Path directory;
    private final SecuredNode node;
    private final RegistryConnection connection;
    private final RegistryClient registry;

    SchemaBindingTest(@TempDir Path directory) {
        this.directory = directory;
        node = new SecuredNode(
                directory.resolve("node"),
                "chronik.sql.nice=0",
                "chronik.sql.parquet.settle.ms=100",
                "chronik.backup.enable=true",
                "chronik.storage.url=file://" + directory.resolve("store"));
        connection = new RegistryConnection(node.cluster.properties());
        registry = new RegistryClient(connection::send);
    }

    @AfterEach
    void close() {
        connection.close();
        node.close();
    }

    @Test
    void aTopicIsWrittenReadAndCopiedInItsContext() throws IOException {
        // Given the same id for two schemas
        register("orders-value", ID, AMOUNT);
        register(":.staging:orders-value", AMOUNT, ID);
        node.run("topic create orders -p 1" + STAGED + VALIDATED).ok();
        node.run("topic create other -p 1").ok();
        node.addUser("ann");
        node.run("acl add ann read topic:orders").ok();
        node.run("acl add ann read subject:*").ok();

        // When
        produce("orders --schema", "{'id':7,'amount':50}");

        // Then
        assertThat(unquoted(new FreshReader(node.propertiesOf("ann", "ann")).shown("orders")))
                .containsExactly("{amount:50,id:7}");
        node.run("topic copy orders copy").ok();
        assertThat(typed("copy")).containsExactly("{amount:50,id:7}");
        assertThat(node.run("topic copy orders other").failed()).contains("is another schema or none in other");
        produce("other --records", "{'topic':'orders','value':{'amount':50,'id':7},'valueSchema':{'id':1}}");
        assertThat(typed("other")).containsExactly("{id:7,amount:50}");
    }

    @Test
    void renamesReachATopicThroughAnAliasAndFlagsFollowThem() throws IOException {
        // Given
        registry.updateConfig("orders-value", "{\"alias\":\":.shared:order\"}");
        register("unrelated", AMOUNT, ID);

        // When
        createWithRename("orders");

        // Then
        assertThat(typed("orders")).isEqualTo(RENAMED);
        assertThat(sum("orders")).contains("[[105]]");
        for (String name : List.of("amount", "total")) {
            assertThat(new FreshReader(node.cluster.properties()).read("orders", "value." + name + ">1", false))
                    .hasSize(2);
            node.run("topic copy orders without-" + name + " --drop-field " + name)
                    .ok();
            assertThat(typed("without-" + name)).containsExactly("{id:1,total:0}", "{id:2,total:0}");
        }
        node.run("backup now").ok();
        node.run("topic restore orders --backup --as restored").ok();
        assertThat(typed("restored")).isEqualTo(RENAMED);
    }

    @Test
    void aTopicKeepsItsSubjectsUnderEveryNewName() throws IOException {
        // Given
        createWithRename("orders");
        node.run("backup now").ok();
        node.run("topic alter orders" + VALIDATED).ok();

        // When
        node.run("topic restore orders --backup --as restored").ok();
        node.run("topic delete orders").ok();
        node.run("topic restore orders --as second").ok();
        node.run("topic delete second").ok();
        node.run("topic restore second --as third").ok();
        node.run("backup now").ok();
        node.run("topic restore third --backup --as fourth").ok();

        // Then
        for (String topic : List.of("restored", "third", "fourth")) {
            assertThat(typed(topic)).as(topic).isEqualTo(RENAMED);
            produce(topic + " --schema", "{'id':3,'total':1}");
        }
        register("third-value", ID);
        produce("third --subject third-value", "{'id':4}");
    }

    @Test
    void aTopicKeepsTheSubjectsOfAllItsNames() throws IOException {
        // Given a subject that is named after the record too, and a rename under the second name
        node.run("topic create orders -p 1").ok();
        register("orders-Order", ID, AMOUNT);
        produce("orders --subject orders-Order", "{'id':1,'amount':100}");
        node.run("backup now").ok();
        node.run("topic restore orders --backup --as second").ok();
        register("second-Order", ID, TOTAL);
        eventually(() -> produce("second --subject second-Order", "{'id':2,'total':5}"));

        // When
        node.run("backup now").ok();
        node.run("topic restore second --backup --as third").ok();
        node.run("topic delete second").ok();
        node.run("topic restore second --as fourth").ok();

        node.run("topic copy fourth copy").ok();
        node.run("topic copy orders plain-copy").ok();
        node.run("topic create wider -p 2").ok();
        node.run("topic copy fourth wider --repartition").ok();
        node.run("topic delete orders --purge").ok();
        node.run("topic delete fourth").ok();
        node.run("topic restore fourth --as orders").ok();

        // Then
        for (String topic : List.of("third", "copy", "orders"))
            eventually(() -> assertThat(typed(topic)).as(topic).isEqualTo(RENAMED));
        assertThat(sum("wider")).contains("[[105]]");
        register("orders-Order", ID, TOTAL);
        assertThat(typed("plain-copy")).containsExactly(RENAMED.getFirst());
    }

    @Test
    void aTopicUnderAnotherNameKeepsASubjectThatIsNewerThanItsBackup() throws IOException {
        node.run("topic create orders -p 1").ok();
        node.run("backup now").ok();
        register("orders-value", ID, AMOUNT);

        node.run("topic restore orders --backup --as second").ok();

        eventually(() -> produce("second --schema", "{'id':1,'amount':100}"));
        register("orders-value", ID, TOTAL);
        assertThat(typed("second")).containsExactly(RENAMED.getFirst());
    }

    @Test
    void aSoftDeletedVersionOfTheNewNameKeepsItsRenames() throws IOException {
        node.run("topic create orders -p 1 -c " + SchemaBinding.BASE_NAME + "=old")
                .ok();
        register("old-value", ID, AMOUNT);
        produce("orders --schema", "{'id':1,'amount':100}");
        register("orders-value", ID, TOTAL.replace("total", "mid"));
        register("orders-value", ID, TOTAL.replace("amount", "mid"));

        node.run("schema delete orders-value --version 1 --yes").ok();

        assertThat(typed("orders")).containsExactly(RENAMED.getFirst());
    }

    @Test
    void aValidatingTopicUnderAnotherNameTakesTheLaterVersionsOfItsSubject() throws IOException {
        // Given
        register("orders-value", ID, AMOUNT);
        node.run("topic create orders -p 1" + VALIDATED).ok();
        produce("orders --schema", "{'id':1,'amount':100}");
        node.run("backup now").ok();
        register("orders-value", ID, TOTAL);

        // When
        node.run("topic restore orders --backup --as restored").ok();

        // Then
        eventually(() -> produce("restored --subject orders-value", "{'id':2,'total':5}"));
        assertThat(typed("restored")).isEqualTo(RENAMED);
        produce("restored --subject restored-value", "{'id':3,'amount':1}");
    }

    @Test
    void aRenameInTheSubjectOfTheNewNameReachesTheOldRecords() throws IOException {
        // Given
        node.run("topic create orders -p 1").ok();
        register("orders-value", ID, AMOUNT);
        produce("orders --schema", "{'id':1,'amount':100}");
        node.run("topic copy orders copy").ok();
        node.run("topic delete orders").ok();
        node.run("topic restore orders --as second").ok();

        // When
        register("second-value", ID, AMOUNT);
        register("second-value", ID, TOTAL);
        register("copy-value", ID, TOTAL);

        // Then
        for (String topic : List.of("second", "copy")) {
            assertThat(typed(topic)).as(topic).containsExactly(RENAMED.getFirst());
            produce(topic + " --schema", "{'id':2,'total':5}");
            assertThat(sum(topic)).contains("[[105]]");
            assertThat(new FreshReader(node.cluster.properties()).read(topic, "value.amount>1", false))
                    .hasSize(2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTopicOfAnotherClusterKeepsTheSubjectsThatAreNamedAfterItsRecords(boolean isIdTaken) throws IOException {
        // Given
        register("Order", ID, AMOUNT);
        register("unrelated-value", ID);
        node.run("schema delete unrelated-value --yes").ok();
        node.run("schema delete unrelated-value --permanent --yes").ok();
        node.run("topic create orders -p 1").ok();
        produce("orders --subject Order", "{'id':7,'amount':50}");
        node.run("backup now").ok();
        try (SecuredNode other = new SecuredNode(directory.resolve("other"));
                RegistryConnection ofOther = new RegistryConnection(other.cluster.properties())) {
            RegistryClient theirs = new RegistryClient(ofOther::send);
            if (isIdTaken) register(theirs, "Order", AMOUNT, ID);

            // When
            other.run("topic restore orders --from file://" + directory.resolve("store"))
                    .ok();
            register(theirs, "later", TOTAL, ID);

            // Then
            eventually(() -> assertThat(unquoted(new FreshReader(other.cluster.properties()).typed("orders")))
                    .containsExactly("{id:7,amount:50}"));
            assertThat(other.run("schema get later -o json").out()).containsPattern("\"id\" ?: ?3");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 33})
    void aRestoreSaysWhichSubjectsTheRecordsBeyondItsSampleMayNeed(int partitions) throws IOException {
        // Given
        register("orders-value", ID, AMOUNT);
        register("Refund", AMOUNT);
        node.run("topic create orders -p " + partitions).ok();
        for (int i = 0; i < partitions - 1; i++) produce("orders --schema -p " + i, "{'id':7,'amount':50}");
        produce("orders --subject Refund -p " + (partitions - 1), "{'amount':9}");
        node.run("backup now").ok();
        try (SecuredNode other = new SecuredNode(directory.resolve("other"))) {
            String restore = "topic restore orders --from file://" + directory.resolve("store");

            // When
            String planned = other.run(restore + " --dry-run -o json").ok();
            other.run(restore + " -c chronik.value.subject.name.strategy=record")
                    .ok();

            // Then
            assertThat(planned).contains("Refund");
            assertThat(planned.contains("Only a sample of its records")).isEqualTo(partitions > 32);
            assertThat(other.run("schema get Refund -o json").ok()).containsPattern("\"id\" ?: ?2");
        }
    }

    @Test
    void aTopicWhoseSubjectIsOnlyInAnotherContextIsReadByThat() throws IOException {
        register("unrelated", AMOUNT, ID);
        node.run("topic create orders -p 1").ok();
        register(":.team:orders-value", ID, AMOUNT);
        produce("orders --subject :.team:orders-value", "{'id':1,'amount':100}");
        register(":.team:orders-value", ID, TOTAL);
        produce("orders --subject :.team:orders-value", "{'id':2,'total':5}");

        node.run("backup now").ok();
        node.run("topic restore orders --backup --as restored").ok();
        node.run("topic copy orders copy").ok();

        for (String topic : List.of("orders", "restored", "copy"))
            eventually(() -> assertThat(typed(topic)).as(topic).isEqualTo(RENAMED));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anIdThatTwoContextsCouldMeanIsNotDecodedUntilTheTopicNamesOne(boolean isOfRecord) throws IOException {
        // Given
        node.run("topic create orders -p 1").ok();
        register(isOfRecord ? "Order" : "unrelated-value", ID, AMOUNT);
        register(":.team:orders-value", AMOUNT, ID);
        produce("orders --subject " + (isOfRecord ? "Order" : ":.team:orders-value"), "{'id':7,'amount':50}");

        // When
        if (!isOfRecord) register("orders-value", ID);

        // Then
        assertThat(typed("orders")).containsExactly("{}");
        node.run("topic alter orders -c " + SchemaBinding.CONTEXT + "=" + (isOfRecord ? "." : ".team"))
                .ok();
        assertThat(typed("orders")).containsExactly(isOfRecord ? "{id:7,amount:50}" : "{amount:50,id:7}");
    }

    @Test
    void aCopyIsWrittenByItsOwnSubjectOnceThatOfItsSourceIsDeleted() throws IOException {
        createWithRename("orders");
        node.run("topic copy orders copy").ok();
        register("copy-value", ID, TOTAL);
        node.run("schema delete orders-value --yes").ok();

        produce("copy --schema", "{'id':3,'total':1}");

        assertThat(typed("copy")).endsWith("{id:3,total:1}");
    }

    @Test
    void aSubjectOfTheSameNameInAnotherContextDecodesNothing() throws IOException {
        // Given records with the ids 1 and 2, of which the default context has the first
        register("Order", ID, AMOUNT);
        register(":.a:orders-value", AMOUNT, ID);
        register(":.a:orders-value", TOTAL, ID);
        node.run("topic create orders -p 1 -c chronik.schema.validation.context=.")
                .ok();
        produce("orders --subject Order", "{'id':7,'amount':50}");
        produce("orders --subject :.a:orders-value", "{'id':8,'total':60}");

        // Then
        assertThat(typed("orders")).containsExactly("{id:7,amount:50}", "{}");
        assertThat(registry.schema(new SchemaId.Id(2), "orders-value").text())
                .as("for a deserializer")
                .contains("total");

        // When a restore has put the topic's schemas apart
        Uuid id = node.cluster
                .node(1)
                .context()
                .image()
                .topic("orders")
                .orElseThrow()
                .id();
        register(":.restored-" + id + ":orders-value", TOTAL, ID);
        node.run("topic delete orders").ok();
        node.run("topic restore orders --as undeleted").ok();
        node.run("topic copy undeleted copy").ok();

        // Then
        for (String topic : List.of("undeleted", "copy"))
            eventually(() -> assertThat(typed(topic)).as(topic).containsExactly("{total:7,id:50}", "{}"));
    }

    @Test
    void aRestoredContextDecodesWhatDerivesFromItsTopicButNotTheNextTopicOfItsName() throws IOException {
        // Given a topic whose id 1 is taken where it is restored
        try (SecuredNode old = new SecuredNode(
                        directory.resolve("old"),
                        "chronik.backup.enable=true",
                        "chronik.storage.url=file://" + directory.resolve("old-store"));
                RegistryConnection ofOld = new RegistryConnection(old.cluster.properties())) {
            register(new RegistryClient(ofOld::send), "orders-value", ID, AMOUNT);
            old.run("topic create orders -p 1").ok();
            Path file = Files.writeString(directory.resolve("line"), "{\"id\":7,\"amount\":50}\n");
            old.run("produce orders --schema -f " + file).ok();
            old.run("backup now").ok();
        }
        register("Order", AMOUNT, ID);
        node.run("topic restore orders --from file://" + directory.resolve("old-store"))
                .ok();
        register("orders-value", ID);
        eventually(() -> assertThat(typed("orders")).containsExactly("{id:7,amount:50}"));

        // When
        node.run("topic copy orders copy").ok();
        node.run("topic create existing -p 1").ok();
        node.run("topic copy orders existing").ok();
        node.run("backup now").ok();
        node.run("topic restore orders --backup --as again").ok();
        node.run("topic delete orders").ok();
        node.run("topic restore orders --as undeleted").ok();
        node.run("topic create orders -p 1 -c " + SchemaBinding.CONTEXT + "=.").ok();
        produce("orders --subject Order", "{'id':8,'amount':60}");
        node.run("backup now").ok();
        node.run("topic restore orders --backup --as next").ok();

        // Then
        for (String topic : List.of("copy", "existing", "again", "undeleted"))
            eventually(() -> assertThat(typed(topic)).as(topic).containsExactly("{id:7,amount:50}"));
        for (String topic : List.of("orders", "next"))
            eventually(() -> assertThat(typed(topic)).as(topic).containsExactly("{amount:60,id:8}"));
        node.run("topic alter orders --delete-config " + SchemaBinding.CONTEXT).ok();
        assertThat(typed("orders")).containsExactly("{}");
    }

    @Test
    void aParquetCopyForgetsTheRenamesOfARemovedAlias() throws IOException {
        registry.updateConfig("orders-value", "{\"alias\":\"shared\"}");
        createWithRename("orders");
        node.run("topic alter orders -c chronik.sql.parquet.enable=true").ok();
        eventually(() -> assertThat(sum("orders")).contains("[[105]]", "\"parquetRecords\":2"));

        registry.deleteConfig("orders-value");

        assertThat(sum("orders")).contains("[[5]]");
    }

    @Test
    void aParquetCopyIsWrittenAgainWhenItsIdsMeanOtherSchemas() throws IOException {
        // Given
        register("orders-value", ID, TOTAL);
        register(":.staging:unrelated", TOTAL, ID);
        node.run("topic create orders -p 1 -c chronik.sql.parquet.enable=true").ok();
        produce("orders --schema", "{'id':31,'total':47}");
        eventually(() -> assertThat(sum("orders")).contains("[[47]]", "\"parquetRecords\":1"));

        // When
        node.run("topic alter orders" + STAGED).ok();

        // Then
        assertThat(sum("orders")).contains("[[31]]");
        eventually(() -> assertThat(sum("orders")).contains("[[31]]", "\"parquetRecords\":1"));
    }

    @Test
    void aParquetCopyIsWrittenAgainWhenASchemaArrivesInAnotherSubject() throws IOException {
        // Given
        register("orders-value", TOTAL);
        node.run("topic create orders -p 1 -c chronik.sql.parquet.enable=true").ok();
        try (var producer = node.cluster.producer(Map.of())) {
            for (String value : List.of("\0\0\0\0\1\2", "\0\0\0\0\2\4"))
                assertThat(producer.send(new ProducerRecord<>("orders", value))).succeedsWithin(Deadline.get());
        }
        eventually(() -> assertThat(sum("orders")).contains("[[1]]", "\"parquetRecords\":2"));

        // When
        register("unrelated", "{'name':'total','type':'long'}");

        // Then
        eventually(() -> assertThat(sum("orders")).contains("[[3]]", "\"parquetRecords\":2"));
    }

    @Test
    void aMirrorFollowsTheBindingOfItsSourceButDoesNotValidate() {
        try (var standby = new SecuredNode(directory.resolve("standby"))) {
            // Given
            node.run("topic create orders" + STAGED + VALIDATED).ok();
            Supplier<Map<String, String>> mirror = () -> standby.cluster
                    .node(1)
                    .context()
                    .image()
                    .configOf(new ConfigResource(ConfigResource.Type.TOPIC, "orders"));
            standby.run("link create old --source " + node.cluster.address(1)).ok();
            eventually(() -> assertThat(mirror.get()).containsEntry(SchemaBinding.CONTEXT, ".staging"));

            // When
            node.run("topic alter orders -c " + SchemaBinding.CONTEXT + "=.live")
                    .ok();

            // Then
            eventually(() -> assertThat(mirror.get()).containsEntry(SchemaBinding.CONTEXT, ".live"));
            assertThat(mirror.get()).doesNotContainKey("chronik.value.schema.validation");
        }
    }

    private void createWithRename(String topic) throws IOException {
        node.run("topic create " + topic + " -p 1").ok();
        register(topic + "-value", ID, AMOUNT);
        produce(topic + " --schema", "{'id':1,'amount':100}");
        register(topic + "-value", ID, TOTAL);
        produce(topic + " --schema", "{'id':2,'total':5}");
    }

    private void register(String subject, String... fields) {
        register(registry, subject, fields);
    }

    private static void register(RegistryClient registry, String subject, String... fields) {
        String text = "{'type':'record','name':'Order','fields':[" + String.join(",", fields) + "]}";
        var _ = registry.register(
                subject, SchemaDefinition.of(SchemaType.AVRO, text.replace('\'', '"'), List.of()), false);
    }

    private void produce(String arguments, String line) throws IOException {
        Path file = Files.writeString(directory.resolve("line"), line.replace('\'', '"') + "\n");
        node.run("produce " + arguments + " -f " + file).ok();
    }

    private List<String> typed(String topic) {
        return unquoted(new FreshReader(node.cluster.properties()).typed(topic));
    }

    private String sum(String topic) throws IOException {
        Path file = directory.resolve("result.json");
        node.run("sql -O " + file, "SELECT sum(total)::BIGINT FROM " + topic).ok();
        return Files.readString(file).replaceAll("\\s", "");
    }

    private static List<String> unquoted(List<String> values) {
        return values.stream().map(value -> value.replace("\"", "")).toList();
    }
}

package io.chronik.it.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.plan.AffectedTests;
import io.chronik.harness.plan.Checkout;
import io.chronik.harness.plan.NearestTests;
import io.chronik.harness.plan.TestSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TestPlansTest {
    private static final String TAIL = "core/log/src/main/java/log/Tail.java";
    private static final String SHARE = "broker/queues/src/main/java/queues/Share.java";

    private static final Checkout CHECKOUT = new Checkout(
            Map.of(
                    "core/log", Set.of(),
                    "libs/schemas", Set.of(),
                    "broker/queues", Set.of("core/log"),
                    "testing/harness", Set.of(),
                    "testing/it", Set.of("broker/queues", "libs/schemas")),
            List.of(
                    source("libs/schemas", "AvroTest", "Disks Tail walk(Path.of(\"../..\"))"),
                    source("testing/it", "ManualTest", "Pages"),
                    source("testing/it", "Pages", "Path.of(\"../../docs/\")"),
                    source("testing/it", "QueueChaosTest", "\"README.md\""),
                    source("broker/queues", "Shares", "Disks"),
                    source("broker/queues", "ShareTest", "Shares Share"),
                    source("core/log", "Disks", ""),
                    source("core/log", "IndexTest", ""),
                    source("core/log", "TailTest", "Tail")));

    private static TestSource source(String module, String name, String text) {
        return TestSource.of(module + "/src/test/java/" + name + ".java", text);
    }

    private static List<String> affectedBy(String path) {
        return AffectedTests.of(CHECKOUT, List.of(path)).stream()
                .map(TestSource::className)
                .toList();
    }

    private static List<String> nearestTo(List<List<String>> commits) {
        return NearestTests.of(CHECKOUT, commits).stream()
                .map(TestSource::className)
                .toList();
    }

    @Test
    void productCodeAffectsItsModuleAndAllThatDependOnIt() {
        assertThat(affectedBy(TAIL))
                .containsExactly("ManualTest", "QueueChaosTest", "ShareTest", "IndexTest", "TailTest");
        assertThat(affectedBy(SHARE)).containsExactly("ManualTest", "QueueChaosTest", "ShareTest");
    }

    @Test
    void aTestAffectsOnlyItself() {
        assertThat(affectedBy("core/log/src/test/java/TailTest.java")).containsExactly("TailTest");
    }

    @Test
    void aHelperAffectsTheTestsThatCanReachIt() {
        assertThat(affectedBy("core/log/src/test/java/Disks.java")).containsExactly("ShareTest");
    }

    @Test
    void aPageAffectsTheTestsThatReadIt() {
        assertThat(affectedBy("docs/design/log.md")).containsExactly("AvroTest", "ManualTest");
        assertThat(affectedBy("README.md")).containsExactly("AvroTest", "QueueChaosTest");
        assertThat(affectedBy("SECURITY.md")).containsExactly("AvroTest");
    }

    @Test
    void aTestThatReadsAllTestsIsAffectedByThemAndByNoPage() {
        TestSource reader = source("testing/it", "StyleTest", "read(Path.of(\"../..\")) \"src/test/java\"");
        Checkout checkout = new Checkout(CHECKOUT.dependencies(), List.of(reader));

        assertThat(AffectedTests.of(checkout, List.of("core/log/src/test/java/TailTest.java")))
                .containsExactly(reader);
        assertThat(AffectedTests.of(checkout, List.of("docs/design/log.md"))).isEmpty();
    }

    @Test
    void theBuildAndTheHarnessAffectAllTests() {
        for (String path : List.of("pom.xml", "chronik", "testing/harness/src/main/java/Deadline.java"))
            assertThat(affectedBy(path)).hasSize(6);
    }

    @Test
    void testsThatNameAChangedClassComeFirstThenItsModuleThenItsDependents() {
        assertThat(nearestTo(List.of(List.of(TAIL))))
                .containsExactly("TailTest", "IndexTest", "ManualTest", "QueueChaosTest", "ShareTest", "AvroTest");
    }

    @Test
    void anIntegrationTestIsNearTheModuleThatItsNameHas() {
        assertThat(nearestTo(List.of(List.of(SHARE)))).startsWith("ShareTest", "QueueChaosTest", "ManualTest");
    }

    @Test
    void theLatestCommitCountsMost() {
        String avro = "libs/schemas/src/test/java/AvroTest.java";
        String index = "core/log/src/test/java/IndexTest.java";

        assertThat(nearestTo(List.of(List.of(), List.of(index), List.of(avro)))).startsWith("IndexTest", "AvroTest");
        assertThat(nearestTo(List.of(List.of(avro), List.of(index)))).startsWith("AvroTest", "IndexTest");
    }
}

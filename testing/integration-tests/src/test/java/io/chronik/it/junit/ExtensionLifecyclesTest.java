package io.chronik.it.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import io.chronik.junit.ChronikExtension;
import io.chronik.junit.EmbeddedChronik;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The ways to register chronik-junit without Spring. Those with Spring are in `apps/junit/sample`.
@Tag("node")
@ResourceLock("spring.kafka.bootstrap-servers")
class ExtensionLifecyclesTest {
    @Nested
    class InAnInstanceField {
        @RegisterExtension
        final ChronikExtension kafka = new ChronikExtension().topic("orders", 1);

        private final String early = kafka.bootstrapServers();

        @RepeatedTest(2)
        void anInitializerGetsTheNodeOfTheTest() {
            assertThat(kafka.bootstrapServers()).isEqualTo(early);
            assertThat(new ExtensionNode(kafka).send("orders")).isZero();
        }

        @RepeatedTest(2)
        void aMemberThatClosedWithoutLeavingIsRemoved() {
            var node = new ExtensionNode(kafka);
            node.send("orders");
            try (var admin = Clients.admin(node);
                    var member = Clients.consumer(
                            node, "group.id", "g", "group.instance.id", "static", "auto.offset.reset", "earliest")) {
                assertThat(Clients.get(admin.listGroups().all())).isEmpty();
                member.subscribe(List.of("orders"));
                assertThat(Clients.poll(member, 1))
                        .extracting(ConsumerRecord::offset)
                        .containsExactly(0L);
            }
        }
    }

    @Nested
    class WithProducersLeftOpen {
        private static final List<AutoCloseable> OPEN = new ArrayList<>();

        @RegisterExtension
        final ChronikExtension kafka = new ChronikExtension().topic("orders", 1);

        @RepeatedTest(2)
        void aDeclaredTopicStartsAtZeroOnAReusedNode() {
            var producer = Clients.producer(new ExtensionNode(kafka));
            OPEN.add(producer);
            assertThat(Clients.get(producer.send(new ProducerRecord<>("orders", "tea")))
                            .offset())
                    .isZero();
        }

        @AfterAll
        static void close() throws Exception {
            for (AutoCloseable producer : OPEN) producer.close();
        }
    }

    @Nested
    @ExtendWith(ChronikExtension.class)
    class WithExtendWith {
        @BeforeAll
        static void setUp(ChronikExtension kafka) {
            new ExtensionNode(kafka).create("audit", 6, Map.of());
        }

        @Nested
        class Inner {
            @ParameterizedTest
            @ValueSource(ints = {1, 2})
            void theTopicsOfTheSetUpStayAndThoseOfATestGo(int partitions, ChronikExtension kafka) {
                var node = new ExtensionNode(kafka);
                node.create("own", partitions, Map.of());
                assertThat(node.send("audit")).isZero();
                assertThat(node.partitions("audit")).isEqualTo(6);
            }
        }
    }

    @Nested
    @EmbeddedChronik(count = 3, topics = "orders", bootstrapServersProperty = "shop.brokers")
    class WithTheAnnotation {
        @RepeatedTest(2)
        void thereAreThreeNodes(ChronikExtension kafka) {
            var node = new ExtensionNode(kafka);
            assertThat(System.getProperty("shop.brokers")).isEqualTo(kafka.bootstrapServers());
            assertThat(node.send("orders")).isZero();
            assertThat(node.partitions("orders")).isEqualTo(2);
            try (var admin = Clients.admin(node)) {
                assertThat(Clients.get(admin.describeCluster().nodes())).hasSize(3);
            }
        }
    }

    @AfterAll
    static void thePropertiesAreRestored() {
        assertThat(System.getProperty("shop.brokers")).isNull();
    }
}

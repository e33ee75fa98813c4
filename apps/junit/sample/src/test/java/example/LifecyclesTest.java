package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.chronik.junit.ChronikExtension;
import io.chronik.junit.EmbeddedChronik;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** However a class registers Chronik, the application is on its node, and keeps working from test to test. */
class LifecyclesTest {
    @SpringBootTest(properties = {"spring.kafka.streams.auto-startup=false", "replies=receipts"})
    @Import(Customer.class)
    @Timeout(120)
    abstract static class Shop {
        @Autowired
        KafkaTemplate<String, String> template;

        @Autowired
        Customer customer;

        @Value("${spring.kafka.bootstrap-servers}")
        String address;

        abstract int defaultPartitions();

        @RepeatedTest(2)
        void anOrderSurvivesARejection(ChronikExtension kafka) throws Exception {
            assertEquals(kafka.bootstrapServers(), address);
            try (var admin = Admin.create(Map.of("bootstrap.servers", address))) {
                var own = new NewTopic("own", Optional.empty(), Optional.empty());
                assertEquals(defaultPartitions(), admin.createTopics(List.of(own)).numPartitions("own").get());
                var orders = Map.of(new TopicPartition("orders", 5), OffsetSpec.earliest());
                long startOffset = admin.listOffsets(orders).all().get().values().iterator().next().offset();

                kafka.refuse(1);
                String product = UUID.randomUUID().toString();
                var sent = template.executeInTransaction(transaction -> transaction.send("orders", 5, "ada", product));

                assertEquals(startOffset, sent.get().getRecordMetadata().offset());
                assertEquals("receipt for " + product, customer.receipts.take());
            }
        }
    }

    abstract static class WithStaticField extends Shop {
        @RegisterExtension
        static final ChronikExtension kafka = new ChronikExtension().topic("receipts", 1);

        @Override
        int defaultPartitions() {
            return 1;
        }
    }

    @Nested
    class Inheriting extends WithStaticField {}

    @Nested
    class WithTheCachedContext extends WithStaticField {}

    @Nested
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    class PerClass extends WithStaticField {
        @DynamicPropertySource
        static void properties(DynamicPropertyRegistry registry) {
            registry.add("spring.kafka.consumer.bootstrap-servers", kafka::bootstrapServers);
        }
    }

    @Nested
    class WithOtherSettings extends Shop {
        @RegisterExtension
        static final ChronikExtension kafka = new ChronikExtension().set("num.partitions", "3");

        @Override
        int defaultPartitions() {
            return 3;
        }
    }

    @Nested
    class StartedByAnInitializer extends Shop {
        @RegisterExtension
        static final ChronikExtension kafka = new ChronikExtension();

        static final String EARLY = kafka.bootstrapServers();

        @Override
        int defaultPartitions() {
            return 1;
        }

        @Test
        void theApplicationIsOnThatNode() {
            assertEquals(EARLY, address);
        }
    }

    @Nested
    class WithAnInstanceField extends Shop {
        @RegisterExtension
        final ChronikExtension kafka = new ChronikExtension().set("num.partitions", "4");

        @Override
        int defaultPartitions() {
            return 4;
        }
    }

    @Nested
    @EmbeddedChronik(topics = "${replies}", partitions = 5, brokerProperties = "listeners=PLAINTEXT://localhost:0")
    @DirtiesContext(classMode = DirtiesContext.ClassMode.AFTER_EACH_TEST_METHOD)
    class WithDirtyContexts extends Shop {
        @Override
        int defaultPartitions() {
            return 5;
        }
    }
}

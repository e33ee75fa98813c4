package io.chronik.registry.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.authorization.Caller;
import io.chronik.api.authorization.Permission;
import io.chronik.registry.store.LogChunk;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import java.net.InetAddress;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class PeerCodecTest {
    @Test
    void everyKindOfMessageSurvivesARoundTrip() {
        Uuid topicId = new Uuid(1, 2);
        Caller caller = Caller.ofHttp(new KafkaPrincipal("User", "CN=a:b"), InetAddress.ofLiteral("::1"));
        MemoryRecords records = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[] {1}));
        List<PeerMessage> messages = List.of(
                new PeerMessage.Probe(),
                new PeerMessage.Standing(topicId, 7),
                PeerMessage.Standing.NO_TOPIC,
                new PeerMessage.Read(topicId, 1L << 40, true),
                new PeerMessage.Records(new LogChunk(-1, 9, true, records)),
                new PeerMessage.Write(
                        caller, RegistryRequest.of("PUT", "config").withBody("{}"), 500),
                new PeerMessage.Decided(RegistryResponse.ok("{}"), true, null),
                new PeerMessage.Decided(
                        RegistryResponse.error(40301, "denied"),
                        false,
                        Permission.ofCluster(AclOperation.WRITE).on("subject:a")),
                new PeerMessage.Rejected(50004, "no leader"),
                new PeerMessage.Unknown("timed out"));

        assertThat(messages)
                .allSatisfy(message -> assertThat(PeerCodec.EXTENSION.requestIn(PeerCodec.EXTENSION.request(message)))
                        .isEqualTo(message));
    }
}

package io.chronik.queues.api;

import static io.chronik.queues.ShareRequests.batch;
import static io.chronik.queues.api.QueueNode.errorOf;
import static io.chronik.queues.api.QueueNode.fetched;
import static io.chronik.queues.api.QueueNode.summary;
import static io.chronik.queues.partition.Acknowledgement.ACCEPT;
import static io.chronik.queues.partition.Acknowledgement.RELEASE;
import static io.chronik.queues.partition.Acknowledgement.RENEW;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryLimit;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.net.RecordedRequest;
import io.chronik.partitions.fetch.ReadPermissions;
import io.chronik.queues.ShareRequests;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ShareSessionTest extends OnQueueNode {
    @Test
    void eachRequestNeedsTheNextEpoch() {
        assertThat(ann.ask(ann.requests.fetch(0))).isEqualTo("p0");

        assertThat(ann.ask(ann.requests.fetch().setShareSessionEpoch(2))).isEqualTo("INVALID_SHARE_SESSION_EPOCH");
        assertThat(ann.ask(ann.requests.fetch().setShareSessionEpoch(-2))).isEqualTo("INVALID_SHARE_SESSION_EPOCH");
        assertThat(ann.ask(ann.requests.fetch().setShareSessionEpoch(1))).isEmpty();
        assertThat(errorOf(ann.send(ann.requests.acknowledge(0).setShareSessionEpoch(2))))
                .isEqualTo(Errors.NONE);
        assertThat(ann.ask(ann.requests.fetch().setShareSessionEpoch(2))).isEqualTo("INVALID_SHARE_SESSION_EPOCH");
        assertThat(bob.ask(bob.requests.fetch().setShareSessionEpoch(3))).isEqualTo("SHARE_SESSION_NOT_FOUND");
        assertThat(bob.ask(bob.requests.fetch().setShareSessionEpoch(-1))).isEqualTo("SHARE_SESSION_NOT_FOUND");
    }

    @Test
    void onlyAFetchWithoutAcknowledgementsOpensASession() {
        assertThat(ann.acknowledge(0, 0, ACCEPT)).isEqualTo(Errors.INVALID_SHARE_SESSION_EPOCH);
        assertThat(bob.ask(bob.requests.fetchAcknowledging(0, 0, ACCEPT))).isEqualTo("INVALID_REQUEST");
        assertThat(node.sessions.freeCount()).isEqualTo(QueueNode.MAX_SESSIONS);
    }

    @Test
    void malformedRequestsAreRejected() {
        assertThat(List.of(
                        ann.requests.fetch(0).setGroupId(null),
                        ann.requests.fetch(0).setMemberId(null),
                        ann.requests.fetch(0).setMemberId(""),
                        ann.requests.fetch(0).setMemberId("m".repeat(37)),
                        ann.requests.fetch(0).setShareAcquireMode((byte) 2),
                        ann.requests.fetch(0).setIsRenewAck(true)))
                .allSatisfy(request ->
                        assertThat(ann.ask(request.setShareSessionEpoch(0))).isEqualTo("INVALID_REQUEST"));
        assertThat(node.member("m".repeat(36)).fetch(0)).isEqualTo("p0");
    }

    @Test
    void aClusterThatIsNotFinalizedSaysHowToEnableShareGroups() {
        node.apply(new Command.SetFeature(MetadataVersions.FEATURE, (short) (MetadataVersions.QUEUES - 1)));

        RecordedRequest request = ann.send(ann.requests.fetch(0));

        assertThat(summary(request)).isEqualTo("UNSUPPORTED_VERSION");
        assertThat(fetched(request).errorMessage()).contains("chronik cluster upgrade finalize");
        assertThat(node.store.reads).isZero();
    }

    @Test
    void aSessionBeyondTheLimitIsRejectedOnlyAfterItsWait() {
        // Given
        for (int i = 0; i < QueueNode.MAX_SESSIONS - 1; i++)
            node.member("m" + i).fetch(0);
        ann.fetch(0);
        // When
        RecordedRequest request = bob.send(bob.requests.fetch(0).setMaxWaitMs(500));
        node.time.advance(499);
        // Then
        assertThat(request.waits()).isTrue();
        node.time.advance(1);
        assertThat(summary(request)).isEqualTo("SHARE_SESSION_LIMIT_REACHED");
        assertThat(ann.ask(ann.requests.fetch(0).setShareSessionEpoch(0))).isEqualTo("p0");
        ann.connection.close();
        assertThat(bob.ask(bob.requests.fetch(0).setShareSessionEpoch(0))).isEqualTo("p0");
    }

    @Test
    void aSessionThatOutgrowsTheMemoryLimitEnds() {
        // Given
        node.memory.setLimit(new MemoryLimit(MemoryKind.QUEUES, 100, 100_000, 1, 1));
        ann.fetch(0);
        // When
        String response = ann.fetch(IntStream.range(0, 1_000).toArray());
        // Then
        assertThat(response).isEqualTo("SHARE_SESSION_LIMIT_REACHED");
        assertThat(node.sessions.freeCount()).isEqualTo(QueueNode.MAX_SESSIONS);
    }

    @Test
    void theFinalEpochAppliesItsAcknowledgementsAndReleasesTheRest() {
        // Given
        node.produce(0, 4, 1);
        ann.fetch(0);
        // When
        String response = ann.ask(ann.requests.fetchAcknowledging(0, 1, ACCEPT).setShareSessionEpoch(-1));
        // Then
        assertThat(response).isEqualTo("p0");
        assertThat(node.sessions.freeCount()).isEqualTo(QueueNode.MAX_SESSIONS);
        assertThat(bob.fetch(0)).isEqualTo("p0 2-3x2");
    }

    @Test
    void aConsumerThatDisconnectsUsesUpAnAttempt() {
        node.produce(0, 2, 1);
        ann.fetch(0);
        RecordedRequest waiting = bob.await();

        ann.connection.close();

        assertThat(summary(waiting)).isEqualTo("p0 0-1x2");
    }

    @Test
    void aConnectionThatTheNodeClosesUsesUpNoAttempt() {
        node.produce(0, 2, 1);
        ann.fetch(0);

        ann.connection.closeByNode();

        assertThat(bob.fetch(0)).isEqualTo("p0 0-1x1");
    }

    @Test
    void aResponseThatWasNeverSentUsesUpNoAttempt() {
        node.produce(0, 2, 1);
        ann.send(ann.requests.fetch(0)).lose();

        ann.connection.close();

        assertThat(bob.fetch(0)).isEqualTo("p0 0-1x1");
    }

    @Test
    void aFetchWhoseConnectionHasClosedAcquiresNothing() {
        RecordedRequest abandoned = ann.await();
        ann.connection.close();

        node.produce(0, 1, 1);

        assertThat(summary(abandoned)).isEqualTo("p0");
        assertThat(bob.fetch(0)).isEqualTo("p0 0-0x1");
    }

    @Test
    void theOldConnectionOfAMemberDoesNotEndItsNewSession() {
        // Given
        node.produce(0, 1, 1);
        ann.fetch(0);
        QueueNode.Member reconnected = node.member("ann");
        reconnected.fetch(0);
        // When
        ann.connection.close();
        // Then
        assertThat(reconnected.acknowledge(0, 0, ACCEPT)).isEqualTo(Errors.NONE);
    }

    @Test
    void aForgottenPartitionIsNoLongerRead() {
        ann.fetch(0, 1);
        node.produce(0, 1, 1);
        node.produce(1, 1, 1);
        var forgotten = new ShareFetchRequestData.ForgottenTopic()
                .setTopicId(QueueNode.TOPIC_ID)
                .setPartitions(List.of(0));

        assertThat(ann.ask(ann.requests.fetch().setForgottenTopicsData(List.of(forgotten))))
                .isEqualTo("p1 0-0x1");
    }

    @Test
    void partitionsThatCannotBeReadFailAlone() {
        node.produce(0, 1, 1);
        node.assign(1, 2);
        ShareRequests ofUnknownTopic = new ShareRequests(QueueNode.GROUP, "bob", new Uuid(9, 9));
        ShareRequests ofUnknownGroup = new ShareRequests("nobody", "bob", QueueNode.TOPIC_ID);

        assertThat(bob.ask(ofUnknownTopic.fetch(0))).isEqualTo("p0 UNKNOWN_TOPIC_ID");
        assertThat(bob.ask(ofUnknownGroup.fetch(0))).isEqualTo("p0 UNKNOWN_SERVER_ERROR");
        assertThat(ann.fetch(1, 2)).isEqualTo("p1 NOT_LEADER_OR_FOLLOWER; p2 UNKNOWN_TOPIC_OR_PARTITION");
        assertThat(ann.ask(ann.requests.fetch(0).setMaxWaitMs(1)))
                .isEqualTo("p0 0-0x1; p1 NOT_LEADER_OR_FOLLOWER; p2 UNKNOWN_TOPIC_OR_PARTITION");
    }

    @Test
    void aPermissionThatIsRevokedAppliesToTheRunningSession() {
        // Given
        node.produce(0, 1, 1);
        ann.fetch(0);
        node.produce(0, 1, 1);
        // When
        node.permissions = new ReadPermissions("revoked", _ -> false);
        // Then
        assertThat(ann.fetch()).isEqualTo("p0 TOPIC_AUTHORIZATION_FAILED");
        assertThat(ann.acknowledge(0, 0, ACCEPT)).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        node.permissions = ReadPermissions.ALL;
        assertThat(ann.fetch()).isEqualTo("p0 1-1x1");
    }

    @Test
    void aWaitingFetchAcquiresNothingAfterItsPermissionHasEnded() {
        // Given
        RecordedRequest waiting = ann.await();
        assertThat(waiting.waits()).isTrue();
        // When
        node.permissions = new ReadPermissions("revoked", _ -> false);
        node.produce(0, 1, 1);
        // Then
        assertThat(summary(waiting)).isEqualTo("p0 TOPIC_AUTHORIZATION_FAILED");
        node.permissions = ReadPermissions.ALL;
        assertThat(bob.fetch(0)).isEqualTo("p0 0-0x1");
    }

    @Test
    void invalidAcknowledgementsChangeNothing() {
        node.produce(0, 4, 1);
        ann.fetch(0);
        bob.fetch(0);
        node.store.writes.clear();

        assertThat(acknowledge(batch(2, 3, ACCEPT), batch(0, 1, ACCEPT))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(acknowledge(batch(1, 0, ACCEPT))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(acknowledge(batch(0, 0))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(acknowledge(batch(0, 2, ACCEPT, RELEASE))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(acknowledge(batch(0, 0, (byte) 5))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(acknowledge(batch(0, 0, RENEW))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(acknowledge(batch(0, Long.MAX_VALUE, ACCEPT))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(bob.acknowledge(0, 0, ACCEPT)).isEqualTo(Errors.INVALID_RECORD_STATE);
        assertThat(node.store.writes).isEmpty();
        assertThat(ann.acknowledge(0, 3, ACCEPT)).isEqualTo(Errors.NONE);
    }

    @Test
    void aPartitionThatIsNamedTwiceHasAllItsAcknowledgementsApplied() {
        // Given
        node.produce(0, 2, 1);
        ann.fetch(0);
        ShareAcknowledgeRequestData request = ann.requests.acknowledge(0, 0, ACCEPT);
        request.topics()
                .add(bob.requests
                        .acknowledge(1, 1, ACCEPT)
                        .topics()
                        .iterator()
                        .next()
                        .duplicate());
        // When
        Errors error = errorOf(ann.send(request));
        // Then
        assertThat(error).isEqualTo(Errors.NONE);
        assertThat(node.store.startOffset(QueueNode.key(0))).isEqualTo(2);
    }

    @Test
    void aRenewalExtendsTheLockAndFetchesNothing() {
        // Given
        node.produce(0, 1, 1);
        ann.fetch(0);
        node.produce(0, 1, 1);
        node.time.advance(LOCK_MS - 1);
        // When
        RecordedRequest renewal = ann.send(ann.requests
                .fetchAcknowledging(0, 0, RENEW)
                .setIsRenewAck(true)
                .setMinBytes(0)
                .setMaxBytes(0)
                .setMaxRecords(0));
        node.time.advance(LOCK_MS - 1);
        // Then
        assertThat(summary(renewal)).isEqualTo("p0");
        assertThat(fetched(renewal).acquisitionLockTimeoutMs()).isEqualTo(LOCK_MS);
        assertThat(ann.acknowledge(0, 0, ACCEPT)).isEqualTo(Errors.NONE);
    }

    private Errors acknowledge(ShareAcknowledgeRequestData.AcknowledgementBatch... batches) {
        return errorOf(ann.send(ann.requests.acknowledge(0, batches)));
    }
}

package io.chronik.quorum.address;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.config.HostPort;
import io.chronik.metadata.NodeImage;
import io.chronik.quorum.address.AddressBook.Configured;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/// Which addresses node 1 uses. The metadata has nodes 1 to 4 on the hosts `old-1` to `old-4`.
class AddressChangeTest {
    private static final Configured ALL_NEW = new Configured(Map.of(2, at("new-2"), 3, at("new-3")), List.of());
    private static final Configured OTHERS_STAY = new Configured(Map.of(2, at("old-2"), 3, at("old-3")), List.of());
    private static final AddressHistory AT_OLD = new AddressHistory(at("old-1"), List.of());

    private final List<HostPort> probed = new ArrayList<>();
    private Set<NodeAddress> stored = new LinkedHashSet<>(List.of(old(1), old(2), old(3), old(4)));
    private boolean originalRuns;
    private long nowMs;

    @Test
    void aNodeThatHasNotMovedUsesTheMetadataWhateverItsListSays() {
        AddressChange start = start("old-1", ALL_NEW, AT_OLD);

        assertThat(start.needsAnnouncer()).isFalse();
        assertThat(start.addresses().route(old(2))).contains(at("old-2"));
    }

    @Test
    void aDirectoryOfAnEarlierReleaseHasMovedOnlyIfItsLogSaysSo() {
        assertThat(start("old-1", OTHERS_STAY, AddressHistory.UNKNOWN).moved()).isFalse();
        assertThat(start("new-1", ALL_NEW, AddressHistory.UNKNOWN).moved()).isTrue();
    }

    @Test
    void aSingleNodeHasNobodyToTell() {
        stored = Set.of(old(1));

        assertThat(start("new-1", Configured.NOTHING, AT_OLD).needsAnnouncer()).isFalse();
        assertThat(probed).isEmpty();
    }

    @Test
    void withAllNewAddressesNoOldOneIsEverContacted() {
        AddressBook book = start("new-1", ALL_NEW, AT_OLD).addresses();

        assertThat(book.route(old(2))).contains(at("new-2"));
        assertThat(book.route(old(4))).isEmpty();
        assertThat(book.mayContact(at("old-2"))).isFalse();
        assertThat(book.audience()).containsExactly(at("new-2"), at("new-3"));
        assertThat(probed).isEmpty();
    }

    @Test
    void aLaterStartStillAvoidsTheOldAddresses() {
        // Given
        AddressHistory recorded = start("new-1", ALL_NEW, AT_OLD).addresses().history();

        // When
        AddressChange later = start("new-1", ALL_NEW, recorded);

        // Then
        assertThat(later.moved()).isFalse();
        assertThat(later.addresses().route(old(4))).isEmpty();
        assertThat(later.addresses().route(node(4, "new-4"))).contains(at("new-4"));
    }

    @Test
    void anAnnouncementOverridesTheMetadataForAWhile() {
        // Given
        AddressBook book = start("old-1", OTHERS_STAY, AT_OLD).addresses();

        // When
        book.onAnnounced(node(2, "new-2"));

        // Then
        assertThat(book.route(old(2))).contains(at("new-2"));
        nowMs += AddressBook.ANNOUNCEMENT_MS;
        assertThat(book.route(node(2, "newer-2"))).contains(at("newer-2"));
    }

    @Test
    void aNodeThatAnswersAtItsStoredAddressShowsThatOnlyThisOneHasMoved() {
        // Given
        AddressBook book = start("new-1", OTHERS_STAY, AT_OLD).addresses();

        // When
        book.onAnnounced(old(2));

        // Then
        assertThat(book.route(old(4))).contains(at("old-4"));
        assertThat(book.history().former()).isEmpty();
    }

    @Test
    void swappedAddressesFollowTheList() {
        Configured swapped = new Configured(Map.of(2, at("old-1"), 3, at("old-3")), List.of());

        AddressBook book = start("old-2", swapped, AT_OLD).addresses();

        assertThat(book.route(old(2))).contains(at("old-1"));
        assertThat(book.route(old(3))).contains(at("old-3"));
    }

    @Test
    void withoutAListTheStoredAddressesAreAsked() {
        assertThat(start("new-1", Configured.NOTHING, AT_OLD).addresses().audience())
                .containsExactly(at("old-2"), at("old-3"), at("old-4"));
    }

    @Test
    void aCopyOfANodeThatStillRunsLeavesItsClusterAloneEvenIfTheListNamesIt() {
        originalRuns = true;
        for (Configured given :
                List.of(OTHERS_STAY, Configured.NOTHING, new Configured(Map.of(), List.of(at("old-2"))))) {
            // When
            AddressBook book = start("new-1", given, AT_OLD).addresses();
            book.onAnnounced(old(2));

            // Then
            assertThat(book.audience()).isEmpty();
            assertThat(book.route(old(2))).isEmpty();
            assertThat(book.mayContact(at("old-2"))).isFalse();
        }
        assertThat(probed).containsOnly(at("old-1"));
    }

    @Test
    void aNodeThatStayedBehindIsUsedOnceItHasShownUpInThisCluster() {
        // Given
        AddressBook book = start("new-1", ALL_NEW, AT_OLD).addresses();
        NodeImage own = registration(node(1, "new-1"), 100);
        book.onRegistrations(own, List.of(own, registration(old(4), 7)), "CONTROLLER");
        assertThat(book.route(old(4))).isEmpty();

        // When
        book.onRegistrations(own, List.of(own, registration(old(4), 101)), "CONTROLLER");

        // Then
        assertThat(book.route(old(4))).contains(at("old-4"));
    }

    private AddressChange start(String host, Configured given, AddressHistory history) {
        return AddressChange.of(
                node(1, host),
                given,
                history,
                () -> stored,
                address -> probed.add(address) && originalRuns,
                () -> nowMs);
    }

    private static NodeImage registration(NodeAddress node, long epoch) {
        var internal = new NodeImage.Endpoint(
                "CONTROLLER", "PLAINTEXT", node.address().host(), node.address().port());
        return new NodeImage(node.nodeId(), epoch, new Uuid(1, 1), List.of(internal), null, false);
    }

    private static NodeAddress old(int nodeId) {
        return node(nodeId, "old-" + nodeId);
    }

    private static NodeAddress node(int nodeId, String host) {
        return new NodeAddress(nodeId, at(host));
    }

    private static HostPort at(String host) {
        return new HostPort(host, 9093);
    }
}

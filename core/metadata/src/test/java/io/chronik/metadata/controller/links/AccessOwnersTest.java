package io.chronik.metadata.controller.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.link.AccessEntry;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSource;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import io.chronik.metadata.security.Revocation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Access that travels between Chronik clusters, which tell each other the origin of each entry.
class AccessOwnersTest {
    private static final AccessEntry ANN = acl("User:ann", AclPermissionType.ALLOW);
    private static final AccessEntry BOB = acl("User:bob", AclPermissionType.ALLOW);
    private static final AccessEntry NO_TEMPS = acl("Group:temps", AclPermissionType.DENY);
    private static final AccessEntry TEMP = new AccessEntry.Member("temps", "ann");
    private static final AccessEntry BLOCK = new AccessEntry.Block("bob");

    private final Site one = new Site("one");
    private final Site two = new Site("two");
    private int linkCount;

    private final class Site {
        final String id;
        final ControllerSettings settings = new ControllerSettings(
                1,
                ControllerSettings.ALL_UP_TO_THREE,
                true,
                Map.of("authorizer.class.name", "standard", "super.users", "User:root"));
        ClusterImage image = ClusterImage.EMPTY.apply(
                new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.SHARED_ACCESS));

        Site(String id) {
            this.id = id;
        }

        void apply(List<Command> commands) {
            for (Command command : commands) image = image.apply(command);
        }

        void add(AccessEntry... entries) {
            Map<String, Revocation> revocations = new HashMap<>();
            for (AccessEntry entry : entries)
                if (entry instanceof AccessEntry.Block(String user))
                    revocations.put(user, new Revocation(true, 5, 5, 0));
            apply(new AccessCommands(image, List.of(entries), List.of()).all(revocations, false));
        }

        void remove(AccessEntry... entries) {
            apply(new AccessCommands(image, List.of(), List.of(entries)).all(Map.of(), false));
        }

        List<AccessEntry> entries() {
            return AccessEntry.of(image.security());
        }

        Decision<AccessSync.Result> decide(Site source) {
            Set<Link.Synced> all = Set.of(Link.Synced.values());
            if (image.links().link(source.id).isEmpty()) {
                var from = LinkSource.of("host:9092", source.id, Map.of());
                apply(List.of(new LinkCommand.SetLink(new Link(
                        source.id, new Uuid(1, ++linkCount), from, List.of(), List.of(), 0, all, Link.State.ACTIVE))));
            }
            Link link = image.links().link(source.id).orElseThrow();
            return AccessSync.follow(image, id, link, SourceAccess.of(source.image, source.id, id, all), settings);
        }

        List<String> follow(Site source) {
            Decision<AccessSync.Result> decision = decide(source);
            apply(decision.commands());
            assertThat(decide(source).commands()).as("a repetition").isEmpty();
            return decision.reply().problems();
        }

        void takeOverFrom(Site source) {
            Link link = image.links().link(source.id).orElseThrow();
            apply(List.of(new LinkCommand.SetLink(link.with(Link.State.PROMOTED))));
            apply(LinkDefinitions.delete(image, link.name(), link.id()));
        }
    }

    @Test
    void membersAndRevocationsFollowTheSource() {
        one.add(ANN, NO_TEMPS, TEMP, BLOCK);
        assertThat(two.follow(one)).isEmpty();
        assertThat(two.entries()).containsExactlyInAnyOrder(ANN, NO_TEMPS, TEMP, BLOCK);

        one.remove(TEMP, BLOCK);
        two.follow(one);

        assertThat(two.entries()).containsExactlyInAnyOrder(ANN, NO_TEMPS);
    }

    @Test
    void noPrefixOfADecisionAllowsAMemberWhatHerGroupIsDenied() {
        for (boolean adds : List.of(true, false)) {
            if (adds) one.add(ANN, NO_TEMPS, TEMP);
            else one.remove(ANN, NO_TEMPS, TEMP);
            for (Command command : two.decide(one).commands()) {
                two.apply(List.of(command));
                if (two.entries().contains(ANN)) assertThat(two.entries()).contains(NO_TEMPS, TEMP);
            }
            assertThat(two.entries()).hasSameElementsAs(one.entries());
        }
    }

    @Test
    void whatTheStandbyRemovesStaysRemovedAfterAFailbackAndAnotherRoundTrip() {
        // Given
        one.add(ANN, BOB);
        two.follow(one);
        two.takeOverFrom(one);
        two.remove(ANN);

        // When, then
        one.follow(two);
        assertThat(one.entries()).containsExactly(BOB);

        one.takeOverFrom(two);
        one.remove(BOB);
        two.follow(one);
        assertThat(two.entries()).isEmpty();
    }

    @Test
    void aFailbackKeepsTheEntriesOfClustersThatFollowEachOther() {
        one.add(ANN, NO_TEMPS);
        two.follow(one);
        one.follow(two);
        two.takeOverFrom(one);
        one.follow(two);

        two.follow(one);
        one.follow(two);

        assertThat(one.entries()).isEqualTo(two.entries()).containsExactlyInAnyOrder(ANN, NO_TEMPS);
    }

    @Test
    void aFailbackDoesNotReviveWhatThePrimaryRemovedAfterTheLastCopy() {
        one.add(ANN);
        two.follow(one);
        one.remove(ANN);
        two.takeOverFrom(one);

        assertThat(one.follow(two)).singleElement().asString().contains("User:ann");

        assertThat(one.entries()).isEmpty();

        // Until it is granted anew
        two.remove(ANN);
        one.takeOverFrom(two);
        two.follow(one);
        two.takeOverFrom(one);
        two.add(ANN);
        assertThat(one.follow(two)).isEmpty();
        assertThat(one.entries()).containsExactly(ANN);
    }

    @Test
    void aRemovalTravelsBackAfterAPromotionOfSingleTopics() {
        one.add(ANN);
        two.follow(one);
        var promoted = new MirrorState.Promoted(1, true, List.of(), Optional.empty());
        two.apply(List.of(
                new LinkCommand.SetMirror(new Mirror(new Uuid(3, 3), "payroll", one.id, new Uuid(4, 4), promoted))));
        two.remove(ANN);
        two.apply(LinkDefinitions.delete(
                two.image, one.id, two.image.links().link(one.id).orElseThrow().id()));

        one.follow(two);

        assertThat(one.entries()).isEmpty();
    }

    @Test
    void aRevocationThatWasLiftedBetweenTwoRoundsEndsTheLoginsHereButOneFromBeforeTheLinkDoesNot() {
        for (long revokedMs : List.of(5L, 9L)) {
            one.apply(
                    List.of(new SecurityCommand.SetRevocation("bob", new Revocation(false, revokedMs, revokedMs, 1))));

            two.follow(one);

            assertThat(two.image.security().accounts().revocationOf("bob"))
                    .isEqualTo(new Revocation(false, revokedMs, revokedMs, revokedMs == 5 ? 0 : 1));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aRemovalTravelsAroundARingOfLinksAndDoesNotComeBack(int size) {
        List<Site> ring = List.of(one, two, new Site("three")).subList(0, size);
        Runnable rounds = () -> {
            for (int turn = 0; turn < 3 * size; turn++) ring.get(turn % size).follow(ring.get((turn + 1) % size));
        };
        one.add(ANN);
        two.add(BOB);
        rounds.run();
        assertThat(ring).allSatisfy(site -> assertThat(site.entries()).containsExactlyInAnyOrder(ANN, BOB));

        one.remove(ANN);
        rounds.run();

        assertThat(ring).allSatisfy(site -> assertThat(site.entries()).containsExactly(BOB));
    }

    @Test
    void aRevocationOfThisClustersAdministratorIsReportedAndNotCopied() {
        one.add(new AccessEntry.Block("root"));

        assertThat(two.follow(one)).singleElement().asString().contains("User:root", "may administer");

        assertThat(two.entries()).isEmpty();
    }

    @Test
    void aLinkFromBeforeTheUpgradeReportsMembersAndKeepsOwningItsAcls() {
        // Given
        two.image = ClusterImage.EMPTY.apply(
                new Command.SetFeature(MetadataVersions.FEATURE, (short) (MetadataVersions.SHARED_ACCESS - 1)));
        one.add(ANN, BOB, NO_TEMPS, TEMP);
        assertThat(two.follow(one)).singleElement().asString().contains("finalize", "User:ann in Group:temps");

        // When
        two.apply(List.of(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.SHARED_ACCESS)));
        one.remove(BOB);

        // Then
        assertThat(two.follow(one)).isEmpty();
        assertThat(two.entries()).containsExactlyInAnyOrder(ANN, NO_TEMPS, TEMP);
    }

    private static AccessEntry acl(String principal, AclPermissionType permission) {
        return new AccessEntry.Acl(new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "payroll", PatternType.LITERAL),
                new AccessControlEntry(principal, "*", AclOperation.READ, permission)));
    }
}

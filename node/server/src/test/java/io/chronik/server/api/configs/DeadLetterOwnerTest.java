package io.chronik.server.api.configs;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.authorization.Caller;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.SecurityCommand;
import io.chronik.protocol.deadletter.DeadLetter;
import java.net.InetAddress;
import java.util.List;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeadLetterOwnerTest {
    private static final Caller ANN =
            Caller.ofHttp(new KafkaPrincipal("User", "ann"), InetAddress.ofLiteral("10.0.0.1"));
    private static final String OF_ANN = "SASL_SSL 10.0.0.1 User:ann";
    private static final ClusterImage OPEN =
            ClusterImage.EMPTY.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.QUEUES));
    private static final ClusterImage WITH_ACLS = OPEN.apply(new SecurityCommand.AddAcls(List.of(new AclBinding(
            new ResourcePattern(ResourceType.GROUP, "g", PatternType.LITERAL),
            new AccessControlEntry("User:ann", "*", AclOperation.ALTER_CONFIGS, AclPermissionType.ALLOW)))));

    @ParameterizedTest
    @CsvSource({
        "errors.deadletterqueue.topic.name, SET",
        "errors.deadletterqueue.copy.record.enable, SET",
        "errors.deadletterqueue.copy.record.enable, DELETE",
        "chronik.share.dead.letter.owner, SET",
        "chronik.share.dead.letter.owner, DELETE"
    })
    void whoeverChangesWhatIsCopiedBecomesTheOwner(String setting, OpType operation) {
        assertThat(ownerChanges(WITH_ACLS, setting, operation)).containsExactly("SET " + OF_ANN);
    }

    @Test
    void withoutATopicThereIsNoOwner() {
        assertThat(ownerChanges(WITH_ACLS, DeadLetter.TOPIC_SETTING, OpType.DELETE))
                .containsExactly("DELETE null");
    }

    @Test
    void aSettingThatIsOlderThanTheAclsBelongsToItsUserOrElseToTheAnonymousUser() {
        Caller anonymous = Caller.ofHttp(KafkaPrincipal.ANONYMOUS, ANN.address());

        assertThat(ownerChanges(OPEN, DeadLetter.TOPIC_SETTING, OpType.SET)).containsExactly("SET " + OF_ANN);
        assertThat(ownerChanges(OPEN, anonymous, DeadLetter.TOPIC_SETTING, OpType.SET))
                .containsExactly("DELETE null");
        assertThat(DeadLetterOwner.of(OPEN, "g")).isEmpty();
        assertThat(DeadLetterOwner.of(WITH_ACLS, "g").map(Caller::principal)).contains(KafkaPrincipal.ANONYMOUS);
    }

    @Test
    void otherSettingsLeaveTheOwnerAlone() {
        assertThat(ownerChanges(WITH_ACLS, "share.delivery.count.limit", OpType.SET))
                .isEmpty();
    }

    @Test
    void replacingAllSettingsCannotNameAnotherOwner() {
        var group = new AlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(ConfigResource.Type.GROUP.id())
                .setResourceName("g");
        for (String name : List.of(DeadLetter.TOPIC_SETTING, DeadLetterOwner.SETTING))
            group.configs()
                    .add(new AlterConfigsRequestData.AlterableConfig()
                            .setName(name)
                            .setValue("other"));
        AlterConfigsRequestData request = new AlterConfigsRequestData();
        request.resources().add(group);

        DeadLetterOwner.stamp(request, ANN, WITH_ACLS);

        assertThat(group.configs().stream().map(one -> one.value())).containsExactly("other", OF_ANN);
    }

    private static List<String> ownerChanges(ClusterImage image, String setting, OpType operation) {
        return ownerChanges(image, ANN, setting, operation);
    }

    private static List<String> ownerChanges(ClusterImage image, Caller caller, String setting, OpType operation) {
        var group = new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(ConfigResource.Type.GROUP.id())
                .setResourceName("g");
        group.configs()
                .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                        .setName(setting)
                        .setConfigOperation(operation.id())
                        .setValue("other"));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(group);
        DeadLetterOwner.stamp(request, caller, image);
        return group.configs().stream()
                .filter(one -> one.name().equals(DeadLetterOwner.SETTING))
                .map(one -> OpType.forId(one.configOperation()) + " " + one.value())
                .toList();
    }
}

package io.chronik.cli.apply;

import io.chronik.admin.cluster.ConfigChanges;
import io.chronik.admin.schema.SchemaVersion;
import io.chronik.admin.schema.Subjects;
import io.chronik.admin.schema.migration.CopiedConfig;
import io.chronik.admin.security.UserAdmin;
import io.chronik.base.Cap;
import io.chronik.cli.security.quota.QuotaLimits;
import io.chronik.metadata.config.ApplyOwner;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.balancing.BalancingRequest;
import io.chronik.protocol.trash.TrashClient;
import io.chronik.protocol.trash.TrashRequest;
import io.chronik.schemas.SchemaReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;

/// Sends the changes of a plan, or has the cluster only validate those whose requests offer that.
final class ChangeSender {
    private static final Cap CHANGES_PER_REQUEST = Cap.of("apply.changes.page", 200, 1);
    /// A controller rejects a request for more than 10,000.
    private static final int PARTITIONS_PER_REQUEST = 5_000;

    private final ClusterClients clients;
    private final Admin admin;
    private final PasswordOptions passwords;
    private final Optional<Long> throttle;
    private final boolean validateOnly;
    /// The numbers that new versions have got, by subject and expected number.
    private final Map<Map.Entry<String, Integer>, Integer> versions = new HashMap<>();

    ChangeSender(ClusterClients clients, PasswordOptions passwords, Optional<Long> throttle, boolean validateOnly) {
        this.clients = clients;
        this.admin = clients.admin();
        this.passwords = passwords;
        this.throttle = throttle;
        this.validateOnly = validateOnly;
    }

    /// Returns the changes that have succeeded, and adds the others' errors to the plan's problems. After an error, no
    /// further request changes anything.
    List<PlannedChange> send(Plan plan) {
        List<PlannedChange> done = new ArrayList<>();
        for (List<PlannedChange> step : plan.steps()) {
            for (List<PlannedChange> page : pages(step)) {
                if (!validateOnly && !plan.problems().isEmpty()) return done;
                Consumer<PlannedChange> outcome = start(page, plan);
                for (PlannedChange change : page) {
                    try {
                        outcome.accept(change);
                        done.add(change);
                    } catch (Failure e) {
                        plan.reject(
                                change.place(),
                                "cannot " + ListedChange.of(change).title() + ": " + e.getMessage());
                    }
                }
            }
        }
        return done;
    }

    private static List<List<PlannedChange>> pages(List<PlannedChange> step) {
        int largest = step.stream()
                .mapToInt(change -> switch (change) {
                    case PlannedChange.CreateTopic(var _, NewTopic topic) -> Math.max(1, topic.numPartitions());
                    case PlannedChange.AddPartitions grown -> grown.count();
                    default -> 1;
                })
                .max()
                .orElse(1);
        int size = CHANGES_PER_REQUEST.limit(Math.clamp(PARTITIONS_PER_REQUEST / largest, 1, step.size()));
        return step.stream().gather(Gatherers.windowFixed(size)).toList();
    }

    /// Returns what completes one of the changes, or throws its failure.
    private Consumer<PlannedChange> start(List<PlannedChange> page, Plan plan) {
        return switch (page.getFirst()) {
            case PlannedChange.CreateTopic _ ->
                batch(
                        page,
                        PlannedChange.CreateTopic.class,
                        each -> each.topic().name(),
                        PlannedChange.CreateTopic::topic,
                        all -> admin.createTopics(all.values(), new CreateTopicsOptions().validateOnly(validateOnly))
                                .values());
            case PlannedChange.Configure _ ->
                batch(
                        page,
                        PlannedChange.Configure.class,
                        PlannedChange.Configure::resource,
                        each -> ConfigChanges.of(each.values()),
                        this::alterConfigs);
            case PlannedChange.Adopt _ ->
                batch(
                        page,
                        PlannedChange.Adopt.class,
                        each -> new ConfigResource(ConfigResource.Type.TOPIC, each.topic()),
                        each -> ConfigChanges.of(Map.of(ApplyOwner.SETTING, Optional.of(each.owner()))),
                        this::alterConfigs);
            case PlannedChange.AddPartitions _ ->
                batch(
                        page,
                        PlannedChange.AddPartitions.class,
                        PlannedChange.AddPartitions::topic,
                        each -> NewPartitions.increaseTo(each.count()),
                        all -> admin.createPartitions(all, new CreatePartitionsOptions().validateOnly(validateOnly))
                                .values());
            case PlannedChange.Resize _ -> change -> resize((PlannedChange.Resize) change);
            case PlannedChange.SetQuota _ -> change -> setQuota((PlannedChange.SetQuota) change);
            case PlannedChange _ when validateOnly -> _ -> {};
            case PlannedChange.Restore _ -> change -> plan.notes().addAll(restore((PlannedChange.Restore) change));
            case PlannedChange.Trash _ ->
                batch(
                        page,
                        PlannedChange.Trash.class,
                        PlannedChange.Trash::topic,
                        each -> each,
                        all -> admin.deleteTopics(all.keySet()).topicNameValues());
            case PlannedChange.AddAcl _ ->
                batch(
                        page,
                        PlannedChange.AddAcl.class,
                        PlannedChange.AddAcl::acl,
                        each -> each,
                        all -> admin.createAcls(all.keySet()).values());
            case PlannedChange.RemoveAcl _ -> {
                // Only the result of the whole request includes the errors of single ACLs.
                Future<?> all = admin.deleteAcls(page.stream()
                                .map(each ->
                                        ((PlannedChange.RemoveAcl) each).acl().toFilter())
                                .toList())
                        .all();
                yield _ -> AdminResults.await(all);
            }
            case PlannedChange.ConfigureSubject _ -> change -> configure((PlannedChange.ConfigureSubject) change);
            case PlannedChange.Register _ -> change -> register((PlannedChange.Register) change);
            case PlannedChange.Members _ -> change -> alterMembers((PlannedChange.Members) change);
            case PlannedChange.SetPassword _ -> change -> setPassword((PlannedChange.SetPassword) change);
        };
    }

    /// Sends one request, whose items and results have the same keys.
    private static <C extends PlannedChange, K, V> Consumer<PlannedChange> batch(
            List<PlannedChange> page,
            Class<C> kind,
            Function<C, K> key,
            Function<C, V> item,
            Function<Map<K, V>, Map<K, KafkaFuture<Void>>> request) {
        Map<K, KafkaFuture<Void>> results =
                request.apply(page.stream().map(kind::cast).collect(Collectors.toMap(key, item)));
        return change -> AdminResults.await(AdminResults.resultFor(key.apply(kind.cast(change)), results));
    }

    private Map<ConfigResource, KafkaFuture<Void>> alterConfigs(
            Map<ConfigResource, ? extends Collection<AlterConfigOp>> changes) {
        return admin.incrementalAlterConfigs(Map.copyOf(changes), new AlterConfigsOptions().validateOnly(validateOnly))
                .values();
    }

    /// Returns the node's warnings.
    private List<String> restore(PlannedChange.Restore change) {
        String name = change.topic().topic();
        var request = new TrashRequest.RestoreFromTrash(
                name, Optional.of(TrashClient.id(change.topic().id())), Optional.empty(), change.configs(), false);
        try {
            return new TrashClient(clients.extensions())
                    .restore(request).warnings().stream()
                            .map(warning -> "topic " + name + ": " + warning)
                            .toList();
        } catch (Failure e) {
            throw new Failure(
                    e.getMessage() + " (`chronik topic restore " + name
                            + "` has more options; for an empty topic, first run" + " `chronik topic delete " + name
                            + " --purge`)",
                    e);
        }
    }

    private void resize(PlannedChange.Resize change) {
        clients.extensions()
                .send(
                        BalancingRequest.EXTENSION,
                        new BalancingRequest.Resize(
                                List.of(change.topic()),
                                change.replicas(),
                                throttle,
                                validateOnly,
                                change.minInSync().filter(_ -> validateOnly)));
    }

    private void setQuota(PlannedChange.SetQuota change) {
        if (validateOnly && change.owner().isGroup()) clients.identities().requireGroups();
        QuotaLimits.alter(admin, change.owner(), change.values(), validateOnly);
    }

    /// The registry resets only a whole config.
    private void configure(PlannedChange.ConfigureSubject change) {
        boolean resets = change.values().containsValue(Optional.empty());
        if (resets) clients.registry().deleteConfig(change.subject());
        new CopiedConfig(OwnSettings.after(resets ? change.before() : Map.of(), change.values()), List.of())
                .update()
                .ifPresent(json -> clients.registry().updateConfig(change.subject(), json));
    }

    private void register(PlannedChange.Register change) {
        List<SchemaReference> references = change.schema().references().stream()
                .map(each -> new SchemaReference(
                        each.name(),
                        each.subject(),
                        versions.getOrDefault(
                                Map.entry(Subjects.resolve(each.subject(), change.subject()), each.version()),
                                each.version())))
                .toList();
        SchemaVersion registered =
                clients.registry().register(change.subject(), change.schema().withReferences(references), false);
        versions.put(Map.entry(change.subject(), change.version()), registered.version());
    }

    private void alterMembers(PlannedChange.Members change) {
        if (change.areAdded()) clients.identities().addMembers(change.group(), change.users());
        else clients.identities().removeMembers(change.group(), change.users());
    }

    private void setPassword(PlannedChange.SetPassword change) {
        UserAdmin.replace(admin, change.user().name(), change.mechanisms(), passwords.get(change));
    }
}

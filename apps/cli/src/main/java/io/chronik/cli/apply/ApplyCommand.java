package io.chronik.cli.apply;

import io.chronik.cli.apply.file.DeclaredState;
import io.chronik.cli.apply.file.DeclaredState.ClusterEntry;
import io.chronik.cli.apply.file.DeclaredState.GroupEntry;
import io.chronik.cli.apply.file.DeclaredState.OwnerEntry;
import io.chronik.cli.apply.file.DeclaredState.QuotaEntry;
import io.chronik.cli.apply.file.DeclaredState.SubjectEntry;
import io.chronik.cli.apply.file.DeclaredState.TopicEntry;
import io.chronik.cli.apply.file.DeclaredState.UserEntry;
import io.chronik.cli.apply.file.ManifestFiles;
import io.chronik.cli.balancing.MoveOptions;
import io.chronik.cli.security.acl.LinkedAcls;
import io.chronik.cli.security.quota.QuotaLimits;
import io.chronik.commands.client.AdministratorCommand;
import io.chronik.commands.output.Confirmation;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.balancing.BalancingRequest;
import io.chronik.protocol.cost.Costs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik apply`: reads the files and the cluster, plans, validates the whole plan, shows it, and then sends it.
@Command(
        name = "apply",
        description = {
            "Make topics, schemas, users, groups, ACLs and quotas match a file.",
            "Shows the plan first, and changes only what the file names. A topic is never recreated."
        },
        footer = {
            "",
            "Examples:",
            "  chronik apply cluster.yaml --dry-run",
            "  chronik apply teams/ --check",
            "  chronik apply payments.yaml --prune payments- --allow-data-loss payments-log"
        })
public final class ApplyCommand extends AdministratorCommand {
    private static final String PATTERNS = " A final * matches any ending. Can be repeated.";

    @Parameters(
            paramLabel = "FILE",
            arity = "0..*",
            description = "YAML or JSON files, directories of them, or - for standard input.")
    private List<Path> paths = List.of();

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "The same as the argument FILE.")
    private List<Path> morePaths = List.of();

    @Option(names = "--dry-run", description = "Validate and show the plan, without changing anything.")
    private boolean dryRun;

    @Option(names = "--check", description = "Like --dry-run, but exit with 1 if the cluster differs from the files.")
    private boolean check;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation in a terminal.")
    private boolean isConfirmed;

    @Option(
            names = Risk.DATA_LOSS,
            paramLabel = "TOPIC",
            split = ",",
            description =
                    "Allow settings that delete records of this topic, or pruning it without an undo or with an application's state."
                            + PATTERNS)
    private List<String> mayLose = List.of();

    @Option(
            names = Risk.REPARTITION,
            paramLabel = "TOPIC",
            split = ",",
            description = "Allow more partitions for this topic although it has records." + PATTERNS)
    private List<String> mayRepartition = List.of();

    @Option(
            names = Risk.DENY_REMOVAL,
            paramLabel = "PRINCIPAL",
            description =
                    "Allow deleting deny ACLs of this principal, such as Group:contractors; User:* is only that one."
                            + PATTERNS)
    private List<String> mayLoseDeny = List.of();

    @Option(
            names = Risk.PRUNE,
            paramLabel = "PREFIX",
            description =
                    "Move the topics with this prefix that the files own and no longer list to the trash; '*' is any prefix. Can be repeated.")
    private List<String> pruned = List.of();

    @Option(
            names = "--adopt",
            paramLabel = "TOPIC",
            split = ",",
            description = "Make the file that lists this topic its owner, although another file owns it." + PATTERNS)
    private List<String> adopted = List.of();

    @Option(
            names = "--reset-unlisted",
            description = "Reset the settings of a topic, group or quota that its entry does not list.")
    private boolean resetsUnlisted;

    @Option(
            names = "--rotate",
            paramLabel = "USER",
            description = "Set this user's password although the user exists." + PATTERNS)
    private List<String> rotated = List.of();

    @Mixin
    private final PasswordOptions passwords = new PasswordOptions();

    @Mixin
    private final MoveOptions moves = new MoveOptions();

    private DeclaredState manifest = new DeclaredState(List.of(), List.of());

    @Override
    protected void checkUsage() {
        if (paths.isEmpty() && morePaths.isEmpty()) throw usage("pass a FILE, a directory, or - for standard input");
        if (pruned.contains("")) throw usage("the prefix of --prune is empty; for all topics, pass '*'");
        if (passwords.lacksDirectory()) throw usage("--generate-passwords needs --password-dir");
        moves.checkUsage(spec.commandLine(), true, "apply");
        manifest = ManifestFiles.read(
                Stream.concat(paths.stream(), morePaths.stream()).toList());
        if (!pruned.isEmpty()
                && manifest.all(TopicEntry.class).isEmpty()
                && manifest.all(OwnerEntry.class).isEmpty())
            throw new Failure("--prune needs a file with at least one topic, or with an `owner` entry");
        for (String pattern : rotated)
            if (manifest.all(UserEntry.class).stream().noneMatch(user -> matches(List.of(pattern), user.name())))
                throw usage("--rotate " + pattern + " matches no user in the files");
    }

    @Override
    protected int run(Admin admin) {
        checkClusterId(admin);
        try (ClusterClients clients = new ClusterClients(admin, connection.clientProperties())) {
            Map<String, TopicState> topics = new HashMap<>();
            Plan plan = new Plan();
            plan.notes().addAll(manifest.notes());
            List<String> differences = new SchemaPlanner(plan, new RegistryDraft(clients.registry()))
                    .run(manifest.all(SubjectEntry.class));
            if (!check) plan.notes().addAll(differences);
            TopicOwners owners = new TopicOwners(plan, manifest.all(TopicEntry.class), topics);
            planTopics(clients, plan, topics, owners);
            planOthers(clients, plan);
            review(clients, plan, topics, List.of());
            if (check) plan.problems().addAll(differences);
            boolean applies = !dryRun && !check && plan.isApplicable();
            List<PlannedChange> done = new ArrayList<>(applies ? apply(clients, plan) : List.of());
            if (applies && plan.problems().isEmpty()) finishRestored(clients, plan, topics, owners, done);
            new PlanReport(output, plan).showOutcome(done, applies);
            return !plan.problems().isEmpty() || (check && !plan.steps().isEmpty()) ? 1 : 0;
        }
    }

    /// Validates the plan and shows it.
    private void review(
            ClusterClients clients, Plan plan, Map<String, TopicState> topics, List<PlannedChange.Restore> restored) {
        var _ = new ChangeSender(clients, passwords, moves.throttle(), true).send(plan);
        if (plan.problems().isEmpty()) new PlanCosts(clients, plan).addAll(topics, restored);
        // A review has neither the flags nor the passwords of the run that follows it.
        (dryRun || check ? plan.notes() : plan.problems()).addAll(missing(plan));
        new PlanReport(output, plan).showPlan();
    }

    /// Brings the restored topics in line with their entries, in a second plan that needs the same flags as any other.
    private void finishRestored(
            ClusterClients clients,
            Plan plan,
            Map<String, TopicState> topics,
            TopicOwners owners,
            List<PlannedChange> done) {
        Set<String> names = plan.all(PlannedChange.Restore.class).stream()
                .map(change -> change.topic().topic())
                .collect(Collectors.toSet());
        if (names.isEmpty()) return;
        topics.putAll(new StateReader(clients).topics(names));
        Plan second = new Plan();
        for (TopicEntry topic : manifest.all(TopicEntry.class))
            if (names.contains(topic.name()) && !topics.containsKey(topic.name()))
                second.reject(topic.place(), "topic " + topic.name() + " is restored, but a node does not have it yet");
        List<TopicEntry> entries = manifest.all(TopicEntry.class).stream()
                .filter(topic -> names.contains(topic.name()) && topics.containsKey(topic.name()))
                .toList();
        adopt(clients, second, owners.adoptions(entries, name -> matches(adopted, name), second.notes()));
        new ResourcePlanner(second, resetsUnlisted).topics(entries, topics, Map.of(), owners::of, false);
        review(clients, second, topics, plan.all(PlannedChange.Restore.class));
        if (second.isApplicable()) done.addAll(apply(clients, second));
        plan.append(second);
    }

    private void checkClusterId(Admin admin) {
        for (ClusterEntry wanted : manifest.all(ClusterEntry.class)) {
            String id = AdminResults.await(admin.describeCluster().clusterId());
            if (!wanted.id().equals(id))
                throw wanted.place().failure("the file is for the cluster " + wanted.id() + ", but this is " + id);
        }
    }

    private List<String> unlisted(StateReader reader, Set<String> listed, Plan plan) {
        if (pruned.isEmpty()) return new ArrayList<>();
        Optional<String> why = reader.whyNoTrash();
        if (why.isPresent()) throw new Failure("--prune needs the trash. " + why.get());
        List<String> patterns = pruned.stream()
                .map(prefix -> prefix.endsWith("*") ? prefix : prefix + "*")
                .toList();
        List<String> names = new ArrayList<>(reader.topicNames());
        names.removeIf(name -> listed.contains(name) || !matches(patterns, name));
        Set<String> denied = reader.withUnreadableSettings(names);
        if (!denied.isEmpty())
            plan.notes()
                    .add("not pruned, because finding the owner needs DESCRIBE_CONFIGS: "
                            + Costs.some(List.copyOf(denied), ", "));
        names.removeAll(denied);
        return names;
    }

    /// Adds the topics that it reads to `topics`.
    private void planTopics(ClusterClients clients, Plan plan, Map<String, TopicState> topics, TopicOwners owners) {
        List<TopicEntry> entries = manifest.all(TopicEntry.class);
        if (entries.isEmpty() && pruned.isEmpty()) return;
        StateReader reader = new StateReader(clients);
        Set<String> listed = entries.stream().map(TopicEntry::name).collect(Collectors.toSet());
        Map<String, TopicState> unlisted = reader.topics(unlisted(reader, listed, plan));
        topics.putAll(reader.topics(listed));
        topics.putAll(unlisted);
        boolean storesOwners = reader.storesOwners(topics.keySet(), listed);
        if (storesOwners)
            owners.identifyFiles(manifest, () -> UUID.randomUUID().toString().substring(0, 8));
        adopt(clients, plan, owners.adoptions(entries, name -> matches(adopted, name), plan.notes()));
        ResourcePlanner resources = new ResourcePlanner(plan, resetsUnlisted);
        resources.topics(entries, topics, reader.trashed(listed), owners::of, storesOwners);
        if (storesOwners) {
            List<String> names = owners.prunable(unlisted.keySet(), name -> matches(mayLose, name));
            resources.prune(names, topics, new PlanCosts(clients, plan)::addPruning);
        } else if (!pruned.isEmpty())
            plan.notes()
                    .add("nothing is pruned, because a node runs an earlier release, which does not know the owners of"
                            + " topics; upgrade all nodes");
    }

    /// A topic works without an owner. So a missing one is no drift, and an adoption that the cluster rejects is left
    /// out.
    private void adopt(ClusterClients clients, Plan plan, List<PlannedChange.Adopt> adoptions) {
        if (check) return;
        Plan trial = new Plan();
        trial.step(adoptions);
        plan.step(new ChangeSender(clients, passwords, moves.throttle(), true).send(trial));
        trial.problems().forEach(problem -> plan.notes().add(problem + " (so the file does not adopt it)"));
    }

    /// Access comes last, because the caller may give up a permission that the other changes need.
    private void planOthers(ClusterClients clients, Plan plan) {
        StateReader reader = new StateReader(clients);
        ResourcePlanner resources = new ResourcePlanner(plan, resetsUnlisted);
        List<GroupEntry> groups = manifest.all(GroupEntry.class);
        resources.groups(
                groups,
                reader.configs(
                        ConfigResource.Type.GROUP,
                        groups.stream().map(GroupEntry::id).toList()));
        List<QuotaEntry> quotas = manifest.all(QuotaEntry.class);
        if (!quotas.isEmpty()) resources.quotas(quotas, QuotaLimits.all(clients.admin()));
        if (manifest.declaresAccess())
            new AccessPlanner(plan, manifest, reader.access())
                    .run(user -> matches(rotated, user), passwords::isSupplied);
        if (!plan.all(PlannedChange.RemoveAcl.class).isEmpty()) plan.notes().addAll(LinkedAcls.notes(connection));
    }

    /// The flags and passwords that the plan needs, and does not have.
    private Set<String> missing(Plan plan) {
        Set<String> missing = new LinkedHashSet<>();
        Map<String, List<String>> allowed =
                Map.of(Risk.DATA_LOSS, mayLose, Risk.REPARTITION, mayRepartition, Risk.DENY_REMOVAL, mayLoseDeny);
        for (Risk risk : plan.risks())
            if (!matches(allowed.getOrDefault(risk.flag(), List.of("*")), risk.topic()))
                missing.add("the change of " + risk.subject() + " needs " + risk.flag() + " " + risk.topic());
        for (PlannedChange.SetPassword change : plan.all(PlannedChange.SetPassword.class)) {
            try {
                passwords.check(change);
            } catch (Failure e) {
                missing.add(change.place().say("user " + change.user().name() + ": " + e.getMessage()));
            }
        }
        return missing;
    }

    private List<PlannedChange> apply(ClusterClients clients, Plan plan) {
        if (!isConfirmed && !output.isJson()) Confirmation.ask(output, "Apply this plan?", "nothing was changed");
        int shown = plan.notes().size();
        List<PlannedChange> done = new ChangeSender(clients, passwords, moves.throttle(), false).send(plan);
        plan.notes().stream().skip(shown).forEach(output::warn);
        for (PlannedChange.Resize change : plan.all(PlannedChange.Resize.class)) {
            if (!plan.problems().isEmpty()) break;
            try {
                var _ = moves.awaitResize(
                        clients.extensions(),
                        output,
                        new BalancingRequest.Resize(
                                List.of(change.topic()), change.replicas(), moves.throttle(), false));
            } catch (Failure e) {
                plan.reject(change.place(), e.getMessage());
            }
        }
        return done;
    }

    /// `User:*` is a principal of its own. As a pattern, the flag for its DENY would cover every user's.
    private static boolean isEveryone(String pattern) {
        return pattern.equals("User:*") || pattern.equals("Group:*");
    }

    private static boolean matches(List<String> patterns, String name) {
        return patterns.stream()
                .anyMatch(each -> (each.endsWith("*") && !isEveryone(each))
                        ? name.startsWith(each.substring(0, each.length() - 1))
                        : each.equals(name));
    }
}

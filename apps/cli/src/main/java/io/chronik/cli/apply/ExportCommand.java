package io.chronik.cli.apply;

import io.chronik.admin.schema.RegistryError;
import io.chronik.cli.apply.file.YamlText;
import io.chronik.cli.security.quota.QuotaLimits;
import io.chronik.commands.client.AdministratorCommand;
import io.chronik.protocol.Failure;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `chronik export`.
@Command(
        name = "export",
        description = {
            "Print the cluster as a file for `chronik apply`.",
            "It is YAML, or JSON with -o json, and has no defaults, passwords or records."
        },
        footer = {
            "",
            "Examples:",
            "  chronik export > cluster.yaml",
            "  chronik export --only topics,schemas --prefix payments-"
        })
public final class ExportCommand extends AdministratorCommand {
    /// Spelled as users type them.
    enum Part {
        topics,
        schemas,
        groups,
        access,
        quotas
    }

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "PART",
            description =
                    "Export only these: topics, schemas, groups (the settings of consumer and share groups), access (users, user groups, teams and ACLs) or quotas.")
    private List<Part> parts = List.of(Part.values());

    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            description = "Export only the topics, subjects and groups whose names start with this.")
    private String prefix = "";

    @Override
    protected int run(Admin admin) {
        List<Map<String, Object>> entries = new ArrayList<>();
        try (ClusterClients clients = new ClusterClients(admin, connection.clientProperties())) {
            for (Part part : EnumSet.copyOf(parts)) {
                try {
                    entries.addAll(entries(part, clients));
                } catch (Failure e) {
                    if (e.getCause() instanceof AuthorizationException || RegistryError.hasStatus(e, 403))
                        throw new Failure(
                                "cannot export " + part + ": " + e.getMessage() + " (--only and --prefix export less)",
                                e);
                    if (isGiven("--only") || !(e.getCause() instanceof UnsupportedVersionException)) throw e;
                    output.warn("left out " + part + ": " + e.getMessage());
                }
            }
        }
        output.show(entries, out -> out.print(YamlText.of(entries)));
        return 0;
    }

    private List<Map<String, Object>> entries(Part part, ClusterClients clients) {
        StateReader reader = new StateReader(clients);
        return switch (part) {
            case topics -> {
                Map<String, TopicState> topics = new TreeMap<>(reader.topics(selected(reader.topicNames())));
                if (topics.keySet().removeAll(reader.mirrors()))
                    output.warn("left out the mirror topics, which their links manage");
                yield ExportedEntries.topics(topics);
            }
            case schemas -> {
                List<String> scopes = new ArrayList<>(List.of(""));
                scopes.addAll(clients.registry().contexts());
                scopes.addAll(clients.registry().subjects(false));
                yield new ExportedSubjects(new RegistryDraft(clients.registry()), new LinkedHashSet<>(selected(scopes)))
                        .entries();
            }
            case groups ->
                ExportedEntries.groups(reader.configs(ConfigResource.Type.GROUP, selected(reader.configuredGroups())));
            case access -> {
                AccessState access = reader.access();
                Set<String> revoked =
                        new TreeSet<>(access.directory().revokedUsers().keySet());
                if (!revoked.isEmpty())
                    output.warn("a file cannot revoke users; in another cluster, revoke these again: "
                            + String.join(", ", revoked));
                yield ExportedEntries.access(access);
            }
            case quotas -> ExportedEntries.quotas(QuotaLimits.all(clients.admin()));
        };
    }

    private List<String> selected(List<String> names) {
        return names.stream().filter(name -> name.startsWith(prefix)).toList();
    }
}

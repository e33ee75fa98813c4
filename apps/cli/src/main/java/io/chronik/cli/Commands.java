package io.chronik.cli;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/// The registry of top-level commands. To add a command, write its class and add one line here. Help, shell
/// completion and `docs/reference/cli.md` are derived from this list, in this order.
///
/// Each entry is a lambda, so a command's class is loaded only when the command is needed; a constructor reference
/// would load it at every start. Class names are qualified to keep an entry on one line. A `ServiceLoader` is not
/// used, because it opens every jar, which costs a fifth of a command's CPU time.
final class Commands {
    static final String HELP = "help";

    private Commands() {}

    /// Factories by command name. Each returns an object with picocli's annotations, or a `CommandSpec`.
    static Map<String, Supplier<Object>> all() {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        for (var ofTask : byTask().values()) commands.putAll(ofTask);
        return commands;
    }

    /// The commands' factories under the headings of `chronik --help`.
    static Map<String, Map<String, Supplier<Object>>> byTask() {
        Map<String, Map<String, Supplier<Object>>> tasks = new LinkedHashMap<>();

        var commands = addTask(tasks, "Get started");
        commands.put("start", () -> new io.chronik.cli.node.StartCommand().spec());
        commands.put("topic", () -> new io.chronik.cli.topic.TopicCommand());
        commands.put("produce", () -> new io.chronik.cli.record.ProduceCommand());
        commands.put("consume", () -> new io.chronik.cli.record.ConsumeCommand());

        commands = addTask(tasks, "Query and describe records");
        ServiceCommands.addTo(commands);
        commands.put("schema", () -> new io.chronik.cli.schema.SchemaCommand());

        commands = addTask(tasks, "Manage applications");
        commands.put("group", () -> new io.chronik.cli.group.GroupCommand());
        commands.put("queue", () -> new io.chronik.cli.queue.QueueCommand());
        commands.put("client", () -> new io.chronik.cli.inventory.ClientsCommand());
        commands.put("transactions", () -> new io.chronik.cli.transaction.TransactionCommand());

        commands = addTask(tasks, "Protect and move data");
        commands.put("link", () -> new io.chronik.cli.link.LinkRootCommand());
        commands.put("storage", () -> new io.chronik.cli.storage.StorageCommand());
        commands.put("backup", () -> new io.chronik.cli.backup.BackupCommand());
        commands.put("scrub", () -> new io.chronik.cli.scrub.ScrubCommand());

        commands = addTask(tasks, "Operate a cluster");
        commands.put("cluster", () -> new io.chronik.cli.cluster.ClusterCommand());
        commands.put("node", () -> new io.chronik.cli.member.NodeCommand());
        commands.put("health", () -> new io.chronik.cli.cluster.HealthCommand());
        commands.put("security", () -> new io.chronik.cli.security.SecurityRootCommand());
        commands.put("acl", () -> new io.chronik.cli.security.acl.AclCommand());
        commands.put("login", () -> new io.chronik.commands.login.LoginCommand());
        commands.put("logout", () -> new io.chronik.commands.login.LogoutCommand());
        commands.put("whoami", () -> new io.chronik.cli.security.user.WhoamiCommand());

        commands = addTask(tasks, "Develop and deploy");
        commands.put("apply", () -> new io.chronik.cli.apply.ApplyCommand());
        commands.put("export", () -> new io.chronik.cli.apply.ExportCommand());
        commands.put("demo", () -> new io.chronik.cli.seed.DemoCommand());
        commands.put("dev", () -> new io.chronik.cli.dev.DevCommand());
        commands.put("generate", () -> new io.chronik.cli.generate.GenerateCommand());

        commands = addTask(tasks, "Inspect a node's files");
        commands.put("log", () -> new io.chronik.cli.segment.LogCommand());
        commands.put("metadata", () -> new io.chronik.cli.metadata.MetadataCommand());

        commands = addTask(tasks, "Other");
        commands.put("version", () -> new VersionCommand());
        commands.put("completion", () -> new io.chronik.cli.completion.CompletionCommand(Chronik::commandLine));
        commands.put(HELP, () -> new io.chronik.commands.output.HelpCommand());
        return tasks;
    }

    private static Map<String, Supplier<Object>> addTask(
            Map<String, Map<String, Supplier<Object>>> tasks, String heading) {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        tasks.put(heading, commands);
        return commands;
    }
}

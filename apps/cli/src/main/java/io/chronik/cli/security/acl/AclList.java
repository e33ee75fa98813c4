package io.chronik.cli.security.acl;

import io.chronik.admin.security.ListedAcl;
import io.chronik.commands.client.AdministratorCommand;
import io.chronik.commands.output.Output;
import io.chronik.commands.output.Table;
import io.chronik.protocol.AdminResults;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik security acl list`.
@Command(
        name = "list",
        aliases = "ls",
        description = "List ACLs, optionally only those of one user or resource.",
        footer = {
            "",
            "Examples:",
            "  chronik security acl list",
            "  chronik security acl list ann",
            "  chronik security acl list --resource topic:orders        includes matching prefix and * ACLs",
        })
public final class AclList extends AdministratorCommand {
    @Parameters(paramLabel = "USER", arity = "0..1", description = "Only list ACLs for this user, or Group:NAME.")
    private @Nullable String user;

    @Option(
            names = {"-r", "--resource"},
            paramLabel = "RESOURCE",
            converter = AclSyntax.ResourceConverter.class,
            description = "Only list ACLs that apply to this resource: topic:NAME, group:NAME, transactional-id:NAME"
                    + ", subject:NAME or cluster.")
    private AclSyntax.@Nullable AclResource target;

    @Option(
            names = "--subject",
            paramLabel = "SUBJECT",
            converter = AclSyntax.SubjectConverter.class,
            description = "A subject of the schema registry; the same as the resource subject:SUBJECT.")
    private AclSyntax.@Nullable AclResource subject;

    @Override
    protected void checkUsage() {
        if (subject == null) return;
        if (target != null) throw usage("pass either --resource or --subject");
        target = subject;
    }

    @Override
    protected int run(Admin admin) {
        ResourcePatternFilter about = target == null
                ? ResourcePatternFilter.ANY
                : new ResourcePatternFilter(target.type(), target.name(), PatternType.MATCH);
        var filter = new AclBindingFilter(about, AccessControlEntryFilter.ANY);
        List<AclBinding> acls =
                new ArrayList<>(AdminResults.await(admin.describeAcls(filter).values()));
        if (user != null) {
            List<String> principals = AclSyntax.storedPrincipals(user);
            acls.removeIf(acl -> !principals.contains(acl.entry().principal()));
        }
        show(acls, output);
        return 0;
    }

    public static void show(Collection<AclBinding> acls, Output output) {
        List<ListedAcl> rows = ListedAcl.sorted(acls);
        output.show(rows, out -> table(rows).print(out));
    }

    public static Table table(List<ListedAcl> acls) {
        Table table = new Table("PRINCIPAL", "PERMISSION", "OPERATION", "RESOURCE", "NAME", "PATTERN", "HOST");
        acls.forEach(acl -> table.row(
                acl.principal(),
                acl.permission(),
                acl.operation(),
                acl.resource(),
                acl.name(),
                acl.pattern(),
                acl.host()));
        return table;
    }
}

package io.chronik.it.link;

import static io.chronik.it.link.Operation.BEGIN_TRANSACTIONS;
import static io.chronik.it.link.Operation.COMMIT_OFFSET;
import static io.chronik.it.link.Operation.CONFIGURE_NEWS;
import static io.chronik.it.link.Operation.CREATE_TOPIC;
import static io.chronik.it.link.Operation.LOAD_PAYROLL_TABLE;
import static io.chronik.it.link.Operation.QUERY_PAYROLL;
import static io.chronik.it.link.Operation.READ_NEWS;
import static io.chronik.it.link.Operation.READ_PAYROLL;
import static io.chronik.it.link.Operation.READ_SCHEMA;
import static io.chronik.it.link.Operation.SEARCH_PAYROLL;
import static io.chronik.it.link.Operation.WRITE_NEWS;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/// The users of a drill, and a model of what each may do. A change goes to one cluster, and to the model.
///
/// | User | Access |
/// |---|---|
/// | ann | Reads the payroll as an analyst |
/// | bob | Is an analyst too, but contractors are denied the payroll |
/// | carl | Edits the news |
/// | eve | Reads the news, like everyone, until she leaves |
/// | shop | Runs the [BillingJob] |
final class Staff {
    static final String NEWS = "news";
    static final String PAYROLL = "payroll";
    static final String REPORTS = "reports";
    private static final Set<Operation> ON_PAYROLL =
            EnumSet.of(READ_PAYROLL, QUERY_PAYROLL, SEARCH_PAYROLL, LOAD_PAYROLL_TABLE);

    private final Set<Operation> tried;
    private final Map<String, Set<Operation>> allowed = new TreeMap<>(Map.of(
            "ann", EnumSet.of(READ_NEWS, COMMIT_OFFSET, READ_SCHEMA),
            "bob", EnumSet.of(READ_NEWS, COMMIT_OFFSET, READ_SCHEMA),
            "carl", EnumSet.of(READ_NEWS, WRITE_NEWS, CONFIGURE_NEWS),
            "eve", EnumSet.of(READ_NEWS),
            "shop", EnumSet.of(READ_NEWS, BEGIN_TRANSACTIONS, CREATE_TOPIC)));

    Staff(Set<Operation> tried) {
        this.tried = tried;
        of("ann").addAll(ON_PAYROLL);
    }

    /// A link copies no passwords, so each cluster needs this.
    void createUsers(SecuredCluster cluster) {
        for (String user : allowed.keySet())
            cluster.chronik("security user set " + user + " --password-file " + cluster.passwordFile(user));
    }

    /// Also creates the two topics, each with a record. Kafka has no user groups, so there the users get the ACLs.
    void grant(SecuredCluster cluster) {
        cluster.chronik("topic create news payroll -p 1");
        cluster.chronik("produce news -f " + cluster.write("line", "news\n"));
        if (!tried.contains(READ_SCHEMA)) cluster.chronik("produce payroll -f " + cluster.write("line", "paid\n"));
        if (cluster.isChronik()) {
            cluster.chronik("security group add analysts ann bob");
            cluster.chronik("security group add contractors bob");
            cluster.chronik("security acl add Group:analysts read topic:payroll group:reports subject:payroll-value");
            cluster.chronik("security acl add Group:contractors all topic:payroll --deny");
        } else {
            cluster.chronik("security acl add ann read topic:payroll group:reports");
            cluster.chronik("security acl add bob read topic:payroll group:reports");
            cluster.chronik("security acl add bob all topic:payroll --deny");
        }
        cluster.chronik("security acl add * read topic:news");
        cluster.chronik("security acl add carl write,alter-configs topic:news");
        cluster.chronik("security acl add shop read,write topic:payments");
        cluster.chronik("security acl add shop all topic:billing group:billing transactional-id:billing -p prefixed");
        cluster.chronik("security quota set --user carl producer_byte_rate=1MiB");
    }

    void eveLeaves(SecuredCluster cluster) {
        cluster.chronik(cluster.isChronik() ? "security user revoke eve" : "security acl add eve all topic:* --deny");
        of("eve").clear();
    }

    void carlStopsWriting(SecuredCluster cluster) {
        cluster.chronik("security acl remove carl write topic:news");
        of("carl").remove(WRITE_NEWS);
    }

    void annAndBobSwapContracts(SecuredCluster cluster) {
        cluster.chronik("security group add contractors ann");
        cluster.chronik("security group remove contractors bob");
        of("ann").removeAll(ON_PAYROLL);
        of("bob").addAll(ON_PAYROLL);
    }

    /// Lets every user try every operation.
    void assertPermissions(SecuredCluster cluster, String step) throws Exception {
        List<String> expected = new ArrayList<>();
        List<String> actual = new ArrayList<>();
        for (String user : allowed.keySet()) {
            for (Operation operation : tried) {
                if (of(user).contains(operation)) expected.add(user + " " + operation);
                if (operation.isAllowed(cluster, user)) actual.add(user + " " + operation);
            }
        }
        assertThat(actual).as("what the users may do %s", step).containsExactlyInAnyOrderElementsOf(expected);
        try (Admin admin = Clients.admin(cluster)) {
            var quotas = Clients.get(
                    admin.describeClientQuotas(ClientQuotaFilter.all()).entities());
            assertThat(quotas)
                    .as("the quotas %s", step)
                    .isEqualTo(Map.of(
                            new ClientQuotaEntity(Map.of("user", "carl")), Map.of("producer_byte_rate", 1_048_576.0)));
        }
    }

    private Set<Operation> of(String user) {
        return requireNonNull(allowed.get(user));
    }
}

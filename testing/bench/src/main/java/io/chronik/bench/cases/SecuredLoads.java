package io.chronik.bench.cases;

import io.chronik.bench.broker.SecuredBroker;
import io.chronik.bench.cases.Loads.Produced;
import io.chronik.bench.load.JavaProducer;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.SecuredAccess;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.UsersAndAcls;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.common.acl.AclBinding;

/// Measures the cost of TLS, SASL and ACLs.
final class SecuredLoads {
    private static final int RECORD_BYTES = 1024;
    private static final int BATCH_BYTES = 64 << 10;
    private static final int PARTITIONS = 12;
    private static final int LINGER_MS = 5;
    private static final int RULES = 1_000;
    private static final int GROUPS = 50;

    private SecuredLoads() {}

    static void addTo(List<Case> cases, List<String> brokers) {
        String shape = "produce-1024b-64kib-12p";
        Case.LoadRun produce = Loads.produce(RECORD_BYTES, BATCH_BYTES, PARTITIONS);
        cases.add(Case.Load.secured(
                "tls-" + shape, brokers, (target, seconds) -> produce.on(target.by(SecuredAccess.TLS), seconds)));
        cases.add(
                Case.Load.secured("tls-consume-2gib", brokers, Loads.consume(target -> target.by(SecuredAccess.TLS))));
        cases.add(Case.Load.secured("sasl-" + shape, brokers, SecuredLoads::login));
        cases.add(Case.Load.secured("acls-" + shape, brokers, SecuredLoads::manyRules));
        cases.add(Case.Load.secured("user-groups-" + shape, List.of(Cases.CHRONIK), SecuredLoads::manyGroups));
    }

    /// Against the same without a name; both may do everything.
    private static Measured login(Target target, double seconds) {
        return Loads.onTopic(
                target,
                PARTITIONS,
                topic -> byTurns(
                        producer(target, topic), producer(target.by(SecuredAccess.LOGIN), topic), seconds, _ -> {}));
    }

    /// A user who may write to one topic, while there are many rules about other users and topics; against the same
    /// user while there are none.
    private static Measured manyRules(Target target, double seconds) {
        Target user = target.by(SecuredAccess.LOGIN_UNDER_RULES);
        return Loads.onTopic(target, PARTITIONS, topic -> {
            Collection<AclBinding> others = UsersAndAcls.ofOthers(RULES, topic);
            try (UsersAndAcls rules = new UsersAndAcls(target)) {
                rules.allowWriting(user, "User:" + SecuredBroker.USER, topic);
                return byTurns(producer(user, topic), producer(user, topic), seconds, many -> {
                    if (many) rules.add(others);
                    else rules.remove(others);
                });
            }
        });
    }

    /// A user who may write through the last of its groups, against one with an ACL of its own and no groups.
    private static Measured manyGroups(Target target, double seconds) {
        Target user = target.by(SecuredAccess.LOGIN_UNDER_RULES);
        Target member = target.by(SecuredAccess.LOGIN_OF_MEMBER);
        List<String> groups =
                IntStream.range(0, GROUPS).mapToObj(i -> "team-" + (100 + i)).toList();
        return Loads.onTopic(target, PARTITIONS, topic -> {
            List<AclBinding> ofGroups = UsersAndAcls.ofGroups(groups, topic);
            try (UsersAndAcls rules = new UsersAndAcls(target)) {
                rules.addMember(SecuredBroker.MEMBER, groups);
                rules.add(ofGroups);
                rules.allowWriting(user, "User:" + SecuredBroker.USER, topic);
                rules.allowWriting(member, "Group:" + groups.getLast(), topic);
                Produced produced = byTurns(producer(user, topic), producer(member, topic), seconds, _ -> {});
                rules.remove(ofGroups);
                return produced;
            }
        });
    }

    private static JavaProducer producer(Target target, String topic) {
        return new JavaProducer(target, topic, RECORD_BYTES, BATCH_BYTES, LINGER_MS);
    }

    private interface Switch {
        void turn(boolean on);
    }

    /// `with` and `without` what the case is about. `what` is switched on and off before the turns.
    private static Produced byTurns(JavaProducer without, JavaProducer with, double seconds, Switch what) {
        AtomicBoolean last = new AtomicBoolean();
        try {
            AlternatingRuns.Turn turn = (on, length) -> {
                if (last.getAndSet(on) != on) what.turn(on);
                return (on ? with : without).asFastAsPossible(AlternatingRuns.WARM_UP_SECONDS, length);
            };
            // The first writes to a new topic are not typical, and would always fall to the same variant.
            turn.take(true, seconds);
            turn.take(false, seconds);
            Measured measured = AlternatingRuns.compare(seconds, turn);
            return new Produced(measured, without.acknowledged() + with.acknowledged());
        } finally {
            what.turn(false);
        }
    }
}

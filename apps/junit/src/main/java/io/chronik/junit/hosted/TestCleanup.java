package io.chronik.junit.hosted;

import io.chronik.junit.bridge.Hosted.DeclaredTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/// Decides what stays of a test, and removes the rest before the next test or set-up (docs/design/junit.md). Its
/// cluster makes one call at a time.
final class TestCleanup {
    private final Supplier<RunningNodes> nodes;
    private final ClientActivity clients;
    private final KeptTopics kept;
    private final Map<String, DeclaredTopic> declared = new HashMap<>();

    /// The topics that each test starts with: those that were declared, or made while no test ran.
    private final Map<String, DeclaredTopic> fixtures = new HashMap<>();

    private Map<String, DeclaredTopic> lastSeen = Map.of();
    private Set<String> positioned = Set.of();
    private int applications;
    private boolean isDirty;

    TestCleanup(Supplier<RunningNodes> nodes, ClientActivity clients, KeptTopics kept) {
        this.nodes = nodes;
        this.clients = clients;
        this.kept = kept;
    }

    void declare(List<DeclaredTopic> topics) {
        var added = topics.stream()
                .filter(topic -> !topic.equals(declared.get(topic.name())))
                .toList();
        if (added.isEmpty()) return;
        var existing = nodes.get().topics();
        replace(added.stream()
                .filter(topic -> !topic.equals(existing.get(topic.name())))
                .toList());
        for (DeclaredTopic topic : added) {
            declared.put(topic.name(), topic);
            fixtures.put(topic.name(), topic);
        }
    }

    void reset(List<DeclaredTopic> topics) {
        takeChanges();
        declared.clear();
        fixtures.clear();
        declare(topics.stream()
                .filter(topic -> topic.equals(lastSeen.get(topic.name())))
                .toList());
        clean();
        declare(topics);
    }

    void onSetUp() {
        prepare(declared);
    }

    void onTestStart() {
        prepare(fixtures);
    }

    void onTestEnd() {
        takeChanges();
        isDirty = true;
    }

    void onApplicationStart() {
        applications++;
    }

    void onApplicationEnd() {
        applications--;
        isDirty = true;
    }

    /// `known` has the topics that the coming code must expect to exist. A client with a position in a topic would
    /// skip the first records of its replacement.
    private void prepare(Map<String, DeclaredTopic> known) {
        Set<String> deleted = new HashSet<>(lastSeen.keySet());
        fixtures.putAll(takeChanges());
        deleted.removeAll(lastSeen.keySet());
        deleted.removeAll(declared.keySet());
        fixtures.keySet().removeAll(deleted);
        if (isDirty) clean();
        kept.allowReplacing(lastSeen.keySet().stream()
                .filter(name -> !known.containsKey(name) && !positioned.contains(name))
                .toList());
    }

    /// The topics that were created or altered since the last look.
    private Map<String, DeclaredTopic> takeChanges() {
        var current = nodes.get().topics();
        Map<String, DeclaredTopic> changed = new HashMap<>(current);
        changed.entrySet().removeAll(lastSeen.entrySet());
        for (String name : kept.takeReplaced()) if (current.containsKey(name)) changed.put(name, current.get(name));
        lastSeen = current;
        clients.attributeToNewClients(changed.keySet());
        return changed;
    }

    private void clean() {
        Usage running = clients.ofRunning();
        ClientCleanup leftovers = new ClientCleanup(nodes.get().admin(), running);
        if (logs().hasOpenTransaction()) leftovers.endTransactions();
        if (clients.takeHasLostMember() || applications == 0) leftovers.deleteIdleGroups(applications > 0);
        if (applications == 0) removeUnusedTopics(running);
        var existing = nodes.get().topics();
        replace(fixtures.values().stream()
                .filter(topic -> !existing.containsKey(topic.name()))
                .toList());
        for (DeclaredTopic topic : existing.values()) {
            DeclaredTopic fixture = fixtures.getOrDefault(topic.name(), topic);
            if (declared.containsKey(topic.name())) nodes.get().reconfigure(topic, fixture.configs());
        }
        logs().empty(
                        existing.keySet().stream()
                                .filter(name -> !running.isStreamsState(name))
                                .toList(),
                        kept);
        lastSeen = nodes.get().topics();
        positioned = running.positioned();
        isDirty = false;
    }

    /// A fixture that was used is created again, so that its offsets start at 0.
    private void removeUnusedTopics(Usage running) {
        var candidates = nodes.get().topics().values().stream()
                .filter(topic -> !running.positioned().contains(topic.name()) && !running.isStreamsState(topic.name()))
                .filter(topic ->
                        declared.containsKey(topic.name()) || !running.topics().contains(topic.name()))
                .toList();
        List<String> deleted = new ArrayList<>();
        List<DeclaredTopic> renewed = new ArrayList<>();
        for (DeclaredTopic topic : candidates) {
            DeclaredTopic fixture = fixtures.get(topic.name());
            if (fixture == null) deleted.add(topic.name());
            else if (logs().wasWritten(topic.name()) || !fixture.equals(topic)) renewed.add(fixture);
        }
        nodes.get().delete(deleted);
        replace(renewed);
    }

    private void replace(List<DeclaredTopic> topics) {
        if (topics.isEmpty()) return;
        var existing = nodes.get().topics();
        kept.withoutAutoCreation(() -> {
            nodes.get()
                    .delete(topics.stream()
                            .map(DeclaredTopic::name)
                            .filter(existing::containsKey)
                            .toList());
            nodes.get().create(topics);
        });
    }

    private LeaderLogs logs() {
        return new LeaderLogs(nodes.get());
    }
}

package io.chronik.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReleaseParserTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SET = """
            {"metadata": {"name": "c", "uid": "set", "generation": 2},
             "spec": {"replicas": 3, "minReadySeconds": 30, "updateStrategy": {"rollingUpdate": {"partition": 1}}},
             "status": {"observedGeneration": 2, "updateRevision": "new"}}""";

    private static String pod(String name, String owner, String revision, String status) {
        return """
                {"metadata": {"name": "%s", "uid": "u", "ownerReferences": [{"uid": "%s"}],
                              "labels": {"controller-revision-hash": "%s", "chronik/hold": "needed"}},
                 "status": {%s}}""".formatted(name, owner, revision, status);
    }

    private static String readySince(int second) {
        return """
                "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": "%s"}]""".formatted(Instant.ofEpochSecond(second));
    }

    private static String container(String state) {
        return """
                "containerStatuses": [{"name": "proxy", "state": {"running": {}}},
                                      {"name": "chronik", "state": {"%s": {}}}]""".formatted(state);
    }

    private static Optional<Release> parse(String set, String... pods) throws IOException {
        return ReleaseParser.parse(
                JSON.readTree(set),
                JSON.readTree("{\"items\": " + List.of(pods) + "}"),
                JSON.valueToTree(Map.of("data", Map.of("draining", "3,10"))),
                Instant.ofEpochSecond(100));
    }

    @Test
    void itReadsTheStatefulSetsOwnPods() throws IOException {
        Release release = parse(
                        SET,
                        pod("c-0", "set", "old", readySince(70)),
                        pod("c-1", "set", "old", readySince(71)),
                        pod("c-2", "set", "new", container("running")),
                        pod("c-10", "set", "new", container("waiting")),
                        pod("debug", "other", "new", ""))
                .orElseThrow();
        assertThat(release.ownDrains()).containsOnly(3, 10);
        assertThat(release.pods().values())
                .containsExactly(
                        new Pod(0, "u", Pod.State.AVAILABLE, false, Pod.Hold.NEEDED),
                        new Pod(1, "u", Pod.State.READY, true, Pod.Hold.NEEDED),
                        new Pod(2, "u", Pod.State.UNREADY, false, Pod.Hold.NEEDED),
                        new Pod(10, "u", Pod.State.DOWN, false, Pod.Hold.NEEDED));
    }

    @Test
    void aChangeThatKubernetesHasNotSeenYetIsNotActedOn() throws IOException {
        assertThat(parse(SET.replace("\"generation\": 2", "\"generation\": 3"))).isEmpty();
    }
}

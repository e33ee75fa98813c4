package io.chronik.it.node;

import java.util.Map;

/// A broker under test: a Chronik node, an Apache Kafka that validates the tests themselves, or an external broker.
public interface Node {
    String HOST = "127.0.0.1";

    int port();

    default String bootstrap() {
        return HOST + ":" + port();
    }

    /// What clients need to be let in, besides the address.
    default Map<String, Object> clientSettings() {
        return Map.of();
    }

    /// False for a real Kafka, where a few answers that depend on the product differ.
    boolean isChronik();
}

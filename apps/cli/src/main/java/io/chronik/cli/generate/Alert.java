package io.chronik.cli.generate;

/// One alerting rule. In `expression`, `$nodes` stands for the label matchers that select the nodes, and `$cluster`
/// for the labels that tell clusters apart.
///
/// @param minutes for how long the expression must hold
/// @param firstStep what the operator should do first
record Alert(String name, String severity, int minutes, String expression, String summary, String firstStep) {
    /// Clients are affected now.
    static Alert critical(String name, String expression, String summary, String firstStep) {
        return new Alert("Chronik" + name, "critical", 1, expression, summary, firstStep);
    }

    /// It waits for longer than the restart of a node takes.
    static Alert warning(String name, String expression, String summary, String firstStep) {
        return new Alert("Chronik" + name, "warning", 5, expression, summary, firstStep);
    }

    Alert afterMinutes(int count) {
        return new Alert(name, severity, count, expression, summary, firstStep);
    }
}

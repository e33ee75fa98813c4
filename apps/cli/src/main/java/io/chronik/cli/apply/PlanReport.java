package io.chronik.cli.apply;

import io.chronik.commands.output.Counted;
import io.chronik.commands.output.OneLine;
import io.chronik.commands.output.Output;
import io.chronik.protocol.cost.Cost;
import io.chronik.protocol.cost.Costs;
import java.util.ArrayList;
import java.util.List;

/// Prints a plan, and then what became of it. JSON is one object at the end.
record PlanReport(Output output, Plan plan) {
    private record Result(
            List<ListedChange> changes,
            List<Risk> risks,
            List<Access> access,
            List<String> notes,
            List<String> errors,
            List<ListedChange> applied) {}

    private record Access(String principal, boolean gains, String text) {}

    void showPlan() {
        if (output.isJson()) return;
        List<String> lines = new ArrayList<>();
        listed(plan.all(PlannedChange.class)).forEach(change -> lines.add(change.text()));
        new Costs(plan.access()).lines().forEach(line -> lines.add("access: " + line.text()));
        plan.risks().forEach(risk -> lines.add("warning: " + risk.subject() + ": " + risk.text()));
        plan.notes().forEach(note -> lines.add("note: " + note));
        lines.forEach(line -> output.out().print(OneLine.of(line) + "\n"));
        output.out().flush();
    }

    void showOutcome(List<PlannedChange> done, boolean wasSent) {
        List<String> errors = plan.problems().stream().distinct().toList();
        errors.forEach(output::warn);
        List<Access> access = plan.access().stream()
                .map(cost -> new Access(cost.subject(), cost.kind() == Cost.Kind.ACCESS_GAINED, cost.text()))
                .toList();
        Result result = new Result(
                listed(plan.all(PlannedChange.class)), plan.risks(), access, plan.notes(), errors, listed(done));
        String planned = Counted.of(result.changes.size(), "change");
        output.show(result, out -> {
            if (wasSent && errors.isEmpty()) out.println(planned + " applied");
            else if (wasSent) {
                result.applied.forEach(change -> out.println(OneLine.of("done: " + change.text())));
                out.println("stopped after " + done.size() + " of " + planned + "; run the command again to finish");
            } else if (!errors.isEmpty()) out.println("nothing was changed");
            else out.println(result.changes.isEmpty() ? "no changes" : planned + " planned; nothing was changed");
        });
    }

    private static List<ListedChange> listed(List<PlannedChange> changes) {
        return changes.stream().map(ListedChange::of).toList();
    }
}

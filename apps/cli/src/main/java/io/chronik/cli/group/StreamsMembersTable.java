package io.chronik.cli.group;

import io.chronik.admin.group.StreamsMember;
import io.chronik.commands.output.Table;
import java.io.PrintWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The members of a streams group and their tasks, for `chronik group describe`.
final class StreamsMembersTable {
    private StreamsMembersTable() {}

    /// Prints nothing without members.
    static void print(List<StreamsMember> members, PrintWriter out) {
        if (members.isEmpty()) return;
        Table table = new Table("MEMBER-ID", "PROCESS-ID", "HOST", "ACTIVE-TASKS", "STANDBY-TASKS", "WARMUP-TASKS");
        for (StreamsMember member : members) {
            table.row(
                    member.memberId(),
                    member.processId(),
                    member.host(),
                    cell(member.activeTasks()),
                    cell(member.standbyTasks()),
                    cell(member.warmupTasks()));
        }
        table.print(out);
        out.println();
    }

    private static @Nullable String cell(List<String> tasks) {
        return tasks.isEmpty() ? null : String.join(",", tasks);
    }
}

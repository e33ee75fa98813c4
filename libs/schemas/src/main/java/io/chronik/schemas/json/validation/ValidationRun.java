package io.chronik.schemas.json.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.path.NodePath;
import com.networknt.schema.path.PathType;
import io.chronik.schemas.json.graph.WorkBudget;
import java.util.Optional;

/// The state of one validation. networknt passes no context to a pattern, so the run is a scoped value.
final class ValidationRun {
    private static final ScopedValue<ValidationRun> CURRENT = ScopedValue.newInstance();

    private final GraphValidator validator;
    private final WorkBudget budget;
    private NodePath location = new NodePath(PathType.JSON_PATH);

    ValidationRun(GraphValidator validator, WorkBudget budget) {
        this.validator = validator;
        this.budget = budget;
    }

    static ValidationRun current() {
        return CURRENT.get();
    }

    Optional<Error> firstError(Schema schema, JsonNode value) {
        ExecutionContext context = schema.createExecutionContext();
        ScopedValue.where(CURRENT, this).run(() -> schema.validate(context, value));
        return context.getErrors().stream().findFirst();
    }

    GraphValidator validator() {
        return validator;
    }

    WorkBudget budget() {
        return budget;
    }

    /// The part of the value that was looked at last.
    NodePath location() {
        return location;
    }

    void onVisit(NodePath visited) {
        location = visited;
    }
}

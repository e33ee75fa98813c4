package io.chronik.cli.schema;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.RegistryError;
import io.chronik.base.SchemaBinding;
import io.chronik.commands.client.ConnectedCommand;
import io.chronik.protocol.DidYouMean;
import io.chronik.protocol.Failure;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The base class of commands that use the cluster's schema registry. `run` returns the exit code.
abstract class RegistryCommand extends ConnectedCommand {
    private static final int SUBJECT_NOT_FOUND = 40401;

    @Override
    public final Integer call() {
        checkUsage();
        try (RegistryConnection registry = new RegistryConnection(connection.clientProperties())) {
            RegistryClient client = new RegistryClient(registry::send);
            try {
                return run(client);
            } catch (Failure e) {
                throw withSuggestion(e, client);
            }
        }
    }

    abstract int run(RegistryClient client);

    /// The subject that must exist, if the command has one.
    Optional<String> requiredSubject() {
        return Optional.empty();
    }

    private Failure withSuggestion(Failure failure, RegistryClient client) {
        boolean isUnknown = RegistryError.of(failure)
                .filter(error -> error.code() == SUBJECT_NOT_FOUND)
                .isPresent();
        if (!isUnknown || requiredSubject().isEmpty()) return failure;
        String subject = requiredSubject().get();
        if (client.subjects(true).contains(subject))
            return new Failure("subject " + subject + " is soft-deleted; see `chronik schema list --deleted`", failure);
        List<String> subjects = client.subjects(false);
        String ofTopic =
                SchemaBinding.ofValues(subject, Map.of()).topicSubjects().getFirst();
        String suggestion =
                subjects.contains(ofTopic) ? "; did you mean " + ofTopic + "?" : DidYouMean.among(subjects, subject);
        return new Failure("subject " + subject + " does not exist" + suggestion, failure);
    }
}

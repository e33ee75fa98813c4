package io.chronik.it.history;

import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;

/// Stages the events that change how a topic's records are bound to their schemas.
final class SchemaEvents {
    private static final String VALIDATION = "chronik.value.schema.validation";

    private SchemaEvents() {}

    /// The followers have a record before the registry has its schema. No subject of the topic changes.
    static Steps lateImport(Row row) {
        return new Steps() {
            @Override
            public void prepare() {
                row.configure(Map.of(VALIDATION, "off"));
                row.site().awaitConfig(row.topic(), VALIDATION, "off");
                row.schemas().writeUnknown();
                row.configure(Map.of(VALIDATION, "id"));
                row.follow();
            }

            @Override
            public void happen() {
                row.schemas().importUnknown();
            }

            @Override
            public void finish() {
                row.schemas().adoptImported();
            }
        };
    }

    /// Only the context has the renamed field, under an id that means another schema outside it.
    static Steps context(Row row) {
        return () -> {
            String setting = "chronik.schema.validation.context";
            String context = row.schemas().copyToContext();
            row.site().configure(ConfigResource.Type.TOPIC, row.deadLetters(), Map.of(setting, context));
            row.site().awaitConfig(row.deadLetters(), setting, context);
            row.configure(Map.of(setting, context));
            row.site().awaitConfig(row.topic(), setting, context);
            row.schemas().renameField();
        };
    }

    /// The topic's subject becomes an alias of another one, which then renames the field.
    static Steps alias(Row row) {
        return () -> {
            row.schemas().moveBehindAlias();
            row.schemas().renameField();
        };
    }
}

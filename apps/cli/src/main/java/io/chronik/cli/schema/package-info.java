/// `chronik schema`: one class per subcommand. They reach the registry over the Kafka connection, so they need no URL
/// and no second credential. [io.chronik.cli.schema.SchemaFile] reads schema files, also for seeds.
@NullMarked
package io.chronik.cli.schema;

import org.jspecify.annotations.NullMarked;

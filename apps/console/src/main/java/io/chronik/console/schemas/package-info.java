/// The console's routes for the schema registry: subjects, versions, and compatibility levels and modes.
///
/// They reach the registry over the Kafka protocol in the name of the user, so the ACLs on subjects apply. They do not
/// replace the registry's own REST API, which serializers use. Start reading at [SubjectRoutes].
@NullMarked
package io.chronik.console.schemas;

import org.jspecify.annotations.NullMarked;

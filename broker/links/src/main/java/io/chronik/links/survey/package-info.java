/// Reads everything but records from a link's source, with an admin client: topics, configs, groups, ACLs and quotas.
/// It never changes the source.
///
/// Start reading at [SourceConnection]. [LinkPlanner] turns what it reads into the plan that a dry run shows.
@NullMarked
package io.chronik.links.survey;

import org.jspecify.annotations.NullMarked;

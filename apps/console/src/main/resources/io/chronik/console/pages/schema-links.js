// Links to subjects and versions, and the text of a schema, which several pages show.
import { useData } from "../api.js";
import { Code } from "../code.js";
import { oneLine } from "../format.js";
import { Toned } from "../parts.js";
import { asJson } from "../payload.js";
import { href, withQuery } from "../place.js";
import { tags, useMemo, useRef, view } from "../view.js";

const { a, span } = tags;
const MAX_IDS = 50;

export const FORMATS = { AVRO: "Avro", PROTOBUF: "Protobuf", JSON: "JSON Schema" };

export const SubjectLink = ({ subject, version }, text = oneLine(subject)) =>
  a({ href: href(["schemas", subject], { version }) }, text);

/** `shown` is a response of the route for one version. */
export const SchemaText = view(({ shown: { schema, summary }, label }) => {
  const code = useMemo(
    () => (summary.schemaType === "PROTOBUF" ? { text: schema, language: "protobuf" } : asJson(schema)),
    [schema],
  );
  return Code({ ...code, label });
});

export const idOf = (schema) => String(schema.id ?? schema.guid);

/** The subjects and versions under which the schemas of these records are registered. */
export function useUsages(topic, records) {
  const schemas = records.flatMap(({ key, value }) => [key?.schema, value?.schema]).filter(Boolean);
  const ids = [...new Set(schemas.map(idOf))].slice(0, MAX_IDS).sort().join(",");
  const known = useRef([]);
  known.current = useData(ids && withQuery("schemas", { ids, topic }), { once: true }).data ?? known.current;
  return known.current;
}

/** A schema can belong to several subjects. `preferred` is the one that is named after the topic. */
function usageOf(schema, usages, preferred) {
  const own = usages.filter(({ id }) => id === idOf(schema));
  return own.find(({ subject }) => subject === preferred) ?? own[0];
}

/** The format, subject and version of a key or value. `isShort` omits the id, and the subject if it is the usual one. */
export function SchemaOf(payload, usages, preferred, isShort) {
  const { schema, schemaError } = payload ?? {};
  if (!schema) return schemaError && span({ class: "warn", title: oneLine(schemaError) }, "not decoded");
  const usage = usageOf(schema, usages, preferred);
  const id = Toned("soft", `${schema.id === undefined ? "GUID" : "id"} ${idOf(schema)}`);
  if (!usage) return [FORMATS[schema.type], " · ", id];
  const name = oneLine(usage.subject);
  return isShort
    ? [
        FORMATS[schema.type],
        " ",
        SubjectLink(usage, `${usage.subject === preferred ? "" : `${name} `}v${usage.version}`),
      ]
    : [FORMATS[schema.type], " · ", SubjectLink(usage, `${name}, version ${usage.version}`), " · ", id];
}

/** The options of a `Choice` among all versions of a subject, the newest first. */
export const versionChoices = ({ versions, deletedVersions }) =>
  [
    ...versions.map((version) => [version, version === versions.at(-1) ? `${version} (latest)` : version]),
    ...deletedVersions.map((version) => [version, `${version} (soft-deleted)`]),
  ].sort(([one], [other]) => other - one);

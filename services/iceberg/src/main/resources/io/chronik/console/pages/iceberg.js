// The Iceberg tables of topics, and how to read them.
import { useData } from "../api.js";
import { chronik, count, oneLine, some, time } from "../format.js";
import { UrlField } from "../forms.js";
import { List, shownRows } from "../list.js";
import { Command, counted, Loaded, Notice, Row, sized, Soft, Stack, Toned } from "../parts.js";
import { href } from "../place.js";
import { tags, view } from "../view.js";

const { a, h1, h2 } = tags;
const TONES = { active: "good", converting: "good", failing: "warn", stopped: "bad" };

const COLUMNS = [
  ["Table", ({ table }) => table, "wrap", "table"],
  // The topic of a disabled table may be deleted.
  [
    "Topic",
    ({ topic, state }) => (state === "disabled" ? topic : a({ href: href(["topics", topic]) }, topic)),
    "wrap",
    "topic",
  ],
  ["Mode", ({ mode }) => mode, null, "mode"],
  ["State", ({ state }) => Toned(TONES[state] ?? "soft", state), null, "state"],
  counted("Rows", "rows"),
  sized("Size", "bytes"),
  counted("Files", "files"),
  counted("Lag", "lagOffsets"),
  [
    "Errors",
    ({ errorRecords }) => Toned(errorRecords > 0 ? "warn" : "", count(errorRecords)),
    "number",
    "errorRecords",
  ],
  [
    "Last commit (UTC)",
    ({ lastCommitMs }) => (lastCommitMs == null ? "–" : time(lastCommitMs).slice(0, 19)),
    null,
    "lastCommitMs",
  ],
];

const Problems = ({ table, state, problem, missedOffsets }) => [
  problem && Notice(state === "stopped" ? "bad" : "warn", oneLine(`${table} is ${state}: ${problem}`)),
  missedOffsets > 0 &&
    Notice("warn", `${table} lacks ${some(missedOffsets, "offset")} that the topic had already removed.`),
];

function Connection({ table }) {
  const uri = `${location.origin}${location.pathname}iceberg`;
  return [
    h2("Read a table"),
    Soft(`The REST catalog is at ${uri}, with the namespace chronik. With pyiceberg:`),
    Command(`from pyiceberg.catalog import load_catalog

catalog = load_catalog("kafka", uri=${JSON.stringify(uri)})
print(catalog.load_table(("chronik", ${JSON.stringify(table)})).scan(limit=10).to_arrow())`),
    Soft("With Spark and Iceberg's runtime, these properties add the catalog kafka:"),
    Command(`spark.sql.catalog.kafka=org.apache.iceberg.spark.SparkCatalog
spark.sql.catalog.kafka.type=rest
spark.sql.catalog.kafka.uri=${uri}`),
    Soft("If chronik.iceberg.catalog.url is set, use that catalog and its namespace instead."),
    Soft("Readers need their own access to the object store. In a secured cluster, they use basic authentication."),
  ];
}

function Tables({ tables, warnings }, query) {
  const matching = tables.filter(({ table, topic }) =>
    [table, topic].some((name) => name.includes(query.filter ?? "")),
  );
  const shown = shownRows(matching, COLUMNS);
  return [
    warnings.map((warning) => Notice("warn", oneLine(warning))),
    shown.map(Problems),
    List("Iceberg tables", matching, COLUMNS, {
      empty: query.filter ? "No table matches the filter." : "There is no table that you may see.",
    }),
    shown.some(({ errorRecords }) => errorRecords > 0) &&
      Soft("Errors counts the records that did not fit the columns. They are kept, with the reason in _error."),
    shown.map(({ table, notes }) => notes.map((note) => Soft(oneLine(`${table}: ${note}`)))),
    Command(chronik("iceberg status")),
    shown.length > 0 && Connection(shown[0]),
  ];
}

const IcebergPage = view(({ query }) =>
  Stack(
    h1("Iceberg tables"),
    Soft("A topic with chronik.iceberg.enable=true is a table in the object store, for engines such as Spark."),
    Row(UrlField({ title: "Name contains", name: "filter", query })),
    Loaded(useData("iceberg"), (status) => Tables(status, query)),
  ),
);

export default { path: "iceberg", title: "Iceberg", key: "i", group: "Data", order: 27, list: IcebergPage };

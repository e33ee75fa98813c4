import { addressOf, download, pathOf } from "../api.js";
import { bytes, chronik, count, curl, oneLine, some, time } from "../format.js";
import { Check, Choice, Field, Form, needs, useFields, useWork } from "../forms.js";
import { Button, Command, Notice, Row, Stack, Table, Toned } from "../parts.js";
import { hexPreview, read, readingOf, READINGS } from "../payload.js";
import { amend, changed, go, stated, withQuery } from "../place.js";
import { useSearch } from "../search.js";
import { coloured } from "../syntax.js";
import { tags, useLayoutEffect, view } from "../view.js";
import { Record } from "./record.js";
import { SchemaOf, useUsages } from "./schema-links.js";

const { a, button, code, details, p, progress, summary } = tags;

const STARTS = { "": "Newest", oldest: "Oldest", offset: "Offset", time: "Timestamp", live: "Live" };
const FILTERS = [
  ['declined "two words"', "in the key, the value or a header; all terms must match"],
  ["key:c-17  value:card", "only in the key, or only in the value"],
  ["header.source:web", "in that header"],
  ["value.status=paid  value.items.price>20", "a JSON field: = != < <= > >="],
  ["/o-[0-9]+7/", "a regular expression (RE2)"],
  ["(declined OR failed) value.total>20", "either term; AND, or a space, binds more tightly than OR"],
];
const FIRST_PAGE = { cursor: null, back: null };
const PREVIEW_CHARACTERS = 300;

const position = (record) => `${record.partition}:${record.offset}`;

function termsOf({ from, at, partition, filter, isolation, raw, cursor, back, limit = 50 }) {
  const place = { oldest: "oldest", live: "end", offset: at || "0", time: `@${at || "-5m"}` }[from] ?? "newest";
  const older = (place === "newest") !== Boolean(back);
  return stated({
    from: place,
    partition,
    filter,
    isolation,
    raw,
    cursor,
    limit,
    direction: back && (older ? "older" : "newer"),
  });
}

function commandOf(name, terms) {
  if (terms.filter || terms.cursor) return curl(addressOf(withQuery(pathOf("topic", name, "/records"), terms)));
  const from = { newest: [`-${terms.limit}`, "-e"], end: ["end"] }[terms.from] ?? [terms.from, "-n", terms.limit, "-e"];
  return chronik(
    "consume",
    name,
    "--from",
    from,
    terms.partition && ["-p", terms.partition],
    terms.isolation && ["--isolation", terms.isolation],
    terms.raw && "--raw",
  );
}

const SearchForm = view(({ query, partitions, again }) => {
  const [typed, field, set] = useFields({});
  useLayoutEffect(() => set("filter", query.filter), [query.filter]);
  useLayoutEffect(() => set("at", query.at), [query.at, query.from]);
  const ask = (more) =>
    changed({ ...typed, ...FIRST_PAGE, ...more }) === location.hash
      ? again()
      : go({ ...typed, ...FIRST_PAGE, ...more });
  const chosen = (name, more) => ({
    value: query[name] ?? "",
    onChange: (event) => ask({ [name]: event.target.value, ...more }),
  });
  const live = query.from === "live";
  const reading = (name) => ({ value: query[name] ?? "", onChange: (event) => amend({ [name]: event.target.value }) });
  return Form(
    ask,
    { class: "stack" },
    Row(
      Choice("From", STARTS, chosen("from", { at: null })),
      query.from === "offset" && Field("Offset", { ...field("at"), placeholder: "0, or -100 for the last 100" }),
      query.from === "time" && Field("Time (UTC)", { ...field("at"), placeholder: "-5m, or 2026-12-24 18:00" }),
      Choice(
        "Partition",
        [["", "All"], ...partitions.map(({ partition }) => [partition, partition])],
        chosen("partition"),
      ),
      Choice(
        "Page size",
        [
          ["", 50],
          [200, 200],
          [500, 500],
        ],
        chosen("limit"),
      ),
      Field("Filter", {
        ...field("filter"),
        type: "search",
        placeholder: "text, key:42, value.status=paid, /expression/",
      }),
      button("Search"),
      Button("Live tail", () => ask({ from: live ? null : "live", at: null }), { "aria-pressed": String(live) }),
    ),
    details(
      summary("Formats, isolation level and filter syntax"),
      Stack(
        Row(
          Choice("Keys as", READINGS, reading("keys")),
          Choice("Values as", READINGS, reading("values")),
          Check("Raw bytes, without schemas", Boolean(query.raw), (on) => ask({ raw: on || null })),
          Check("Committed records only", Boolean(query.isolation), (on) =>
            ask({ isolation: on ? "read_committed" : null }),
          ),
        ),
        Table("Filters", FILTERS, [
          ["Filter", ([text]) => code(text), "wrap"],
          ["Matches", ([, text]) => text, "wrap"],
        ]),
      ),
    ),
  );
});

function Progress(search, live, filtered) {
  const { running, records, scannedRecords, scannedBytes, offsetsLeft, stopped } = search;
  const unfinished = live || !stopped || stopped === "budget";
  const said = [
    live && (running ? "Live" : "Paused"),
    some(records.length, "record"),
    filtered && `${count(scannedRecords)} searched (${bytes(scannedBytes)})`,
    !live && stopped === "budget" && `${count(offsetsLeft)} left`,
    running && search.slowed && "throttled while producers keep the node busy",
    search.skips && "some records are skipped to keep up",
  ];
  return [
    running &&
      !live &&
      progress({ "aria-label": "Searched", value: scannedRecords, max: scannedRecords + (offsetsLeft ?? 1) }),
    running ? Button(live ? "Pause" : "Cancel", search.stop) : unfinished && Button("Continue", search.resume),
    p({ class: "soft grow", role: "status", "aria-busy": running && !stopped }, said.filter(Boolean).join(" · ")),
  ];
}

function Paging({ start, cursor, stopped, running }, query) {
  const more = stopped && stopped !== "end";
  const [before, behind] = query.back ? [more && cursor, start] : [(query.cursor || query.at) && start, more && cursor];
  return [
    Button(query.from ? "Older" : "Newer", () => running || go({ cursor: before, back: 1 }), {
      disabled: !running && !before,
    }),
    Button(query.from ? "Newer" : "Older", () => running || go({ cursor: behind, back: null }), {
      disabled: !running && !behind,
    }),
  ];
}

const exportPage = (name, records, format, raw) =>
  download(pathOf("topic", name, "/export"), { format, raw, at: records.map(position).join(",") }, `${name}.${format}`);

function Preview(payload, reading) {
  if (!payload) return Toned("soft", "null");
  const as = readingOf(payload, reading);
  if (as === "hex") {
    const [hex, text] = hexPreview(payload, PREVIEW_CHARACTERS);
    return [hex, " ", Toned("soft", text)];
  }
  const text = read(payload, reading).slice(0, PREVIEW_CHARACTERS);
  return as === "json" && /^[{[]/.test(text) ? coloured(text, "json", oneLine) : text;
}

const hasSchema = ({ value }) => value?.schema || value?.schemaError;

const Hint = ({ text, filter }) =>
  Notice(
    "warn",
    oneLine(text),
    filter && [" Try ", a({ href: changed({ filter, ...FIRST_PAGE }) }, code(oneLine(filter)))],
  );

function emptiness({ running, stopped }, live, filter) {
  if (live) return "Records appear here as they are produced.";
  if (stopped !== "end") return running ? "Searching…" : "No matches so far.";
  return filter ? "No record matches." : "There are no records here.";
}

export const Messages = view(({ name, query, session, topic }) => {
  const live = query.from === "live";
  const terms = termsOf(query);
  const search = useSearch(name, terms, live);
  const records = query.back ? search.records.toReversed() : search.records;
  const exporting = useWork((format) => exportPage(name, records, format, terms.raw));
  const usages = useUsages(name, records);
  const Export = (text, format) =>
    Button(text, () => exporting.run(format), {
      disabled: exporting.busy || !records.length,
      "aria-label": `Export this page as ${text}`,
    });
  const opened = (record) => ({ do: "record", on: position(record) });
  return Stack(
    SearchForm({ query, partitions: topic.partitions, again: search.again }),
    Row(
      Progress(search, live, terms.filter),
      Export("CSV", "csv"),
      Export("JSON", "jsonl"),
      !live && Paging(search, query),
    ),
    search.error && Notice("bad", oneLine(search.error.message)),
    search.hint && Hint(search.hint),
    exporting.problem,
    search.offline.length > 0 && Notice("warn", `Skipped partitions that have no leader: ${search.offline.join(", ")}`),
    search.tooLarge > 0 &&
      Notice("warn", "Skipped records that decompress to more than 32 MiB; use chronik consume to read them"),
    Table(
      "Records",
      records,
      [
        ["Partition", (record) => record.partition, "number"],
        ["Offset", (record) => a({ href: changed(opened(record)) }, record.offset), "number"],
        ["Time (UTC)", (record) => time(record.timestamp)],
        ["Key", (record) => Preview(record.key, query.keys), "key"],
        ["Value", (record) => Preview(record.value, query.values), "value"],
        records.some(hasSchema) && ["Schema", ({ value }) => SchemaOf(value, usages, `${name}-value`, true)],
      ],
      {
        empty: emptiness(search, live, terms.filter),
        onRow: (record, event) => getSelection().isCollapsed && !event.target.closest("a") && go(opened(record)),
      },
    ),
    Command(commandOf(name, terms)),
    query.do === "record" && Record({ name, query, writing: needs(session, "WRITE", topic.may) }),
  );
});

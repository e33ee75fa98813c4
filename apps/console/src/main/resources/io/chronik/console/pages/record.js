import { pathOf, useData, useNews } from "../api.js";
import { Code } from "../code.js";
import { bytes, chronik, count, literal, oneLine, time } from "../format.js";
import { Choice, Dialog, Form, Opener, UrlField } from "../forms.js";
import { Button, Command, Copy, Facts, Loaded, Notice, Row, Soft, Table, Toned } from "../parts.js";
import { asJson, hexDump, hexPreview, read, readingOf, READINGS } from "../payload.js";
import { amend, withQuery } from "../place.js";
import { tags, useLayoutEffect, useMemo, useState, view } from "../view.js";
import { SchemaOf, useUsages } from "./schema-links.js";

const { button, h3, p } = tags;

const MAX_HITS = 10000;
const HEADER_CHARACTERS = 2000;
const NARROW = matchMedia("(max-width: 700px)");

export const useRecord = (topic, at, raw) =>
  useData(at && withQuery(pathOf("topic", topic, `/records/${encodeURIComponent(at)}`), { raw }), { once: true });

function hitsOf(text, wanted) {
  const hits = [];
  if (!wanted) return hits;
  for (const hit of text.matchAll(new RegExp(literal(wanted), "gi"))) if (hits.push(hit.index) === MAX_HITS) break;
  return hits;
}

function codeOf(payload, as) {
  if (as === "hex") return { text: hexDump(payload, NARROW.matches ? 8 : 16), language: "hex" };
  return as === "json" ? asJson(read(payload, as)) : { text: read(payload, as), language: "text" };
}

/** With `query`, it has the fields that choose a reading and find text. `children` come below the title. */
const Payload = view(({ title, payload, reading, query, toggle, children }) => {
  const as = readingOf(payload, reading);
  const resizes = useNews("change", NARROW);
  const code = useMemo(() => codeOf(payload, as), [payload, as, resizes]);
  const copied = useMemo(() => (as === "hex" ? read(payload, as) : code.text), [code]);
  const wanted = query?.find;
  const hits = useMemo(() => hitsOf(code.text, wanted), [code, wanted]);
  const [hit, setHit] = useState(0);
  useLayoutEffect(() => setHit(0), [hits]);
  const progress = `${hit + 1} of ${count(hits.length)}${hits.length === MAX_HITS ? "+" : ""}`;
  return [
    Row(h3(`${title}, ${bytes(payload.size)}`), toggle, Copy({ text: copied, what: `the ${title.toLowerCase()}` })),
    children,
    query &&
      Form(
        () => setHit((hit + 1) % hits.length),
        { class: "row" },
        !payload.schema &&
          Choice("Show as", READINGS, {
            value: reading ?? "",
            onChange: (event) => amend({ values: event.target.value }),
          }),
        UrlField({ title: "Find", name: "find", query }),
        button({ disabled: !hits.length }, hits.length ? `Next (${progress})` : wanted ? "Not found" : "Next"),
      ),
    Code({ ...code, label: `Contents of the ${title.toLowerCase()}`, hit: hits[hit], hitLength: wanted?.length }),
  ];
});

/** The key or the value. If the node has decoded it, the stored bytes are loaded on request. */
const Part = view(({ topic, at, part, record, usages, ...shown }) => {
  const decoded = record[part];
  const [isRaw, setRaw] = useState(false);
  const raw = useRecord(topic, isRaw && at, true);
  const toggle =
    decoded.schema &&
    Button("Raw bytes", () => setRaw(!isRaw), {
      "aria-pressed": String(isRaw),
      "aria-label": `Raw bytes of the ${part}`,
    });
  return Payload(
    { ...shown, payload: raw.data?.[part] ?? decoded, toggle },
    decoded.schema && p(SchemaOf(decoded, usages, `${topic}-${part}`)),
    decoded.schemaError && Notice("warn", `Not decoded: ${oneLine(decoded.schemaError)}`),
    raw.error && Notice("bad", oneLine(raw.error.message)),
  );
});

function HeaderValue({ value }) {
  if (!value) return "null";
  const whole = read(value);
  const text =
    whole.length > HEADER_CHARACTERS ? `${whole.slice(0, HEADER_CHARACTERS)}… (${bytes(value.size)})` : whole;
  return readingOf(value) === "hex" ? [text, " ", Toned("soft", hexPreview(value, HEADER_CHARACTERS / 3)[1])] : text;
}

export const Record = view(({ name, query, writing }) => {
  const loaded = useRecord(name, query.on, query.raw);
  const usages = useUsages(name, loaded.data ? [loaded.data] : []);
  const shared = { topic: name, at: query.on, record: loaded.data, usages };
  return Dialog(
    { title: `Record in ${name}` },
    Loaded(loaded, (record) => [
      Facts({ Partition: record.partition, Offset: record.offset, "Time (UTC)": time(record.timestamp) }),
      record.key ? Part({ ...shared, part: "key", title: "Key", reading: query.keys }) : Soft("The key is null."),
      record.value
        ? Part({ ...shared, part: "value", title: "Value", reading: query.values, query })
        : Soft("The value is null (a tombstone)."),
      record.headers.length > 0 &&
        Table("Headers", record.headers, [
          ["Header", ({ key }) => key.slice(0, HEADER_CHARACTERS), "wrap"],
          ["Value", HeaderValue, "wrap"],
        ]),
      record.moreHeaders && Soft("The record has more headers than are shown."),
      Command(chronik("consume", name, "-p", record.partition, "--from", record.offset, "-n", 1, query.raw && "--raw")),
      Row(Opener("Edit and produce again", "produce", query.on, writing)),
    ]),
  );
});

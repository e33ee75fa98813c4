// The Search tab of a topic: ranked hits from its index, the state of that index, and how to create it.
import { change, pathOf, request, useData } from "../api.js";
import questions from "../demo-questions.js";
import { bytes, chronik, count, oneLine, some, time } from "../format.js";
import { Action, Check, Choice, Field, Form, needs, Opener, useFields } from "../forms.js";
import { Button, Command, counted, Loaded, Notice, Row, Soft, Stack, Table, Toned } from "../parts.js";
import { parseExactly, textOf } from "../payload.js";
import { changed, go, href } from "../place.js";
import { coloured } from "../syntax.js";
import { tags, useEffect, useLayoutEffect, useState, view } from "../view.js";
import { Record } from "./record.js";

const { a, button, code, details, div, li, mark, ol, p, pre, summary } = tags;

const PAGE_HITS = 20;
const PREVIEW_CHARACTERS = 400;
const MAX_FRAGMENTS = 5;
const MODES = { "": "Words", semantic: "Meaning", hybrid: "Words and meaning" };
const ANALYZERS = { standard: "Any language: whole words", english: "English: also other forms of a word" };
const ENTITIES = { lt: "<", gt: ">", amp: "&", quot: '"', apos: "'" };
const SYNTAX = [
  ["late parcel", "either word; records with both come first"],
  ['"arrived late"', "the phrase"],
  ["late AND parcel NOT rain", "both words, but not the third"],
  ["comment:late  _key:kettle", "a word in that field"],
  ["stars:>=4  stars:[1 TO 2]", "a range"],
  ["deliver*", "words that begin like this"],
];

function bodyOf({ q, mode, all, filter, skip }, isPlain) {
  const operator = all ? "and" : "or";
  const words =
    isPlain || mode
      ? { multi_match: { query: q, operator } }
      : { query_string: { query: q, default_operator: operator } };
  const filters = filter ? [{ query_string: { query: filter, default_operator: "and" } }] : [];
  return {
    from: skip,
    size: PAGE_HITS,
    ...(mode !== "semantic" && {
      query: { bool: { must: words, filter: filters } },
      highlight: { fields: { "*": {} } },
    }),
    ...(mode && { knn: { query_text: q, k: skip + PAGE_HITS + 1, ...(filter && { filter: filters[0] }) } }),
    ...(mode === "hybrid" && { rank: { rrf: {} } }),
  };
}

/** Pasted text is often not a valid query string. It is then searched as plain words, and `invalid` has the reason. */
async function search(topic, terms, signal) {
  const send = (isPlain) =>
    request("POST", `search/${encodeURIComponent(topic)}/_search`, {
      body: bodyOf(terms, isPlain),
      signal,
      as: "text",
    }).then(parseExactly);
  try {
    return await send(false);
  } catch (error) {
    if (error.status !== 400 || terms.mode) throw error;
    return { ...(await send(true).catch(() => Promise.reject(error))), invalid: error.message };
  }
}

function useHits(topic, terms, round) {
  const [state, setState] = useState({});
  const key = JSON.stringify([terms, round]);
  useEffect(() => {
    const end = new AbortController();
    const show = (got) => end.signal.aborted || setState({ key, ...got });
    if (terms.q)
      search(topic, terms, end.signal).then(
        (data) => show({ data }),
        (error) => show({ error }),
      );
    return () => end.abort();
  }, [key]);
  return state.key === key ? state : {};
}

const unescaped = (html) =>
  html.replace(/&(?:#x([\da-f]{1,4})|#(\d{1,4})|(lt|gt|amp|quot|apos));/gi, (entity, hex, decimal, name) =>
    name ? (ENTITIES[name] ?? entity) : String.fromCharCode(hex ? parseInt(hex, 16) : decimal),
  );

/** The node escapes a fragment as HTML, so its only tags are those around matches. It is still rendered as text. */
const Fragment = (html) =>
  html.split(/<\/?em>/).map((part, at) => (at % 2 ? mark(oneLine(unescaped(part))) : oneLine(unescaped(part))));

function Hit(hit) {
  const fragments = Object.entries(hit.highlight ?? {}).flatMap(([field, texts]) => texts.map((text) => [field, text]));
  const [partition, offset] = [hit._partition, hit._offset].map(textOf);
  const facts = [
    time(Number(textOf(hit._timestamp))),
    hit._key != null && `key ${oneLine(textOf(hit._key).slice(0, 80))}`,
    hit._score != null && `score ${Number(textOf(hit._score)).toFixed(3)}`,
  ];
  return li(
    { class: "card" },
    Row(
      a({ href: changed({ do: "record", on: `${partition}:${offset}` }) }, `Partition ${partition}, offset ${offset}`),
      Soft(facts.filter(Boolean).join(" · ")),
    ),
    fragments.slice(0, MAX_FRAGMENTS).map(([field, text]) => p(Toned("soft", `${oneLine(field)}: `), Fragment(text))),
    hit._source && pre(coloured(textOf(hit._source).slice(0, PREVIEW_CHARACTERS), "json", oneLine)),
  );
}

function Hits({ data, error }, { skip, mode }) {
  if (error) return Notice("bad", oneLine(error.message));
  if (!data) return p({ class: "soft", role: "status", "aria-busy": true }, "Searching…");
  const { hits, total } = data.hits;
  const found = mode
    ? "The nearest records"
    : `${total.relation === "gte" ? "At least " : ""}${some(total.value, "hit")}`;
  const hasMore = total.value > skip + PAGE_HITS;
  return [
    data.invalid &&
      Notice("warn", `Searched for the plain words, because the text is not a valid query: ${oneLine(data.invalid)}`),
    data.chronik?.building && Notice("warn", "The index is still being built, so records may be missing."),
    ...(data.chronik?.warnings ?? []).map((warning) => Notice("warn", oneLine(warning))),
    p({ class: "soft", role: "status" }, `${found} · ${count(data.took)} ms`),
    hits.length > 0
      ? ol({ class: "stack hits", "aria-label": "Hits" }, hits.map(Hit))
      : p({ class: "card soft" }, "No record matches."),
    (skip > 0 || hasMore) &&
      Row(
        Button("Previous", () => go({ skip: Math.max(0, skip - PAGE_HITS) || null }), { disabled: skip === 0 }),
        Button("Next", () => go({ skip: skip + PAGE_HITS }), { disabled: !hasMore }),
        Soft(`Hits ${count(skip + 1)}–${count(skip + hits.length)}`),
      ),
  ];
}

function IndexState(name, indexes) {
  const [best] = indexes.toSorted(
    (one, other) =>
      (one.state === "UNAVAILABLE") - (other.state === "UNAVAILABLE") || one.lagOffsets - other.lagOffsets,
  );
  const said = [
    `Index: ${best.state.toLowerCase()}`,
    some(best.documents, "record"),
    bytes(best.sizeBytes),
    best.lagOffsets > 0 && `${some(best.lagOffsets, "offset")} behind`,
  ];
  const unmatched = best.unmatchedFields;
  return [
    unmatched.length > 0 &&
      Notice("warn", `No record has these fields, which the search settings name: ${oneLine(unmatched.join(", "))}`),
    indexes.map(({ node, problem }) => problem && Notice("warn", `The index on node ${node}: ${oneLine(problem)}`)),
    details(
      summary(said.filter(Boolean).join(" · ")),
      Stack(
        Table("Copies of the index", indexes, [
          ["Node", ({ node }) => node],
          ["State", ({ state }) => state.toLowerCase()],
          counted("Records", "documents"),
          ["Size", ({ sizeBytes }) => bytes(sizeBytes), "number"],
          counted("Lag", "lagOffsets"),
          counted("Undecodable records", "undecodableRecords"),
          counted("Skipped fields", "skippedFields"),
          counted("Rejected vectors", "rejectedVectors"),
        ]),
        p(a({ href: href(["topics", name, "settings"], { filter: "chronik.search" }) }, "Settings of the index")),
      ),
    ),
  ];
}

function Questions(name) {
  const offered = questions.filter(({ kind, topic }) => kind === "SEARCH" && topic === name);
  const Link = ({ question, query }) => a({ href: href(["topics", name, "search"], { q: query }) }, question);
  return offered.length > 0 && div({ class: "row questions" }, Toned("soft", "Try:"), offered.map(Link));
}

const SearchBox = view(({ name, query, indexes, settings }) => {
  const [typed, field, set] = useFields({});
  const [round, setRound] = useState(0);
  useLayoutEffect(() => set("q", query.q), [query.q]);
  useLayoutEffect(() => set("filter", query.filter), [query.filter]);
  const mapping = useData(!settings && `search/${encodeURIComponent(name)}/_mapping`, { once: true }).data;
  const hasEmbeddings =
    settings?.["chronik.search.vector.embed.fields"] || mapping?.[name]?.mappings.properties?._embedding;
  const mode = Object.hasOwn(MODES, query.mode) ? query.mode : "";
  const terms = {
    q: query.q?.trim(),
    mode,
    all: query.all,
    filter: query.filter?.trim(),
    skip: Math.max(0, parseInt(query.skip) || 0),
  };
  const hits = useHits(name, terms, round);
  function ask(more) {
    const next = { ...typed, skip: null, ...more };
    if (changed(next) === location.hash) setRound(round + 1);
    else go(next);
  }
  const options = [
    mode && `--${mode}`,
    terms.all && mode !== "semantic" && "--all",
    terms.filter && `--filter=${terms.filter}`,
  ];
  return [
    Form(
      ask,
      { class: "stack", role: "search" },
      Row(
        Field("Search for", { ...field("q"), type: "search", placeholder: 'words, "a phrase", field:word' }),
        Field("Filter", { ...field("filter"), placeholder: "a condition, such as stars:>=4" }),
        (hasEmbeddings || mode) &&
          Choice("Rank by", MODES, { value: mode, onChange: (event) => ask({ mode: event.target.value }) }),
        mode !== "semantic" && Check("All words", Boolean(query.all), (on) => ask({ all: on || null })),
        button({ class: "main" }, "Search"),
      ),
      Questions(name),
      details(
        summary("Search syntax"),
        Table("Search syntax", SYNTAX, [
          ["Text", ([text]) => code(text), "wrap"],
          ["Finds", ([, text]) => text, "wrap"],
        ]),
      ),
    ),
    IndexState(name, indexes),
    terms.q && Hits(hits, terms),
    Command(terms.q ? commandOf(name, terms.q, options) : chronik("search", name, "--status")),
  ];
});

/** Text that looks like an option or like an @file gets a space before it, which a search ignores. */
const commandOf = (name, text, options) => chronik("search", name, text.replace(/^[-@]/, " $&"), options);

const Enabling = view(({ name, settings }) => {
  const [{ analyzer }, field] = useFields({ analyzer: settings?.["chronik.search.analyzer"] ?? "standard" });
  const configs = { "chronik.search.enable": "true", "chronik.search.analyzer": analyzer };
  return Action(
    {
      title: `Enable search for ${name}`,
      verb: "Enable",
      act: () => change("PATCH", pathOf("topic", name), { configs }),
      command: chronik(
        "topic alter",
        name,
        Object.entries(configs).map(([key, value]) => ["-c", `${key}=${value}`]),
      ),
    },
    Soft(
      "Up to three nodes index the existing records, and then new ones as they arrive. This takes CPU time, memory and disk space.",
    ),
    Choice("Language", { [analyzer]: analyzer, ...ANALYZERS }, field("analyzer")),
  );
});

const NoIndex = (name, query, session, may, settings) => [
  settings?.["chronik.search.enable"] === "true"
    ? p({ class: "card soft" }, "Search is enabled, but no node reports an index yet.")
    : div(
        { class: "card stack" },
        p("This topic has no search index. An index finds records by their words in milliseconds, and ranks them."),
        Row(
          Opener("Enable search", "index", null, { class: "main", ...needs(session, "ALTER_CONFIGS", may) }),
          a({ href: href(["topics", name], { filter: query.q }) }, "Filter the records without an index"),
        ),
      ),
  Command(chronik("topic alter", name, "-c", "chronik.search.enable=true")),
];

const TopicSearch = view(({ name, query, session, settings, topic: { may } }) =>
  Stack(
    Loaded(useData("search/indexes"), (all) => {
      const indexes = all.indexes.filter(({ topic }) => topic === name);
      return indexes.length > 0
        ? SearchBox({ name, query, indexes, settings })
        : NoIndex(name, query, session, may, settings);
    }),
    query.do === "index" && Enabling({ name, settings }),
    query.do === "record" && Record({ name, query, writing: needs(session, "WRITE", may) }),
  ),
);

export default { topicTab: { path: "search", title: "Search", view: TopicSearch } };

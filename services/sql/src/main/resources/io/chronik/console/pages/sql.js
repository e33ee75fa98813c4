// The SQL page: the editor, the topics to pick from, and the history. Opening a URL never runs its query.
import { useData } from "../api.js";
import questions from "../demo-questions.js";
import { chronik, oneLine, visible } from "../format.js";
import { Field, Form } from "../forms.js";
import { Button, Command, Copy, Loaded, Notice, Row, Soft, Stack, Toned } from "../parts.js";
import { href } from "../place.js";
import { firstRows, quotedName, useQuery } from "../sql.js";
import { tags, useLayoutEffect, useRef, useState, view } from "../view.js";
import { QueryResult, QueryStatus } from "./sql-result.js";

const { a, button, details, div, h1, h2, li, section, summary, ul } = tags;

const MAX_HISTORY = 30;
const MAX_LISTED = 200;
const MAX_PREVIEW_CHARACTERS = 300;

/** Each user of this browser has a history. Returns it, and a function that replaces it. */
function useHistory(user) {
  const key = `chronik-sql-history:${user ?? ""}`;
  const [, changed] = useState();
  function read() {
    try {
      return JSON.parse(localStorage.getItem(key)).filter((each) => typeof each === "string");
    } catch {
      return [];
    }
  }
  function write(queries) {
    try {
      localStorage.setItem(key, JSON.stringify(queries.slice(0, MAX_HISTORY)));
    } catch {
      // The browser's storage is full. The query runs anyway.
    }
    changed(queries);
  }
  return [read(), write];
}

const Insertion = (text, sql, insert) => Button(oneLine(text), () => insert(sql), { class: "plain" });

const Columns = view(({ topic, insert }) =>
  Loaded(useData(`sql/tables/${encodeURIComponent(topic)}`, { once: true }), ({ columns }) =>
    ul(
      li(Insertion("Insert the topic", { topic }, insert)),
      columns.map(({ name, type }) =>
        li({ title: oneLine(type) }, Insertion(name, { column: name }, insert), " ", Toned("soft", shortType(type))),
      ),
    ),
  ),
);

const shortType = (type) =>
  type
    .replace(/\(.*\)/s, "")
    .replace(" WITH TIME ZONE", "")
    .toLowerCase();

const TopicEntry = view(({ topic, insert }) => {
  const [isOpen, setOpen] = useState(false);
  return details(
    { onToggle: (event) => setOpen(event.target.open) },
    summary(topic),
    isOpen && Columns({ topic, insert }),
  );
});

const Picker = view(({ tables, insert }) => {
  const [filter, setFilter] = useState("");
  return section(
    { class: "card picker", "aria-label": "Topics and columns" },
    h2("Topics and columns"),
    Loaded(tables, (all) => {
      const found = all.tables.filter(({ name }) => name.toLowerCase().includes(filter.toLowerCase()));
      return div(
        all.tables.length > 12 &&
          Field("Name contains", { type: "search", value: filter, onInput: (event) => setFilter(event.target.value) }),
        found.slice(0, MAX_LISTED).map(({ name }) => TopicEntry({ key: name, topic: name, insert })),
        found.length > MAX_LISTED && Soft("Type a part of the name to see the others."),
        found.length === 0 && Soft("There are no such topics."),
      );
    }),
  );
});

function Questions(tables, ask) {
  const offered = questions.filter(({ kind, topic }) => kind === "SQL" && tables?.some(({ name }) => name === topic));
  return (
    offered.length > 0 &&
    div(
      { class: "row questions" },
      Toned("soft", "Try:"),
      offered.map(({ question, query }) => Button(question, () => ask(query), { class: "plain" })),
    )
  );
}

const History = (queries, clear) =>
  queries.length > 0 &&
  details(
    { class: "history" },
    summary("History"),
    queries.map((q) =>
      a({ href: href(["sql"], { q }) }, oneLine(q.slice(0, MAX_PREVIEW_CHARACTERS).replace(/\s+/g, " "))),
    ),
    Button("Clear the history", clear),
  );

const SqlPage = view(({ query, session }) => {
  const tables = useData("sql/tables", { once: true });
  const [history, setHistory] = useHistory(session.user);
  const [text, setText] = useState(query.q ?? "");
  const { result, run, cancel } = useQuery();
  const editor = useRef();
  const linked = href(["sql"], { q: text });
  useLayoutEffect(() => {
    setText(query.q ?? "");
    if (result?.text !== query.q) cancel();
  }, [query.q]);

  function ask(sql) {
    if (!sql.trim()) return editor.current.focus();
    setText(sql);
    setHistory([sql, ...history.filter((each) => each !== sql)]);
    location.assign(href(["sql"], { q: sql }));
    run(sql);
  }
  function insert({ topic, column }) {
    const box = editor.current;
    const sql = topic && !box.value.trim() ? firstRows(topic) : quotedName(topic ?? column);
    box.setRangeText(sql, box.selectionStart, box.selectionEnd, "end");
    box.focus();
    setText(box.value);
  }
  function onKeyDown(event) {
    if (event.key === "Escape") cancel();
    if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    ask(event.target.value);
  }

  const shown = result?.text === query.q ? result : null;
  return Stack(
    h1("SQL"),
    div(
      { class: "workbench" },
      Form(
        () => ask(text),
        { class: "stack" },
        Field("Query (Ctrl-Enter runs it, Esc cancels it)", {
          ref: editor,
          rows: 6,
          value: text,
          placeholder: 'SELECT status, count(*) FROM "my-topic" GROUP BY status',
          onInput: (event) => setText(event.target.value),
          onKeyDown,
        }),
        visible(text) !== text &&
          Notice("warn", "The query contains invisible characters: ", oneLine(text.slice(0, 2000))),
        Row(
          button({ class: "main" }, "Run"),
          shown?.running && Button("Cancel", cancel),
          QueryStatus(shown),
          text.trim() &&
            Copy({ text: new URL(linked, location.href).href, label: "Copy link", what: "link to the query" }),
        ),
        Questions(tables.data?.tables, ask),
        History(history, () => setHistory([])),
      ),
      Picker({ tables, insert }),
    ),
    shown && QueryResult({ key: shown.text, result: shown, query }),
    shown && Command(chronik("sql", shown.text)),
  );
});

const topicLink = (name) => tags.a({ href: href(["sql"], { q: firstRows(name) }) }, "Query with SQL");

export default { path: "sql", title: "SQL", key: "q", group: "Data", order: 25, list: SqlPage, topicLink };

// The building blocks of all pages.
import { isRetriable } from "./api.js";
import { bytes, bytesPerSecond, count, oneLine, perSecond, span as duration } from "./format.js";
import { go } from "./place.js";
import { tags, useState, view } from "./view.js";

const { a, button, dd, div, dl, dt, nav, p, pre, span, table, tbody, td, th, thead, tr } = tags;

export const Row = (...children) => div({ class: "row" }, ...children);
export const Stack = (...children) => div({ class: "stack" }, ...children);
export const Soft = (...children) => p({ class: "soft" }, ...children);
export const Toned = (tone, text) => span({ class: tone }, text);
export const Button = (text, onClick, more = {}) => button({ type: "button", onClick, ...more }, text);
export const Notice = (tone, ...children) =>
  p({ class: `notice ${tone}`, role: tone === "bad" ? "alert" : "status" }, span(...children));

/** Each of the `links` is [text, address]. */
export const Tabs = (label, links, current) =>
  nav(
    { "aria-label": label },
    links.map(([text, href]) => a({ href, "aria-current": href === current ? "page" : null }, text)),
  );

export const Facts = (facts) =>
  dl(
    { class: "facts" },
    Object.entries(facts).map(([name, value]) => div(dt(name), dd(value))),
  );

/** Renders a result of `useData`: its error, if any, and `show` of the latest data. */
export function Loaded({ data, error, busy, overdue }, show) {
  const again = error && isRetriable(error) && `. Trying again${data ? "; the data below may be out of date" : ""}.`;
  return div(
    { class: "stack", "aria-busy": busy },
    error && Notice("bad", oneLine(error.message), again),
    overdue && data && !error && p({ class: "notice warn" }, "Waiting for a response; the data below may be old."),
    data ? show(data) : !error && p({ class: "soft", "aria-busy": true }, "Loading…"),
  );
}

export const Heading = ([title, , kind]) => th({ class: kind, scope: "col" }, title);

/** Each of the `columns` is [title, function from a row to its cell, CSS class]. See also `List`. */
export function Table(label, rows, columns, { empty = "None.", onRow, heading = Heading } = {}) {
  if (rows.length === 0) return p({ class: "card soft" }, empty);
  const shown = columns.filter(Boolean);
  const safe = (cell) => (typeof cell === "string" ? oneLine(cell) : cell);
  return div(
    { class: "table", role: "region", "aria-label": label, tabIndex: 0 },
    table(
      thead(tr(shown.map(heading))),
      tbody(
        rows.map((row) =>
          tr(
            { onClick: onRow && ((event) => onRow(row, event)) },
            shown.map(([title, cell, kind]) => td({ class: kind, "data-title": title }, safe(cell(row)))),
          ),
        ),
      ),
    ),
  );
}

/** Makes columns of numbers. `key` is a field of the rows, or a function from a row to its number. */
const numeric = (format) => (title, key) => [title, (row) => format(valueIn(row, key)), "number", key];
export const valueIn = (row, key) => (typeof key === "function" ? key(row) : row[key]);
export const counted = numeric(count);
export const sized = numeric(bytes);
export const timed = numeric(duration);
export const rated = numeric(perSecond);
export const byteRated = numeric(bytesPerSecond);

const LIST_ROWS = 50;
const skipOf = (query) => Math.max(0, parseInt(query.skip) || 0);

export const pageOf = (rows, query) => rows.slice(skipOf(query), skipOf(query) + LIST_ROWS);

export function Pager(total, query, parameter = "skip") {
  const skip = skipOf(query);
  if (total <= LIST_ROWS && skip === 0) return null;
  return Row(
    Button("Previous", () => go({ [parameter]: Math.max(0, skip - LIST_ROWS) || null }), { disabled: skip === 0 }),
    Button("Next", () => go({ [parameter]: skip + LIST_ROWS }), { disabled: skip + LIST_ROWS >= total }),
    Soft(`${count(skip + 1)}–${count(Math.min(total, skip + LIST_ROWS))} of ${count(total)}`),
  );
}

/** Browsers offer the clipboard only to pages from HTTPS or localhost. */
export const Copy = view(({ text, what, label = "Copy" }) => {
  const [copied, setCopied] = useState();
  return (
    navigator.clipboard &&
    Button(copied === text ? "Copied" : label, () => navigator.clipboard.writeText(text).then(() => setCopied(text)), {
      "aria-label": `Copy ${what}`,
    })
  );
});

/** Shows the equivalent shell command. */
export const Command = (text) => [
  div({ class: "command" }, pre(text), Copy({ text, what: "the command" })),
  text.includes("${CHRONIK_COMMAND_CONFIG") &&
    Soft("The file after --command-config is a Kafka client properties file with your TLS and SASL settings."),
];

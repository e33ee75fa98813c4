// Runs a SQL query, and keeps its result while it arrives.
import { request } from "./api.js";
import { parseExactly } from "./payload.js";
import { useEffect, useRef, useState } from "./view.js";

export const MAX_ROWS = 10000;
const MAX_CHARACTERS = 30e6;
const BROKEN = "The connection to the node was lost before the query had finished.";

export const quotedName = (name) => `"${name.replaceAll('"', '""')}"`;
export const firstRows = (topic) => `SELECT *\nFROM ${quotedName(topic)}\nLIMIT 100`;

export const isNumber = ({ type }) =>
  /^(U?(TINY|SMALL|BIG|HUGE)INT|U?INTEGER|BIGNUM|FLOAT|DOUBLE|DECIMAL(\(.*\))?)$/.test(type);
export const isTime = ({ type }) => /^(DATE|TIMESTAMP[\w ]*)$/.test(type);

async function* linesOf(stream) {
  const reader = stream.pipeThrough(new TextDecoderStream()).getReader();
  let begun = "";
  for (;;) {
    const { done, value } = await reader.read().catch(() => ({ done: true }));
    if (done) return;
    const lines = value.split("\n");
    lines[0] = begun + lines[0];
    begun = lines.pop();
    yield* lines;
  }
}

/** Calls `show` with each change of the result. */
async function follow(text, signal, show) {
  const body = { query: text, format: "ndjson", maxRows: MAX_ROWS };
  let rows = [];
  let characters = 0;
  for await (const line of linesOf(await request("POST", "sql", { body, signal, as: "stream" }))) {
    const page = parseExactly(line);
    if (page.error) throw new Error(page.error.message);
    if (page.rows) {
      rows = rows.concat(page.rows);
      characters += line.length;
    }
    const isFull = !page.done && characters > MAX_CHARACTERS;
    show({ ...page, rows, truncated: page.truncated || isFull });
    if (page.done || isFull) return;
  }
  throw new Error(BROKEN);
}

/**
 * Returns the latest result, `run` and `cancel`. The result has `text`, `running`, `columns`, `rows`, `stats`,
 * `truncated`, `cancelled` and `error`. Closing the connection cancels the query on the node.
 */
export function useQuery() {
  const [result, setResult] = useState(null);
  const current = useRef();
  useEffect(() => () => current.current?.abort(), []);
  async function run(text) {
    current.current?.abort();
    const end = (current.current = new AbortController());
    const show = (more) => current.current === end && setResult((before) => ({ ...before, ...more }));
    setResult({ text, running: true, rows: [] });
    try {
      await follow(text, end.signal, show);
      show({ running: false });
    } catch (error) {
      // Rows that came before an error are not the answer.
      show({ running: false, rows: [], columns: null, ...(end.signal.aborted ? { cancelled: true } : { error }) });
    } finally {
      end.abort();
    }
  }
  return { result, run, cancel: () => current.current?.abort() };
}

// The result of a SQL query: its progress, its warnings, its rows and its downloads.
import { download } from "../api.js";
import { Code } from "../code.js";
import { bytes, count, oneLine, some, visible } from "../format.js";
import { Dialog, useWork } from "../forms.js";
import { Button, Copy, Notice, pageOf, Pager, Row, Soft, Stack, Table, Toned } from "../parts.js";
import { asJson, textOf } from "../payload.js";
import { changed, go, href } from "../place.js";
import { isNumber } from "../sql.js";
import { coloured } from "../syntax.js";
import { tags, useEffect, useRef, useState, view } from "../view.js";
import { canChart, QueryChart, suitsChart } from "./sql-chart.js";

const { a, h2, h3, p, pre, progress, span } = tags;

const PREVIEW_CHARACTERS = 200;
const MAX_COLUMNS = 100;
const DOWNLOADS = { csv: "CSV", jsonl: "JSON", parquet: "Parquet" };

export function QueryStatus(result) {
  const { running, cancelled, error, rows, stats } = result ?? {};
  const said = [
    result && (running ? "Running" : cancelled ? "Cancelled" : error ? "Failed" : some(rows.length, "row")),
    stats && `${(stats.elapsedMs / 1000).toFixed(2)} s`,
    stats?.recordsRead > 0 && `${some(stats.recordsRead, "record")} read (${bytes(stats.bytesRead)})`,
    stats?.parquetRecords > 0 && `${count(stats.parquetRecords)} from Parquet copies`,
  ];
  const part = stats?.offsetsPlanned > 0 && { value: stats.offsetsDone, max: stats.offsetsPlanned };
  return [
    running && progress({ "aria-label": "Read", ...part }),
    p({ class: "soft grow", role: "status", "aria-busy": Boolean(running) }, said.filter(Boolean).join(" · ")),
  ];
}

function Warning({ name, undecodableRecords, mismatchedValues, notes }) {
  const said = [
    undecodableRecords > 0 &&
      `${some(undecodableRecords, "record")} could not be decoded; the typed columns of such records are NULL`,
    mismatchedValues > 0 && `${some(mismatchedValues, "value")} did not fit the column's type and became NULL`,
    ...notes,
  ].filter(Boolean);
  return said.length > 0 && Notice("warn", oneLine(`Topic ${name}: ${said.join(" · ")}`));
}

const isNested = (value) => typeof value === "object" && !JSON.isRawJSON?.(value);

function Cell(value) {
  if (value === null) return Toned("soft", "NULL");
  const whole = textOf(value);
  const text =
    whole.length > PREVIEW_CHARACTERS && !JSON.isRawJSON?.(value) ? `${whole.slice(0, PREVIEW_CHARACTERS)}…` : whole;
  return isNested(value) ? coloured(text, "json", oneLine) : text;
}

/** Only if the query has read one topic, and has kept the record's position. */
function RecordLink({ columns, stats }, row) {
  const [partition, offset] = ["_partition", "_offset"].map(
    (wanted) => row[columns.findIndex(({ name }) => name === wanted)],
  );
  if (stats.topics.length !== 1 || partition == null || offset == null) return null;
  const on = `${textOf(partition)}:${textOf(offset)}`;
  return p(a({ href: href(["topics", stats.topics[0].name], { do: "record", on }) }, "Open the record"));
}

function RowDialog(result, number) {
  const row = result.rows[number - 1];
  const Value = ({ name }, at) => {
    const text = textOf(row[at]);
    const isShort = row[at] === null || (!isNested(row[at]) && text.length < 60 && !text.includes("\n"));
    return isShort
      ? p(Toned("soft", `${oneLine(name)}: `), row[at] === null ? Cell(null) : oneLine(text))
      : [
          Row(h3(oneLine(name)), Copy({ text, what: oneLine(name) })),
          Code({ ...asJson(text), label: `Value of ${oneLine(name)}` }),
        ];
  };
  return row && Dialog({ title: `Row ${number}` }, RecordLink(result, row), result.columns.map(Value));
}

function Rows({ columns, rows, running }, query) {
  if (columns.map(({ name }) => name).join() === "explain_key,explain_value")
    return rows.map(([, plan]) => pre({ class: "payload hex", tabIndex: 0 }, visible(textOf(plan))));
  const opened = ({ number }) => ({ do: "row", on: number });
  return Table(
    "Result",
    pageOf(
      rows.map((values, at) => ({ values, number: at + 1 })),
      query,
    ),
    [
      ["Row", (row) => a({ href: changed(opened(row)) }, row.number), "number rank"],
      ...columns
        .slice(0, MAX_COLUMNS)
        .map((column, at) => [
          oneLine(column.name),
          ({ values }) => Cell(values[at]),
          isNumber(column) ? "number" : "cell",
        ]),
    ],
    {
      empty: running ? "No rows so far." : "The result has no rows.",
      onRow: (row, event) => getSelection().isCollapsed && !event.target.closest("a") && go(opened(row)),
    },
  );
}

/** A download runs the query again, so that it has all rows. */
function useDownloads(text) {
  const end = useRef();
  useEffect(() => () => end.current?.abort(), []);
  const work = useWork((format) => {
    const { signal } = (end.current = new AbortController());
    return download("sql", { query: text, format }, `result.${format}`, signal).catch((error) => {
      if (!signal.aborted) throw error;
    });
  });
  const buttons = Object.entries(DOWNLOADS).map(([format, title]) =>
    Button(title, () => work.run(format), { disabled: work.busy, "aria-label": `Download all rows as ${title}` }),
  );
  return {
    problem: work.problem,
    buttons: [work.busy && Button("Cancel the download", () => end.current.abort()), buttons],
  };
}

export const QueryResult = view(({ result, query }) => {
  const { columns, rows, running, error, stats, truncated } = result;
  const [wantsChart, setWantsChart] = useState();
  const downloads = useDownloads(result.text);
  if (error) return pre({ class: "notice bad", role: "alert" }, span(visible(error.message)));
  if (!columns) return null;
  const isChartable = !running && canChart(result);
  const hasChart = isChartable && (wantsChart ?? suitsChart(result));
  return Stack(
    Row(
      h2("Result"),
      Button("Chart", () => setWantsChart(!hasChart), { disabled: !isChartable, "aria-pressed": String(hasChart) }),
      downloads.buttons,
    ),
    downloads.problem,
    stats.topics.map(Warning),
    truncated &&
      Notice("warn", `The result has more than these ${some(rows.length, "row")}. A download has all of them.`),
    hasChart && QueryChart({ columns, rows }),
    Rows(result, query),
    columns.length > MAX_COLUMNS &&
      Soft(`The table shows ${MAX_COLUMNS} of ${count(columns.length)} columns. Open a row to see all.`),
    Pager(rows.length, query),
    query.do === "row" && RowDialog(result, Number(query.on)),
  );
});

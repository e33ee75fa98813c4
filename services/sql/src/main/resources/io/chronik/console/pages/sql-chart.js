// The chart of a SQL result: lines if its first axis is a time, and bars otherwise.
import { useNews } from "../api.js";
import { count, oneLine, roughly, time } from "../format.js";
import { Choice } from "../forms.js";
import { Row, Soft } from "../parts.js";
import { textOf } from "../payload.js";
import { isNumber, isTime } from "../sql.js";
import { tags, useLayoutEffect, useMemo, useRef, useState, view } from "../view.js";

const { div, section, span } = tags;

const HEIGHT = 260;
const MAX_BARS = 40;
// The style sheet has this many colours.
const MAX_LINES = 6;
const MAX_LABEL_CHARACTERS = 80;

export const canChart = ({ columns, rows }) => rows.length > 0 && columns.length > 1 && columns.some(isNumber);

/** Whether the result looks like an aggregate, whose chart is shown without asking. */
export const suitsChart = ({ columns, rows }) =>
  rows.length > 1 && columns.length <= 3 && !isNumber(columns[0]) && (isTime(columns[0]) || rows.length <= MAX_BARS);

const labelOf = (value) => (value === null ? "NULL" : oneLine(textOf(value).slice(0, MAX_LABEL_CHARACTERS)));

function numberOf(value) {
  const number = value === null ? NaN : Number(textOf(value));
  return Number.isFinite(number) ? number : null;
}

/** Times come as `2026-01-31`, or as `2026-01-31 12:00:00.5` with or without an offset such as `+00`. */
function secondsOf(value) {
  const [, day, clock = "00:00:00", hours = "+00", minutes = ":00"] =
    /^(\d{4}-\d\d-\d\d)(?: ([\d:.]+)([+-]\d\d)?(:\d\d)?)?$/.exec(value) ?? [];
  return Date.parse(`${day}T${clock}${hours}${minutes}`) / 1000;
}

function Bars(rows, x, y) {
  const shown = rows.slice(0, MAX_BARS);
  const values = shown.map((row) => numberOf(row[y]) ?? 0);
  const least = Math.min(0, ...values);
  const percent = (value) => `${(100 * value) / (Math.max(0, ...values) - least || 1)}%`;
  return [
    div(
      { class: "bars", role: "img", "aria-label": "Bar chart of the result" },
      shown.map((row, at) => [
        span(labelOf(row[x])),
        div(
          div({
            style: { marginLeft: percent(Math.min(0, values[at]) - least), width: percent(Math.abs(values[at])) },
          }),
        ),
        span({ class: "number" }, labelOf(row[y])),
      ]),
    ),
    rows.length > MAX_BARS && Soft(`The chart shows the first ${MAX_BARS} of ${count(rows.length)} rows.`),
  ];
}

/** One line for each value of the column `by`. Of several rows with the same time, the last one is drawn. */
function linesOf(rows, x, y, by, name) {
  const lines = new Map();
  const times = new Set();
  for (const row of rows) {
    const at = secondsOf(row[x]);
    if (Number.isNaN(at)) continue;
    const label = by < 0 ? name : labelOf(row[by]);
    if (!lines.has(label)) lines.set(label, new Map());
    lines.get(label).set(at, numberOf(row[y]));
    times.add(at);
  }
  const sorted = [...times].sort((one, other) => one - other);
  const drawn = [...lines].slice(0, MAX_LINES);
  return {
    labels: drawn.map(([label]) => label),
    data: [sorted, ...drawn.map(([, points]) => sorted.map((at) => points.get(at) ?? null))],
    total: lines.size,
  };
}

function options(box, legend, { labels, data }, onPoint) {
  const colour = (element, name) => () => getComputedStyle(element)[name];
  const axis = { stroke: colour(box, "color"), ticks: { show: false }, font: "11px system-ui, sans-serif" };
  const range = data[0].at(-1) - data[0][0];
  const [from, to] = range > 5 * 86400 ? [0, 10] : range > 86400 ? [5, 16] : [11, range > 600 ? 16 : 19];
  return {
    width: box.clientWidth,
    height: HEIGHT,
    legend: { show: false },
    cursor: { y: false, drag: { x: false } },
    tzDate: (seconds) => uPlot.tzDate(new Date(1000 * seconds), "Etc/UTC"),
    series: [
      {},
      ...labels.map((_, at) => ({ stroke: colour(legend.children[at], "color"), width: 2, spanGaps: true })),
    ],
    axes: [
      {
        ...axis,
        size: 26,
        space: 90,
        grid: { show: false },
        values: (_, ticks) => ticks.map((tick) => timeOf(tick).slice(from, to)),
      },
      {
        ...axis,
        size: 62,
        grid: { stroke: colour(box, "borderTopColor"), width: 1 },
        values: (_, ticks) => ticks.map(roughly),
      },
    ],
    hooks: { setCursor: [(plot) => onPoint(plot.cursor.idx)] },
  };
}

const timeOf = (seconds) => (seconds < 0 ? new Date(1000 * seconds).toJSON().replace("T", " ") : time(1000 * seconds));

const Lines = view(({ rows, x, y, by, name }) => {
  const lines = useMemo(() => linesOf(rows, x, y, by, name), [rows, x, y, by]);
  const box = useRef();
  const legend = useRef();
  const [point, setPoint] = useState(null);
  useNews("resize", window);
  useLayoutEffect(() => {
    const plot = new uPlot(options(box.current, legend.current, lines, setPoint), lines.data, box.current);
    return () => plot.destroy();
  }, [lines, document.documentElement.dataset.theme, innerWidth]);
  const at = lines.data[0][point];
  return [
    div({ class: "chart tall", ref: box, role: "img", "aria-label": "Line chart of the result" }),
    div(
      { class: "row", ref: legend },
      lines.labels.map((label, line) =>
        span({ class: `series-${line}` }, `■ ${label}`, at !== undefined && `: ${lines.data[line + 1][point] ?? "–"}`),
      ),
      span({ class: "soft" }, at === undefined ? "Times are in UTC." : `at ${timeOf(at).slice(0, 19)} UTC`),
    ),
    lines.total > MAX_LINES && Soft(`The chart shows ${MAX_LINES} of ${count(lines.total)} lines.`),
  ];
});

function defaults(columns) {
  const x = [columns.findIndex(isTime), columns.findIndex((column) => !isNumber(column)), 0].find((at) => at >= 0);
  const y = columns.findLastIndex(isNumber);
  return { x, y, by: columns.length === 3 ? columns.findIndex((column, at) => at !== x && !isNumber(column)) : -1 };
}

export const QueryChart = view(({ columns, rows }) => {
  const [chosen, choose] = useState(defaults(columns));
  const { x, y, by } = chosen;
  const Axis = (title, axis, suits, ...more) =>
    Choice(title, [...more, ...columns.flatMap((column, at) => (suits(column) ? [[at, oneLine(column.name)]] : []))], {
      value: chosen[axis],
      onChange: (event) => choose({ ...chosen, [axis]: Number(event.target.value) }),
    });
  const hasLines = isTime(columns[x]);
  return section(
    { class: "card stack", "aria-label": "Chart" },
    Row(
      Axis("Value", "y", isNumber),
      Axis("By", "x", () => true),
      hasLines && Axis("A line for each", "by", (column) => !isTime(column), [-1, "–"]),
    ),
    hasLines ? Lines({ rows, x, y, by, name: oneLine(columns[y].name) }) : Bars(rows, x, y),
  );
});

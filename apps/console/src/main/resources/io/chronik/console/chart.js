// The current value of a metric, and a chart of its last 15 minutes.
import { time } from "./format.js";
import { Row } from "./parts.js";
import { tags, useEffect, useLayoutEffect, useRef, useState, view } from "./view.js";

const { div, h2, section, span } = tags;
const HEIGHT = 120;

function options(box, format, onPoint) {
  // The style sheet defines the colours for the light and the dark theme.
  const colour = (name) => () => getComputedStyle(box)[name];
  const axis = { stroke: colour("color"), ticks: { show: false }, font: "11px system-ui, sans-serif" };
  return {
    width: box.clientWidth,
    height: HEIGHT,
    legend: { show: false },
    cursor: { y: false, drag: { x: false } },
    scales: {
      x: { range: (_, first, last) => (last ? [Math.min(first, last - 120), last] : [null, null]) },
      y: { range: (_, least, most) => [0, Math.max(1, 1.1 * most)] },
    },
    series: [{}, { stroke: colour("outlineColor"), fill: "#1aa5a822", width: 2, points: { show: false } }],
    axes: [
      {
        ...axis,
        size: 22,
        incrs: [60, 120, 300, 900, 3600, 21600],
        grid: { show: false },
        values: (_, ticks) => ticks.map((tick) => time(1000 * tick).slice(11, 16)),
      },
      {
        ...axis,
        size: 62,
        grid: { stroke: colour("borderTopColor"), width: 1 },
        values: (_, ticks) => ticks.map(format),
      },
    ],
    hooks: { setCursor: [(plot) => onPoint(plot.cursor.idx)] },
  };
}

/** Each of the `steps` has `timeMs` and the property that `field` names. The last one may not be `current`. */
export const Chart = view(({ title, steps, field, format, current = true }) => {
  const box = useRef();
  const plot = useRef();
  const [point, setPoint] = useState(null);
  useLayoutEffect(() => {
    plot.current = new uPlot(options(box.current, format, setPoint), [[], []], box.current);
    const sizes = new ResizeObserver(([{ contentRect }]) =>
      plot.current.setSize({ width: contentRect.width, height: HEIGHT }),
    );
    sizes.observe(box.current);
    return () => {
      sizes.disconnect();
      plot.current.destroy();
    };
  }, []);
  useEffect(() => {
    plot.current.setData([steps.map((step) => step.timeMs / 1000), steps.map((step) => step[field])]);
  }, [steps, document.documentElement.dataset.theme]);
  const shown = steps[point] ?? (current && steps.at(-1));
  return section(
    { class: "card" },
    Row(
      h2(title, steps[point] && ` at ${time(shown.timeMs).slice(11, 19)} UTC`),
      span({ class: "figure" }, shown ? format(shown[field]) : "–"),
    ),
    div({ class: "chart", ref: box, role: "img", "aria-label": `${title} over time` }),
  );
});

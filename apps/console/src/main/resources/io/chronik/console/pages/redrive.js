// Returns a share group's dead letters to it. The page sends one request after another, which sets the rate.
import { change, isRetriable, request } from "../api.js";
import { chronik, count, oneLine, some } from "../format.js";
import { Field, Form, needs, useFields, useWork } from "../forms.js";
import { Button, Command, Notice, Row, Soft, Stack } from "../parts.js";
import { href } from "../place.js";
import { tags, useEffect, useRef, useState, view } from "../view.js";

const { a, button, h2 } = tags;

const FILTERS = {
  topic: ["Source topic"],
  partition: ["Source partition", { type: "number", min: 0 }],
  since: ["Failed since", { placeholder: "2h" }],
  until: ["Failed before", { placeholder: "2026-11-23T10:00:00Z" }],
  key: ["Key"],
  header: ["Header", { placeholder: "name=value" }],
  error: ["Error contains", { placeholder: "rejected" }],
};

const SKIPPED = {
  alreadyRedriven: "already redriven",
  duplicates: "duplicate",
  filteredOut: "filtered out",
  unavailable: "unavailable",
  others: "not of this group",
};

const MAX_ATTEMPTS = 20;
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** Outlasts a failover. Repeating a request is harmless. */
async function send(body) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await (body.dryRun ? request("POST", "redrive", { body }) : change("POST", "redrive", body));
    } catch (error) {
      if (!isRetriable(error) || attempt === MAX_ATTEMPTS) throw error;
      await sleep(500);
    }
  }
}

/** Reads the whole dead-letter topic, unless `run.stopped` is set meanwhile. */
async function pass(body, rate, run, onProgress) {
  const total = {};
  let cursor;
  do {
    const began = performance.now();
    const response = await send({ ...body, cursor, limit: rate });
    for (const [name, value] of Object.entries(response.counts)) total[name] = (total[name] ?? 0) + value;
    cursor = response.cursor ?? undefined;
    onProgress({ ...total, dryRun: body.dryRun, complete: !cursor });
    if (rate && cursor) await sleep(began + (1000 * response.counts.redriven) / rate - performance.now());
  } while (cursor && !run.stopped);
}

function Progress(progress, busy) {
  const skipped = Object.entries(SKIPPED)
    .filter(([name]) => progress[name] > 0)
    .map(([name, text]) => `${count(progress[name])} ${text}`);
  return Notice(
    progress.complete && !progress.unavailable ? "good" : "warn",
    `${progress.dryRun ? "Would redrive" : "Redrove"} ${some(progress.redriven, "record")}`,
    progress.complete ? "." : busy ? " so far." : " before it stopped. Start again to resume.",
    skipped.length > 0 && ` Skipped: ${skipped.join(", ")}.`,
  );
}

const DeadLetters = view(({ group, deadLetterTopic, session }) => {
  const [values, field] = useFields({});
  const [progress, setProgress] = useState();
  const run = useRef({});
  const stop = () => {
    run.current.stopped = true;
  };
  useEffect(() => stop, []);
  const filters = Object.keys(FILTERS).filter((name) => values[name]);
  const work = useWork((dryRun) => {
    run.current = {};
    setProgress(undefined);
    const body = { group, deadLetterTopic, dryRun, ...Object.fromEntries(filters.map((name) => [name, values[name]])) };
    return pass(body, dryRun || !values.rate ? undefined : Number(values.rate), run.current, setProgress);
  });
  const fields = (...names) => names.map((name) => Field(FILTERS[name][0], { ...field(name), ...FILTERS[name][1] }));
  const state = { disabled: work.busy, ...needs(session) };
  const options = [...filters, "rate"].filter((name) => values[name]).map((name) => [`--${name}`, values[name]]);
  return Stack(
    h2("Dead letters"),
    Soft(
      "A redrive returns the dead letters in ",
      a({ href: href(["topics", deadLetterTopic]) }, oneLine(deadLetterTopic)),
      " to this group only, and each of them once. It runs while this page is open.",
    ),
    Form(
      () => work.run(true),
      { class: "stack" },
      Row(fields("topic", "partition", "since", "until")),
      Row(fields("key", "header", "error"), Field("Records per second", { ...field("rate"), type: "number", min: 1 })),
      Row(
        button(state, "Count"),
        Button("Redrive", () => work.run(false), { class: "main", ...state }),
        work.busy && Button("Stop", stop),
      ),
    ),
    progress && Progress(progress, work.busy),
    work.problem,
    Command(chronik("queue redrive", group, ...options)),
  );
});

/** The section of a share group's page. */
export const deadLetters = (group, deadLetterTopic, session = {}) =>
  DeadLetters({ key: group, group, deadLetterTopic, session });

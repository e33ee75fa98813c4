import { pathOf, useData } from "../api.js";
import { bytes, chronik, count, time, visible } from "../format.js";
import { Choice, Dialog, Form, Opener, UrlField } from "../forms.js";
import { Button, Command, Copy, Facts, Loaded, Row, Soft, Table } from "../parts.js";
import { read, READINGS } from "../payload.js";
import { amend } from "../place.js";
import { tags, useLayoutEffect, useMemo, useRef, useState, view } from "../view.js";

const { button, h3, mark, pre } = tags;

// A browser takes seconds to lay out megabytes of text, so it gets one part at a time.
const PART_CHARACTERS = 50000;
const MAX_HITS = 10000;
const HEADER_CHARACTERS = 2000;

export const useRecord = (topic, at) =>
  useData(at && pathOf("topic", topic, `/records/${encodeURIComponent(at)}`), { once: true });

function hitsOf(text, wanted) {
  const hits = [];
  if (!wanted) return hits;
  for (const hit of text.matchAll(new RegExp(wanted.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"), "gi")))
    if (hits.push(hit.index) === MAX_HITS) break;
  return hits;
}

/** `wanted` is the text to find, and `finder` is the field in which the user types it. */
const Payload = view(({ title, payload, reading, wanted, finder }) => {
  const text = useMemo(() => read(payload, reading, true), [payload, reading]);
  const hits = useMemo(() => hitsOf(text, wanted), [text, wanted]);
  const [{ hit, part }, setShown] = useState({ hit: 0, part: 0 });
  const showHit = (index) => setShown({ hit: index, part: Math.floor((hits[index] ?? 0) / PART_CHARACTERS) });
  const box = useRef();
  useLayoutEffect(() => showHit(0), [hits]);
  useLayoutEffect(() => {
    box.current.scrollTop = (box.current.querySelector("mark")?.offsetTop ?? 0) - 60;
  }, [hits, hit, part]);
  const [from, to, at] = [part * PART_CHARACTERS, (part + 1) * PART_CHARACTERS, hits[hit]];
  const piece = (begin, end) => visible(text.slice(begin, end));
  const parts = Math.ceil(text.length / PART_CHARACTERS);
  return [
    Row(h3(`${title}, ${bytes(payload.size)}`), Copy({ text, what: `the ${title.toLowerCase()}` })),
    finder &&
      Form(
        () => showHit((hit + 1) % hits.length),
        { class: "row" },
        finder,
        button(
          { disabled: !hits.length },
          hits.length
            ? `Next (${hit + 1} of ${count(hits.length)}${hits.length === MAX_HITS ? "+" : ""})`
            : wanted
              ? "Not found"
              : "Next",
        ),
      ),
    pre(
      { class: "payload", ref: box, tabIndex: 0 },
      at >= from && at < to
        ? [piece(from, at), mark(piece(at, at + wanted.length)), piece(at + wanted.length, to)]
        : piece(from, to),
    ),
    parts > 1 &&
      Row(
        Button("Previous part", () => setShown({ hit, part: part - 1 }), { disabled: part === 0 }),
        Button("Next part", () => setShown({ hit, part: part + 1 }), { disabled: part + 1 === parts }),
        Soft(`${part + 1} of ${parts}`),
      ),
  ];
});

function headerText({ value }) {
  const text = value ? read(value) : "null";
  return text.length > HEADER_CHARACTERS ? `${text.slice(0, HEADER_CHARACTERS)}… (${bytes(value.size)})` : text;
}

export const Record = view(({ name, query, writing }) =>
  Dialog(
    { title: `Record in ${name}` },
    Loaded(useRecord(name, query.on), (record) => [
      Facts({ Partition: record.partition, Offset: record.offset, "Time (UTC)": time(record.timestamp) }),
      record.key ? Payload({ title: "Key", payload: record.key, reading: query.keys }) : Soft("The key is null."),
      record.value
        ? Payload({
            title: "Value",
            payload: record.value,
            reading: query.values,
            wanted: query.find,
            finder: [
              Choice("Show as", READINGS, {
                value: query.values ?? "",
                onChange: (event) => amend({ values: event.target.value }),
              }),
              UrlField({ title: "Find", name: "find", query }),
            ],
          })
        : Soft("The value is null (a tombstone)."),
      record.headers.length > 0 &&
        Table("Headers", record.headers, [
          ["Header", ({ key }) => key.slice(0, HEADER_CHARACTERS), "wrap"],
          ["Value", headerText, "wrap"],
        ]),
      record.moreHeaders && Soft("The record has more headers than are shown."),
      Command(chronik("consume", name, "-p", record.partition, "--from", record.offset, "-n", 1)),
      Row(Opener("Edit and produce again", "produce", query.on, writing)),
    ]),
  ),
);

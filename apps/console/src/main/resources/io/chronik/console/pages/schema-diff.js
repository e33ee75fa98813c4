// The differences between two versions of a subject.
import { pathOf, useData } from "../api.js";
import { chronik, count, some, visible } from "../format.js";
import { Check, Choice } from "../forms.js";
import { Button, Command, Loaded, Row, Soft, Stack, Toned } from "../parts.js";
import { amend, withQuery } from "../place.js";
import { coloured } from "../syntax.js";
import { tags, useState, view } from "../view.js";
import { versionChoices } from "./schema-links.js";

const { del, div, ins, p, pre, span } = tags;
const CONTEXT_LINES = 4;
const PART_ROWS = 1000;
const MAX_LINE_CHARACTERS = 5000;
const KINDS = { SAME: [div, ""], REMOVED: [del, "−"], ADDED: [ins, "+"] };

/** Replaces each run of lines that are far from any change with `{ hidden: COUNT }`. */
function withoutUnchanged(lines) {
  const rows = [];
  lines.forEach((line, index) => {
    const around = lines.slice(Math.max(0, index - CONTEXT_LINES), index + CONTEXT_LINES + 1);
    if (around.some(({ kind }) => kind !== "SAME")) rows.push(line);
    else if (rows.at(-1)?.hidden) rows.at(-1).hidden++;
    else rows.push({ hidden: 1 });
  });
  return rows;
}

function Line({ hidden, kind, oldNumber, newNumber, text }, language) {
  if (hidden) return p({ class: "soft" }, `${some(hidden, "unchanged line")}`);
  const [tag, sign] = KINDS[kind];
  const shown = text.length > MAX_LINE_CHARACTERS ? `${text.slice(0, MAX_LINE_CHARACTERS)}…` : text;
  return tag(
    [oldNumber, newNumber, sign].map((each) => span({ class: "soft" }, each || "")),
    pre(coloured(shown, text.startsWith("//") ? "protobuf" : language, visible)),
  );
}

const Lines = view(({ diff: { lines, to }, isWhole }) => {
  const [shown, setShown] = useState(PART_ROWS);
  const [added, removed] = ["ADDED", "REMOVED"].map((kind) => lines.filter((line) => line.kind === kind).length);
  const rows = isWhole ? lines : withoutUnchanged(lines);
  const language = to.schemaType === "PROTOBUF" ? "protobuf" : "json";
  return [
    added + removed === 0
      ? Soft("These versions have the same text.")
      : p(Toned("good", `${some(added, "line")} added`), ", ", Toned("bad", `${count(removed)} removed`)),
    div(
      { class: "card diff", role: "group", "aria-label": "Differences" },
      rows.slice(0, shown).map((row) => Line(row, language)),
    ),
    rows.length > shown && Row(Button("Show more lines", () => setShown(shown + PART_ROWS))),
  ];
});

export const Comparison = view(({ name, query, subject }) => {
  const choices = versionChoices(subject);
  const usual = subject.versions.length > 1 ? subject.versions.toReversed() : choices.map(([version]) => version);
  const { new: to = usual[0], old: from = usual[1] ?? usual[0] } = query;
  const chosen = (parameter, value) => ({ value, onChange: (event) => amend({ [parameter]: event.target.value }) });
  return Stack(
    Row(
      Choice("From version", choices, chosen("old", from)),
      Choice("To version", choices, chosen("new", to)),
      Check("Show unchanged lines", Boolean(query.whole), (on) => amend({ whole: on || null })),
    ),
    Loaded(useData(withQuery(pathOf("subject", name, "/diff"), { from, to }), { once: true }), (diff) =>
      Lines({ diff, isWhole: Boolean(query.whole) }),
    ),
    Command(chronik("schema diff", name, from, to)),
  );
});

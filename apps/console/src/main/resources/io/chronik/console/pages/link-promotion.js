// The dialog that promotes mirrors, and what a promotion has lost.
import { change, pathOf } from "../api.js";
import { chronik, oneLine, some } from "../format.js";
import { Check, Dialog, Field, Form, useFields, useWork } from "../forms.js";
import { Command, Notice, Row, Soft, Table, Toned } from "../parts.js";
import { stated } from "../place.js";
import { tags, useState, view } from "../view.js";

const { button } = tags;

export function Losses({ partitions, identical, differences = [] }, isAllHere = false) {
  const sum = (of) => partitions.reduce((total, each) => total + (of(each) ?? 0), 0);
  const lost = sum((each) => each.lostRecords ?? each.lastKnownLag);
  const aborted = sum((each) => each.abortedTransactions);
  const isUnknown = partitions.some((each) => each.lostRecords === undefined);
  const losses = [
    lost > 0 && `lost ${isUnknown ? "at least " : ""}${some(lost, "record")}`,
    aborted > 0 && `aborted ${some(aborted, "open transaction")}`,
    isUnknown && "the source's end is unknown, so any later records there are lost",
    ...differences.map((text) => oneLine(text)),
  ].filter(Boolean);
  if (losses.length === 0 && !identical) return "the end offsets are equal; compare the rest with chronik link verify";
  if (losses.length > 0) return Toned("warn", losses.join("; "));
  return isAllHere ? "nothing was lost" : "has all records and group offsets";
}

const isNote = ({ level }) => level.toUpperCase() === "NOTE";
const Warning = (text) => Notice("warn", text);

const Outcome = ({ promoted, notPromoted, warnings, state }) => [
  notPromoted.length > 0
    ? Notice("bad", `${some(notPromoted.length, "topic")} cannot be promoted yet.`)
    : Notice("good", `Promoted ${some(promoted.length, "topic")}. Producers can now use this cluster.`),
  warnings.map((warning) => Notice("warn", oneLine(warning))),
  state?.map(({ level, kind, text }) => (isNote({ level }) ? Soft : Warning)(oneLine(`${kind}: ${text}`))),
  Table(
    "Outcome",
    [...notPromoted, ...promoted],
    [
      ["Topic", ({ topic }) => topic, "wrap"],
      ["Outcome", (each) => each.cause ?? Losses(each, state?.every(isNote)), "wrap"],
    ],
  ),
];

/** Promotes the whole link, or only `topic`. */
export const Promotion = view(({ name, topic }) => {
  const [{ typed, force, skipVerify }, field, set] = useFields({ typed: "", force: false, skipVerify: false });
  const [outcome, setOutcome] = useState();
  const work = useWork(async () =>
    setOutcome(
      await change("POST", pathOf("link", name, "/promote"), { ...stated({ topics: topic }), force, skipVerify }),
    ),
  );
  const subject = topic ?? name;
  return Dialog(
    { title: topic ? `Promote topic ${topic}` : `Promote link ${name}` },
    outcome && Outcome(outcome),
    outcome?.notPromoted.length !== 0 &&
      Form(
        work.run,
        { class: "stack" },
        Soft(
          "Stop the source's producers first. A promoted topic accepts producers, and never follows the source again.",
        ),
        Check("Force: lose what has not been copied, and abort open transactions", force, (on) => set("force", on)),
        Check("Do not compare every record with the source", skipVerify, (on) => set("skipVerify", on)),
        Field(`Type ${oneLine(subject)} to confirm`, field("typed")),
        Command(
          chronik(
            "link promote",
            name,
            topic && `--topics=${topic}`,
            force && "--force",
            skipVerify && "--skip-verify",
          ),
        ),
        work.problem,
        Row(button({ class: force ? "danger" : "main", disabled: work.busy || typed !== oneLine(subject) }, "Promote")),
      ),
  );
});

import { change } from "../api.js";
import { chronik, count, span } from "../format.js";
import { Action, needs, Opener } from "../forms.js";
import { List, useList } from "../list.js";
import { Command, counted, Loaded, Soft, Stack, Toned } from "../parts.js";
import { tags, view } from "../view.js";

const { h1 } = tags;
const ABORTABLE = { Ongoing: "warn", Hanging: "bad" };

const place = ({ topic, partition, startOffset }) =>
  `${topic}:${partition}${startOffset === null ? "" : `@${startOffset}`}`;

function AbortButton({ state, transactionalId, partitions }, session) {
  if (!ABORTABLE[state]) return null;
  return state === "Hanging"
    ? Opener("Abort", "abort-hanging", place(partitions[0]), needs(session))
    : Opener("Abort", "abort", transactionalId, needs(session));
}

const Abort = (name, hangs) =>
  Action(
    {
      title: `Abort ${name}`,
      verb: "Abort",
      danger: true,
      act: () => change("POST", "transactions/abort", hangs ? { hanging: name } : { transactionalId: name }),
      command: hangs ? chronik("transactions abort", null, `--hanging=${name}`) : chronik("transactions abort", name),
    },
    Soft(
      "Consumers with read_committed will not see its records.",
      !hangs && " Its producer is fenced and must be restarted.",
    ),
  );

const Transactions = view(({ query, session }) =>
  Stack(
    h1("Transactions"),
    Soft("Consumers with isolation.level=read_committed cannot read past the first record of an open transaction."),
    Loaded(useList("transactions"), ({ transactions, total }) => [
      List(
        "Transactions",
        transactions,
        [
          ["Transactional id", (each) => each.transactionalId ?? "–", "wrap", "name"],
          ["State", ({ state }) => Toned(ABORTABLE[state], state), null, "state"],
          ["Producer id", ({ producerId }) => producerId, "number", "producerId"],
          ["Open for", ({ ageMs }) => span(ageMs && ageMs / 1000), "number", "ageMs"],
          counted("Blocked records", "blockedRecords"),
          ["Partitions", ({ partitions }) => partitions.map(place).join(", "), "wrap"],
          ["Action", (each) => AbortButton(each, session)],
        ],
        { total: transactions.length, empty: "There are no transactions." },
      ),
      total > transactions.length &&
        Soft(
          `Showing ${count(transactions.length)} of ${count(total)}${query.sort ? "" : ", open transactions first"}.`,
        ),
    ]),
    Command(chronik("transactions list")),
    query.do?.startsWith("abort") && Abort(query.on, query.do === "abort-hanging"),
  ),
);

export default {
  path: "transactions",
  title: "Transactions",
  key: "x",
  group: "Applications",
  order: 50,
  list: Transactions,
};

// Shows a text of any size, with colours and, for JSON, folding. It works on lines and builds no tree, so neither
// depth nor size can exhaust the stack, and numbers keep their digits.
import { count, visible } from "./format.js";
import { Button, Row, Soft } from "./parts.js";
import { MAX_INDENTS } from "./payload.js";
import { coloured } from "./syntax.js";
import { tags, useLayoutEffect, useRef, useState, view } from "./view.js";

const { button, pre, span } = tags;

// A browser takes seconds to lay out megabytes of text, so it gets one part at a time.
const PART_CHARACTERS = 20000;
const CONTEXT_CHARACTERS = 500;
const MAX_LABEL_CHARACTERS = 60;
const CLOSING = { "{": "}", "[": "]" };
const UNFOLDED = { start: 0, isCollapsed: false, toggled: new Set() };

/** The start of the line that contains `at`, unless that is far away. */
function lineStart(text, at) {
  const start = at <= 0 ? 0 : text.lastIndexOf("\n", at - 1) + 1;
  return at - start > CONTEXT_CHARACTERS ? at : start;
}

/** For a line of indented JSON that opens an object or array: its depth, and the position of the closing bracket. */
function blockOf(text, line, start) {
  const closing = CLOSING[line.at(-1)];
  const indent = line.search(/\S/);
  if (!closing || indent >= 2 * MAX_INDENTS) return null;
  return { depth: indent / 2, close: text.indexOf(`\n${" ".repeat(indent)}${closing}`, start) + 1 + indent };
}

/** The lines of the part that begins at `start`, without those that are folded away, and where the next part begins. */
function partOf(text, language, { start, isCollapsed, toggled }, hit) {
  const lines = [];
  let at = start;
  for (let left = PART_CHARACTERS; left > 0 && at < text.length;) {
    const lineEnd = (text.indexOf("\n", at) + 1 || text.length + 1) - 1;
    const end = Math.min(lineEnd, at + PART_CHARACTERS);
    const line = text.slice(at, end);
    const isContinued = at > 0 && text[at - 1] !== "\n";
    const block = language === "json" && !isContinued && end === lineEnd && blockOf(text, line, at);
    const isFolded =
      Boolean(block) && (isCollapsed && block.depth === 1) !== toggled.has(at) && !(hit >= end && hit < block.close);
    const isBroken = end === lineEnd && end < text.length && !isFolded;
    lines.push({ at, line, block, isFolded, isBroken, isCut: isContinued && at === start });
    left -= line.length + 1;
    at = isFolded ? block.close : end + Number(isBroken);
  }
  return { lines, end: Math.min(at, text.length) };
}

/** The fold buttons are one stop for Tab. Up and Down move between them, and Left and Right fold and unfold. */
function onFoldKey(event) {
  const { target, key, currentTarget } = event;
  const folds = [...currentTarget.querySelectorAll("button")];
  const step = { ArrowUp: -1, ArrowDown: 1, ArrowLeft: 0, ArrowRight: 0 }[key];
  if (!folds.includes(target) || step === undefined) return;
  event.preventDefault();
  if (step) folds[folds.indexOf(target) + step]?.focus();
  else if (target.ariaExpanded === String(key === "ArrowLeft")) target.click();
}

/**
 * `language` is json (as `indented` writes it), protobuf, hex or text. `hit` and `hitLength` describe a part of the text
 * to highlight and scroll to.
 */
export const Code = view(({ text, language, label, hit, hitLength }) => {
  const [chosen, choose] = useState(UNFOLDED);
  const shown = chosen.text === text ? chosen : { ...UNFOLDED, text };
  const { lines, end } = partOf(text, language, shown, hit);
  const box = useRef();
  const showFrom = (at) => choose({ ...shown, start: lineStart(text, at) });
  useLayoutEffect(() => {
    if (hit < shown.start || hit + hitLength > end) showFrom(hit - CONTEXT_CHARACTERS);
  }, [text, hit]);
  useLayoutEffect(() => {
    box.current.scrollTop = (box.current.querySelector("mark")?.offsetTop ?? 0) - 60;
  }, [text, hit, shown.start]);

  const firstBlock = lines.find(({ block }) => block);
  const Fold = ({ at, line, isFolded }) =>
    button({
      key: at,
      type: "button",
      class: "fold",
      tabIndex: at === firstBlock.at ? 0 : -1,
      "aria-label": `Contents of ${visible(line.trim().slice(-MAX_LABEL_CHARACTERS))}`,
      "aria-expanded": String(!isFolded),
      onClick: () => choose({ ...shown, toggled: shown.toggled.symmetricDifference(new Set([at])) }),
    });
  const Line = (each) => {
    const { at, line, block, isFolded, isBroken, isCut } = each;
    const marked = hit >= at && hit < at + line.length && [hit - at, hit - at + hitLength];
    return span(
      { key: at },
      block && Fold(each),
      coloured(line, isCut ? "text" : language, visible, marked),
      isFolded && span({ class: "soft" }, " … "),
      isBroken && "\n",
    );
  };
  const hasParts = shown.start > 0 || end < text.length;
  const isNested = shown.isCollapsed || lines.some(({ block }) => block?.depth > 0);
  return [
    pre(
      { class: `payload ${language}`, ref: box, role: "group", "aria-label": label, tabIndex: 0, onKeyDown: onFoldKey },
      lines.map(Line),
    ),
    (hasParts || isNested) &&
      Row(
        isNested &&
          Button(shown.isCollapsed ? "Expand all" : "Collapse all", () =>
            choose({ ...UNFOLDED, text, isCollapsed: !shown.isCollapsed }),
          ),
        hasParts && [
          Button("Previous part", () => showFrom(shown.start - PART_CHARACTERS), { disabled: shown.start === 0 }),
          Button("Next part", () => choose({ ...shown, start: end }), { disabled: end === text.length }),
          Soft(`Characters ${count(shown.start + 1)}–${count(end)} of ${count(text.length)}`),
        ],
      ),
  ];
});

// Colours a line of JSON or Protobuf. A line may be cut off anywhere.
import { tags } from "./view.js";

const { mark, span } = tags;
const STRING = String.raw`"[^"\\]*(?:\\.[^"\\]*)*"?`;
const NUMBER = String.raw`(?<![\w.])-?\d[\w.+-]*`;
const PROTOBUF_WORDS =
  "syntax|edition|package|import|public|option|message|enum|oneof|map|optional|required|repeated|reserved|extend|extensions|service|rpc|returns|stream";

// The name of a group is the CSS class of its token.
const TOKENS = {
  json: new RegExp(`(?<string>${STRING})(?<colon>:)?|(?<numeric>${NUMBER})|(?<word>true|false|null)`, "g"),
  protobuf: new RegExp(
    String.raw`(?<soft>//.*)|(?<string>${STRING})|(?<numeric>${NUMBER})|\b(?<word>${PROTOBUF_WORDS})\b(?!\s*=\s*\d)`,
    "g",
  ),
};

/** Splits a line into [text, CSS class]. */
function tokensOf(line, language) {
  const tokens = [];
  let end = 0;
  for (const { 0: text, index, groups } of TOKENS[language] ? line.matchAll(TOKENS[language]) : []) {
    const kind = groups.colon ? "name" : Object.keys(groups).find((name) => groups[name]);
    tokens.push([line.slice(end, index)], [text, kind]);
    end = index + text.length;
  }
  return [...tokens, [line.slice(end)]];
}

/** `escape` makes text safe to show. `marked` is the start and the end of a part of the line to highlight. */
export function coloured(line, language, escape, marked) {
  const painted = (text, kind) => text && (kind ? span({ class: kind }, escape(text)) : escape(text));
  const tokens = tokensOf(line, language);
  function between(from, to) {
    let end = 0;
    return tokens.map(([text, kind]) => {
      const start = end;
      end += text.length;
      return painted(text.slice(Math.max(0, from - start), Math.max(0, to - start)), kind);
    });
  }
  if (!marked) return between(0, line.length);
  return [between(0, marked[0]), mark(escape(line.slice(...marked))), between(marked[1], line.length)];
}

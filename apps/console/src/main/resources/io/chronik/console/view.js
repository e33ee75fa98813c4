// Preact without a compiler: `div({ class: "row" }, "text")`. A string is always text, never markup.
const { h, isValidElement } = preact;
export const { useEffect, useLayoutEffect, useMemo, useRef, useState } = preactHooks;

const areProperties = (first) =>
  first !== null && typeof first === "object" && !Array.isArray(first) && !isValidElement(first);

/** Makes a tag's name or a component callable; its properties may be left out. */
export const view =
  (type) =>
  (...given) =>
    areProperties(given[0]) ? h(type, ...given) : h(type, null, ...given);

export const tags = new Proxy({}, { get: (_, name) => view(name) });

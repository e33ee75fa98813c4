// Tables that can be sorted and paged. Both are kept in the URL, as `sort` and `skip`. A further list on the same page
// has an `id`, and uses `ID.sort` and `ID.skip`.
import { useData } from "./api.js";
import { Button, Heading, pageOf, Pager, Table, valueIn } from "./parts.js";
import { go, here, withQuery } from "./place.js";
import { tags } from "./view.js";

const { th } = tags;
const TEXTS = new Intl.Collator("en", { numeric: true });

const parameter = (id, name) => (id ? `${id}.${name}` : name);
const stateOf = (id) => ({ sort: here().query[parameter(id, "sort")], skip: here().query[parameter(id, "skip")] });
const nameOf = ([title, , , key]) => (typeof key === "string" ? key : title.toLowerCase().replace(/\W+/g, "-"));

/** 1 or -1 if the list is sorted by this column. */
const signOf = (column, sort) => column?.[3] && (sort === nameOf(column)) - (sort === `-${nameOf(column)}`);

/** Unknown values come last in both directions. */
function sorted(rows, columns, sort) {
  const column = columns.find((each) => signOf(each, sort));
  if (!column) return rows;
  const sign = signOf(column, sort);
  return rows.toSorted((...pair) => {
    const [one, other] = pair.map((row) => valueIn(row, column[3]));
    if (one == null || other == null) return (one == null) - (other == null);
    return sign * (typeof one === "number" ? one - other : TEXTS.compare(one, other));
  });
}

function SortHeading(column, sort, id) {
  const [title, , kind, key] = column;
  if (!key) return Heading(column);
  const sign = signOf(column, sort);
  const descends = sign ? sign > 0 : kind === "number";
  const next = { [parameter(id, "sort")]: (descends ? "-" : "") + nameOf(column), [parameter(id, "skip")]: null };
  return th(
    { class: kind, scope: "col", "aria-sort": sign ? (sign > 0 ? "ascending" : "descending") : null },
    Button(title, () => go(next), { class: "sort" }),
  );
}

/** The rows on the current page of a list that the browser sorts. */
export function shownRows(rows, columns, id) {
  const state = stateOf(id);
  return pageOf(sorted(rows, columns, state.sort), state);
}

/** Loads the current page of a list that the node sorts. */
export const useList = (path, query, id) => useData(withQuery(path, { ...query, ...stateOf(id) }), { keep: true });

/**
 * A `Table` whose columns may have a fourth element to sort by: a field, or a function of a row. With `total`, the rows
 * are a page from `useList`, and that element is a value of the route's `sort`. `order` is that of the rows as given.
 */
export function List(label, rows, columns, { id, total, order, empty, paged = true } = {}) {
  const state = stateOf(id);
  const heading = (column) => SortHeading(column, state.sort ?? order, id);
  if (!paged) return Table(label, sorted(rows, columns, state.sort), columns, { empty, heading });
  return [
    Table(label, total === undefined ? shownRows(rows, columns, id) : rows, columns, { empty, heading }),
    total !== rows.length && Pager(total ?? rows.length, state, parameter(id, "skip")),
  ];
}

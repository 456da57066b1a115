// What the tables of the real tools would show at an instant: the rules of a view, applied to all facts until then.

import type { Computed, Rule, View } from "./block";
import { type Run, printed } from "./run";

export interface TableCell {
  value: unknown;
  /** The fact that set it; -1 for what is computed. */
  fact: number;
}
export interface TableRow {
  machine: number;
  cells: (TableCell | undefined)[];
  /** Columns that the facts name themselves, such as those of a database's table. */
  own: Map<string, TableCell>;
}

type Fields = { [name: string]: unknown };

/** The elements of nested lists, each with all that it stands in: the fact first. */
function spread(chain: unknown[], path: readonly string[]): unknown[][] {
  if (path.length === 0) return [chain];
  const list = (chain.at(-1) as Fields | null)?.[path[0]];
  return Array.isArray(list) ? list.flatMap((element) => spread([...chain, element], path.slice(1))) : [];
}

const as_text = (value: unknown): string => (value === undefined || value === null ? "" : printed(value));

/** Numbers in texts count by their size: orders-2 comes before orders-10. */
const collator = new Intl.Collator("en", { numeric: true });

/** The part of a text before or after the last of a sign. */
function cut(text: string, { at, side }: { at: string; side: "before" | "after" }): string {
  const place = text.lastIndexOf(at);
  if (place < 0) return text;
  return side === "before" ? text.slice(0, place) : text.slice(place + at.length);
}

function sorted(rows: TableRow[], columns: number[]): TableRow[] {
  const keyed = rows.map((row) => ({ row, key: columns.map((column) => as_text(row.cells[column]?.value)) }));
  keyed.sort((a, b) => {
    for (let part = 0; part < columns.length; part++) {
      if (a.key[part] === b.key[part]) continue;
      // Plain numbers are by far the most, and the collator takes its time.
      const difference = Number(a.key[part] || Number.NaN) - Number(b.key[part] || Number.NaN);
      const order = Number.isNaN(difference) ? collator.compare(a.key[part], b.key[part]) : difference;
      if (order) return order;
    }
    return 0;
  });
  return keyed.map(({ row }) => row);
}

/** Those that have something to show at some instant of this run. */
export function views_of(run: Run): View[] {
  const kinds = new Set(run.header.kinds.map((kind) => kind.name));
  return (run.header.views ?? []).filter((view) => view.rules.some((rule) => kinds.has(rule.kind)));
}

export class Views {
  private readonly states = new Map<string, State>();
  readonly all: View[];
  /** The topics, tables, groups and queues that carry the user's data. */
  readonly user_data: Set<string>;

  constructor(private readonly run: Run) {
    this.user_data = new Set(run.header.scopes?.map((scope) => scope.slice(scope.indexOf("=") + 1)));
    this.all = run.header.views ?? [];
  }

  /** The rows as they stood when all facts before row `until` had happened, and which machine has them. */
  values_at(view: View, until: number): TableRow[] {
    const rows = this.folded(view, until).rows();
    for (const computed of view.computed ?? []) {
      if ("cut" in computed) continue;
      for (const row of rows) row.cells[computed.column] = this.compute(computed, row, until);
    }
    return rows;
  }

  /** The same in the tool's words and order. */
  at(view: View, until: number): TableRow[] {
    const rows = this.values_at(view, until);
    for (const [column, value, word] of view.words ?? []) {
      for (const row of rows) {
        const cell = row.cells[column];
        if (cell && as_text(cell.value) === value) row.cells[column] = { ...cell, value: word };
      }
    }
    for (const [column, sign] of view.before ?? []) {
      for (const row of rows) {
        const cell = row.cells[column];
        if (cell && as_text(cell.value)) row.cells[column] = { ...cell, value: `${sign}${as_text(cell.value)}` };
      }
    }
    return sorted(rows, view.sort);
  }

  named(name: string): View | undefined {
    return this.all.find((view) => view.name === name);
  }

  private folded(view: View, until: number): State {
    let state = this.states.get(view.name);
    if (!state || state.until > until) {
      // Going back begins anew: folding a whole run takes some milliseconds.
      state = new State(view, this.run, state);
      this.states.set(view.name, state);
    }
    state.go_on(until);
    return state;
  }

  private compute(computed: Exclude<Computed, { cut: number }>, row: TableRow, until: number): TableCell | undefined {
    if ("minus" in computed) {
      const [a, b] = computed.minus.map((column) => row.cells[column]);
      if (typeof a?.value !== "number" || typeof b?.value !== "number") return undefined;
      return { value: a.value - b.value, fact: Math.max(a.fact, b.fact) };
    }
    const other = this.named(computed.look_up);
    return (
      other && this.folded(other, until).by_first_key(as_text(row.cells[computed.by]?.value))?.cells[computed.value]
    );
  }
}

type Rows = Map<string, TableRow>;
type Match = { match: [number, string][]; beyond?: [number, string][] };

class State {
  /** All facts before this row are in. */
  until = 0;
  private readonly sets = new Map<number, Rows>();
  /** What a machine learns that catches up. */
  private readonly newest: Rows = new Map();
  private newest_so_far = Number.NEGATIVE_INFINITY;
  private next = 0;
  private readonly rules: Map<number, Rule[]>;
  /** The facts that any rule takes, ascending. */
  private readonly taken: Int32Array;
  private first_keys: Map<string, TableRow> | null = null;

  constructor(
    private readonly view: View,
    private readonly run: Run,
    before?: State,
  ) {
    this.rules = before?.rules ?? new Map();
    if (!before) {
      const kinds = new Map(run.header.kinds.map((kind, index) => [kind.name, index]));
      for (const rule of view.rules) {
        const kind = kinds.get(rule.kind);
        if (kind !== undefined) this.rules.set(kind, [...(this.rules.get(kind) ?? []), rule]);
      }
    }
    this.taken = before?.taken ?? Int32Array.from([...this.rules.keys()].flatMap((kind) => run.of_kind[kind])).sort();
  }

  go_on(until: number): void {
    for (; this.next < this.taken.length && this.taken[this.next] < until; this.next++) {
      const fact = this.taken[this.next];
      for (const rule of this.rules.get(this.run.facts.kind[fact])!) this.apply(rule, fact);
      this.first_keys = null;
    }
    this.until = until;
  }

  rows(): TableRow[] {
    return [...this.sets].flatMap(([machine, rows]) =>
      [...rows.values()].map((row) => ({ machine, cells: [...row.cells], own: row.own })),
    );
  }

  by_first_key(key: string): TableRow | undefined {
    this.first_keys ??= new Map(this.rows().map((row) => [as_text(row.cells[this.view.key[0]]?.value), row]));
    return this.first_keys.get(key);
  }

  private apply(rule: Rule, fact: number): void {
    if (rule.where?.some(([name, value]) => as_text(this.run.field(fact, name)) !== value)) return;
    const machine = this.view.by_machine ? this.run.facts.machine[fact] : -1;
    let rows = this.sets.get(machine);
    if (!rows) {
      rows = new Map();
      this.sets.set(machine, rows);
    }
    if (rule.do === "copy") {
      rows.clear();
      for (const [name, row] of this.newest) rows.set(name, { ...row, cells: [...row.cells] });
      return;
    }
    this.change(rule, fact, rows);
    if (!this.view.newest) return;
    const news = Number(this.run.field(fact, this.view.newest) ?? 0);
    if (news < this.newest_so_far) return;
    this.newest_so_far = news;
    this.change(rule, fact, this.newest);
  }

  private change(rule: Exclude<Rule, { do: "copy" }>, fact: number, rows: Rows): void {
    if (rule.do === "set") {
      this.set(rule, fact, rows);
      return;
    }
    for (const [name, row] of this.matching(rule, fact, rows)) {
      if (rule.do === "gone") rows.delete(name);
      else for (const column of rule.columns) row.cells[column] = undefined;
    }
  }

  private matching({ match, beyond = [] }: Match, fact: number, rows: Rows): [string, TableRow][] {
    const field = (name: string) => this.run.field(fact, name);
    const wanted = new Map(match.map(([column, name]) => [column, as_text(field(name))]));
    const is_beyond = (row: TableRow) =>
      beyond.every(([column, name]) => {
        const value = row.cells[column]?.value;
        return value !== undefined && value !== null && Number(value) > Number(field(name));
      });
    const { key } = this.view;
    if (key.length === wanted.size && key.every((column) => wanted.has(column))) {
      const name = key.map((column) => wanted.get(column)!).join("\n");
      const row = rows.get(name);
      return row && is_beyond(row) ? [[name, row]] : [];
    }
    return [...rows].filter(
      ([, row]) =>
        [...wanted].every(([column, value]) => as_text(row.cells[column]?.value) === value) && is_beyond(row),
    );
  }

  private set(rule: Rule & { do: "set" }, fact: number, rows: Rows): void {
    const path = rule.each ?? [];
    const top: Fields = path.length ? { [path[0]]: this.run.field(fact, path[0]) } : {};
    for (const chain of spread([top], path)) {
      const value = (depth: number, field: string): unknown => {
        if (depth === 0) return this.run.field(fact, field);
        return field ? (chain[depth] as Fields | null)?.[field] : chain[depth];
      };
      const cells = rule.set.map(([column, depth, field]): [number | "*", unknown] => [column, value(depth, field)]);
      const key = this.view.key.map((column) => cells.find(([other]) => other === column)?.[1]);
      if (key.some((part) => part === undefined || part === null)) continue;
      const name = key.map(as_text).join("\n");
      let row = rows.get(name);
      if (!row) {
        row = { machine: -1, cells: [], own: new Map() };
        rows.set(name, row);
      }
      for (const [column, found] of cells) {
        if (column === "*") row.own = own_columns(row.own, found, fact);
        else row.cells[column] = changed(row.cells[column], found, fact);
      }
      for (const computed of this.view.computed ?? []) {
        if ("cut" in computed)
          row.cells[computed.column] = changed(
            row.cells[computed.column],
            cut(as_text(row.cells[computed.cut]?.value), computed),
            fact,
          );
      }
    }
  }
}

/** A cell names the fact that changed it last, not one that said the same again. */
function changed(cell: TableCell | undefined, value: unknown, fact: number): TableCell {
  const is_same =
    cell !== undefined &&
    (cell.value === value || (typeof value === "object" && as_text(cell.value) === as_text(value)));
  return is_same ? cell : { value, fact };
}

function own_columns(before: Map<string, TableCell>, found: unknown, fact: number): Map<string, TableCell> {
  if (!Array.isArray(found)) return before;
  return new Map(
    (found as { column: string; value: unknown }[]).map(({ column, value }) => [
      column,
      changed(before.get(column), value, fact),
    ]),
  );
}

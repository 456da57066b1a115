// Tables as the real tools print them, so that somebody who knows those finds everything in its place.

import type { Layout, Print, View } from "./block";
import type { TableCell, TableRow, Views } from "./fold";

export interface Piece {
  text: string;
  /** Where the text is a cell: which one, and the row that it stands in. */
  row?: TableRow;
  cell?: TableCell;
  /** Names the cell among all of its table's, at every instant. */
  name?: string;
  is_head?: boolean;
}
export type Line = Piece[];
/** Lines that belong together, such as a topic's or a table's: the first ones are its head. */
export interface Part {
  head: Line[];
  rows: Line[];
  foot: Line[];
}

function shown(value: unknown, empty = ""): string {
  if (value === undefined || value === "") return empty;
  if (value === null) return empty === "NULL" ? "NULL" : empty;
  if (Array.isArray(value)) return value.map((part) => shown(part)).join(",") || empty;
  return typeof value === "object" ? JSON.stringify(value) : String(value);
}

export const text_of = (line: Line): string => line.map((piece) => piece.text).join("");

/** Korean letters are two wide in a fixed font. */
export function width(text: string): number {
  let wide = 0;
  for (const letter of text)
    wide += /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\uff00-\uff60]/.test(letter) ? 2 : 1;
  return wide;
}
const space = (text: string, wanted: number): string => " ".repeat(Math.max(0, wanted - width(text)));

export class Printer {
  constructor(
    private readonly views: Views,
    private readonly view: View,
    private readonly until: number,
  ) {}

  print(rows: TableRow[]): Part[] {
    const { print } = this.view;
    if (!print) return [];
    if (print.as === "lines") return this.lines(print, rows);
    const parts = new Map<string, TableRow[]>();
    for (const row of rows) {
      const part = print.split < 0 ? "" : shown(row.cells[print.split]?.value);
      const known = parts.get(part);
      if (known) known.push(row);
      else parts.set(part, [row]);
    }
    return this.internal_last([...parts], ([name]) => name).map(([, part]) =>
      print.as === "box" ? this.box(print, part) : this.columns(print, part),
    );
  }

  /** The user's data comes first; the internal topics of Kafka and Connect come last. */
  private internal_last<T>(all: T[], name: (one: T) => string): T[] {
    const rank = (one: T) =>
      this.views.user_data.has(name(one)) ? 0 : /^_|^connect-(configs|offsets|status)$/.test(name(one)) ? 2 : 1;
    return [...all].sort((a, b) => rank(a) - rank(b));
  }

  private name(row: TableRow, column: number | string): string {
    return [row.machine, ...this.view.key.map((key) => shown(row.cells[key]?.value)), column].join("\n");
  }

  laid_out(layout: Layout, row: TableRow): Line {
    return layout.flatMap((part): Piece[] => {
      if (typeof part === "string") return [{ text: part }];
      const cell = row.cells[part.column];
      const value = shown(cell?.value);
      if (!value && part.before) return [];
      const text = part.json ? JSON.stringify(cell?.value ?? null) : value;
      return [{ text: part.before }, { text, row, cell, name: this.name(row, part.column) }];
    });
  }

  private lines(print: Print & { as: "lines" }, rows: TableRow[]): Part[] {
    const joined = (some: TableRow[]): Line =>
      some.flatMap((row, index) => [
        ...(index ? [{ text: print.between ?? "\n" }] : []),
        ...this.laid_out(print.line, row),
      ]);
    const { groups } = print;
    const other = groups && this.views.named(groups.view);
    if (!groups || !other) return rows.length ? [{ head: [], rows: broken(joined(rows)), foot: [] }] : [];
    const heads = new Printer(this.views, other, this.until);
    const key = (group: TableRow) => shown(group.cells[other.key[0]]?.value);
    return this.internal_last(this.views.at(other, this.until), key).map((group) => {
      const head = heads.laid_out(groups.head, group);
      const foot = heads.laid_out(groups.foot, group);
      const own = joined(rows.filter((row) => shown(row.cells[groups.by]?.value) === key(group)));
      // Some tools write all of a group into one line.
      if (!text_of(head).endsWith("\n")) return { head: [], rows: broken([...head, ...own, ...foot]), foot: [] };
      return { head: broken(head), rows: broken(own), foot: broken(foot) };
    });
  }

  private columns(print: Print & { as: "columns" }, rows: TableRow[]): Part {
    const lines = [
      print.shown.map((column): Piece => ({ text: this.view.columns[column], is_head: true })),
      ...rows.map((row) =>
        print.shown.map((column): Piece => {
          const cell = row.cells[column];
          return { text: shown(cell?.value, "-"), row, cell, name: this.name(row, column) };
        }),
      ),
    ];
    const widths = print.shown.map((_, place) =>
      Math.max(print.widths[place] ?? 0, ...lines.map((line) => width(line[place].text))),
    );
    const [head, ...rest] = lines.map((line) =>
      line.flatMap((piece, place) => [piece, { text: `${space(piece.text, widths[place])} ` }]),
    );
    return { head: [head], rows: rest, foot: [] };
  }

  private box(print: Print & { as: "box" }, rows: TableRow[]): Part {
    const own = [...new Set(rows.flatMap((row) => [...row.own.keys()]))];
    const columns = print.shown.flatMap((column): (number | string)[] => (column === "*" ? own : [column]));
    const heads = columns.map((column) => (typeof column === "string" ? column : this.view.columns[column]));
    const cells = rows.map((row) =>
      columns.map((column): Piece => {
        const cell = typeof column === "string" ? row.own.get(column) : row.cells[column];
        return { text: cell?.value === "" ? "" : shown(cell?.value, "NULL"), row, cell, name: this.name(row, column) };
      }),
    );
    const widths = heads.map((head, place) => Math.max(width(head), ...cells.map((line) => width(line[place].text))));
    // As the mysql client: columns of numbers stand to the right.
    const is_number = heads.map(
      (_, place) => cells.length > 0 && cells.every((line) => /^(-?\d+(\.\d+)?|NULL)$/.test(line[place].text)),
    );
    const rule: Line = [{ text: `+${widths.map((wide) => "-".repeat(wide + 2)).join("+")}+` }];
    const boxed = (pieces: Piece[]): Line => [
      { text: "|" },
      ...pieces.flatMap((piece, place) => {
        const gap = space(piece.text, widths[place]);
        return is_number[place] && !piece.is_head
          ? [{ text: ` ${gap}` }, piece, { text: " |" }]
          : [{ text: " " }, piece, { text: `${gap} |` }];
      }),
    ];
    const title = print.split < 0 ? [] : [[{ text: shown(rows[0]?.cells[print.split]?.value), is_head: true }]];
    return {
      head: [...title, rule, boxed(heads.map((text) => ({ text, is_head: true }))), rule],
      rows: cells.map(boxed),
      foot: [rule],
    };
  }
}

/** Texts of a layout may end lines. */
function broken(pieces: Line): Line[] {
  const lines: Line[] = [[]];
  for (const piece of pieces) {
    if (piece.cell) {
      lines.at(-1)!.push(piece);
      continue;
    }
    piece.text.split("\n").forEach((text, index) => {
      if (index) lines.push([]);
      if (text) lines.at(-1)!.push({ ...piece, text });
    });
  }
  if (lines.at(-1)!.length === 0) lines.pop();
  return lines;
}

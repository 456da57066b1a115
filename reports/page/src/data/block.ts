// The run as the page carries it: a header in JSON and columns of numbers, deflated. data-format.md describes the
// format.

export interface Column {
  name: string;
  count: number;
  delta: boolean;
  bytes: number;
}

/** Texts, and numbers of fields; -1-n is field n in hexadecimal. */
export type Template = (string | number)[];

/** What a fact does to the rows of a view. `match` and `where` compare a column, or a field, with what the fact says. */
export type Rule = { kind: string; where?: [string, string][] } & (
  | { do: "set"; each?: string[]; set: [number | "*", number, string][] }
  | { do: "gone"; match: [number, string][]; beyond?: [number, string][] }
  | { do: "clear"; match: [number, string][]; beyond?: [number, string][]; columns: number[] }
  | { do: "copy" }
);

export type Computed = { column: number } & (
  | { cut: number; at: string; side: "before" | "after" }
  | { look_up: string; value: number; by: number }
  | { minus: [number, number] }
);

/** A line of a table: texts and columns. */
export type Layout = (string | { column: number; before: string; json?: boolean })[];

export type Print =
  | {
      as: "lines";
      line: Layout;
      between?: string;
      groups?: { view: string; by: number; head: Layout; foot: Layout } | null;
    }
  | { as: "columns"; widths: number[]; shown: number[]; split: number }
  | { as: "box"; shown: (number | "*")[]; split: number };

export interface View {
  name: string;
  /** Without one only other views look up in it. */
  tab: string;
  command: string;
  /** Each machine has rows of its own: what it has been told. */
  by_machine: boolean;
  /** The field by whose size a fact is news for machines that learn it later ("copy"). */
  newest?: string;
  columns: string[];
  key: number[];
  rules: Rule[];
  computed?: Computed[];
  /** Column, value, and the word that stands for it. */
  words?: [number, string, string][];
  /** Column, and what is printed before its values. */
  before?: [number, string][];
  sort: number[];
  print: Print | null;
  open?: { command: Layout; text: Layout } | null;
  /** A curve for each value of the column `by`: the sum of the column `sum`, or how fast that grows. */
  figure?: { name: string; about: string; sum: number; by: number; per_second: boolean } | null;
}

export interface Finding {
  checker: string;
  clause: string;
  message: string;
  facts: number[];
  ways?: number[];
}

export interface Bilingual {
  en: string;
  ko?: string;
}

/** The texts of a lesson; the number and seed are those of the run that its stations speak of. */
export interface Lesson {
  number: number;
  seed?: string;
  question: Bilingual;
  answers: (Bilingual & { right?: boolean })[];
  /** The learner's answer; -1 for none. */
  given: number;
  why: Bilingual;
  task: Bilingual;
  /** Without `at` the run has no such fact; a fact that the page has not kept is -1. */
  stations: { fact: number; at?: number; say: Bilingual }[];
}

export interface Header {
  version: number;
  /** In which the page opens. */
  language?: "en" | "ko";
  run: {
    /** What the run is called beside another one, and which settings only it has. */
    title?: Bilingual;
    settings?: string[];
    scenario: string;
    about: string;
    seed: string;
    name: string;
    verdict: string;
    command: string;
    end: number;
    facts: number;
    messages: number;
  };
  thinned: null | {
    facts_left_out: number;
    messages_left_out: number;
    kept_whole: [number, number][];
  };
  machines: { name: string; group: string; spans: [string, number][] }[];
  /** One frame on each line. A page of an earlier release lacks it. */
  film?: string;
  texts: string[];
  kinds: {
    name: string;
    level: number;
    ends: boolean;
    fields: { name: string; type: "number" | "text" | "json" }[];
  }[];
  templates: Template[];
  views?: View[];
  threads?: string[];
  faults: { sentence: string; ko?: string; when: string; at: number; machine: number; fact: number }[];
  promises: { checker: string; clause: string; summary: string }[];
  lesson?: Lesson | null;
  violations: Finding[];
  anomalies: Finding[];
  /** What the user's data flows through: "topic=orders". */
  scopes?: string[];
  columns: Column[];
}

export const known_version = 1;

function from_base64(text: string): Uint8Array<ArrayBuffer> {
  const native = (Uint8Array as unknown as { fromBase64?: (text: string) => Uint8Array<ArrayBuffer> }).fromBase64;
  if (native) return native(text);
  const letters = atob(text);
  const bytes = new Uint8Array(letters.length);
  for (let i = 0; i < letters.length; i++) bytes[i] = letters.charCodeAt(i);
  return bytes;
}

async function inflated(bytes: Uint8Array<ArrayBuffer>): Promise<Uint8Array> {
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate"));
  return new Uint8Array(await new Response(stream).arrayBuffer());
}

/** Columns are unpacked when somebody first asks for them: most fields of most runs are never looked at. */
export class Block {
  readonly header: Header;
  private readonly places = new Map<string, { column: Column; at: number }>();
  private readonly unpacked = new Map<string, Float64Array>();

  constructor(private readonly bytes: Uint8Array) {
    const size = new DataView(bytes.buffer, bytes.byteOffset).getUint32(0, true);
    this.header = JSON.parse(new TextDecoder().decode(bytes.subarray(4, 4 + size))) as Header;
    let at = 4 + size;
    for (const column of this.header.columns) {
      this.places.set(column.name, { column, at });
      at += column.bytes;
    }
  }

  static async open(text: string): Promise<Block> {
    return new Block(await inflated(from_base64(text.trim())));
  }

  has(name: string): boolean {
    return this.places.has(name);
  }

  column(name: string): Float64Array {
    let values = this.unpacked.get(name);
    if (!values) {
      values = this.unpack(name);
      this.unpacked.set(name, values);
    }
    return values;
  }

  private unpack(name: string): Float64Array {
    const place = this.places.get(name);
    if (!place) return new Float64Array(0);
    const { count, delta } = place.column;
    const values = new Float64Array(count);
    const bytes = this.bytes;
    let at = place.at;
    let last = 0;
    for (let i = 0; i < count; i++) {
      let byte = bytes[at++];
      let number = byte & 127;
      // Shifts end at 31 bits, and numbers here reach 2^53.
      for (let unit = 128; byte > 127; unit *= 128) {
        byte = bytes[at++];
        number += (byte & 127) * unit;
      }
      number = number % 2 ? -(number + 1) / 2 : number / 2;
      if (delta) {
        last += number;
        values[i] = last;
      } else {
        values[i] = number;
      }
    }
    return values;
  }
}

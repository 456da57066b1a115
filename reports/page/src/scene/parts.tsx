// What the pictures share: a node's label, and a log's cell.

import type { ComponentChildren } from "preact";
import { type Picture, type Span, type Text, second } from "./picture";
import type { Language, SceneWords } from "./words";

/** What a student can do to the picture. A report and a lesson have none. */
export interface Hands {
  /** It is a node or a zone. */
  selected: string;
  select(name: string): void;
  toggle_link(one: string, other: string): void;
}

export interface View {
  picture: Picture;
  now_ns: number;
  language: Language;
  words: SceneWords;
  /** The picture's width in pixels. */
  width: number;
  hands?: Hands;
}

export const cell_width = 30;

export const is_fresh = (view: View, at_ns: number): boolean => view.now_ns - at_ns < 0.4 * second;

export const in_language = (language: Language, text: Text): string => (typeof text === "string" ? text : text[language === "ko" ? 1 : 0]);

const signs = { up: "", frozen: "❚❚ ", down: "✕ ", off: "✕ " };

interface NodeProps {
  view: View;
  node: string;
  role?: string;
  is_leader?: boolean;
  /** Whether it lists the node's roles in the cluster too. */
  is_whole?: boolean;
  style?: Record<string, string>;
}

/** A node that does not run shows why, in place of its role. */
export function NodeLabel({ view, node, role, is_leader, is_whole, style }: NodeProps) {
  const drawn = view.picture.nodes.get(node);
  const state = drawn?.state ?? "up";
  const content = (
    <>
      <b>{node}</b>
      {(role || state !== "up") && <small>{state === "up" ? (is_leader ? `★ ${role}` : role) : signs[state] + view.words[state]}</small>}
      {is_whole && drawn?.roles.map((each) => <small class="role">{in_language(view.language, each)}</small>)}
    </>
  );
  const shared = { class: `node ${state}${is_leader && state === "up" ? " leads" : ""}`, "data-node": node, style };
  const { hands } = view;
  if (!hands || !drawn) return <span {...shared}>{content}</span>;
  return (
    <button type="button" {...shared} aria-pressed={hands.selected === node} onClick={() => hands.select(node)}>
      {content}
    </button>
  );
}

interface CellProps {
  /** From 0, in the window that is shown. */
  place: number;
  look: string;
  offset?: number;
  epoch?: number;
  /** It stands in place of the epoch. */
  remark?: string;
  children: ComponentChildren;
}

export function Cell({ place, look, offset, epoch, remark, children }: CellProps) {
  return (
    <span class={`cell ${look}${epoch === undefined ? "" : ` e${epoch % 6}`}`} data-offset={offset} style={{ left: `${place * cell_width}px` }}>
      {children}
      {(remark ?? epoch) !== undefined && <small>{remark ?? `e${epoch}`}</small>}
    </span>
  );
}

/** Only the last three digits fit. */
export const short = (offset: number): string => (offset < 1000 ? String(offset) : `…${String(offset).slice(-2)}`);

/** Returns "3–5, 9". Invariant: it names exactly the offsets of the spans. */
export function ranges(spans: Pick<Span, "first" | "last">[]): string {
  const joined: [number, number][] = [];
  for (const { first, last } of spans.toSorted((one, other) => one.first - other.first)) {
    const previous = joined.at(-1);
    if (previous && first <= previous[1] + 1) previous[1] = Math.max(previous[1], last);
    else joined.push([first, last]);
  }
  return joined.map(([from, to]) => (from === to ? `${from}` : `${from}–${to}`)).join(", ");
}

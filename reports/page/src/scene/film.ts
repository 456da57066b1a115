// The frames of a run, and the picture of any instant. harness/picture/film.h describes the frames.

import type { Picture, Sections } from "./picture";

export interface Frame {
  at_ns: number;
  is_whole: boolean;
  is_turn: boolean;
  changes: { [Section in keyof Sections]?: Record<string, Sections[Section] | null> };
}

export interface Version<Value = unknown> {
  at_ns: number;
  value: Value | null;
}

const sections = ["nodes", "wires", "partitions", "groups", "quorums", "cards", "metrics", "measures", "verdicts"] as const;

/** Returns how many of the items, which are in order of time, happen up to that instant. */
export function count_until(items: { at_ns: number }[], at_ns: number): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (items[middle].at_ns <= at_ns) low = middle + 1;
    else high = middle;
  }
  return low;
}

export class Film {
  readonly frames: { at_ns: number }[] = [];
  /** The frames at which something that matters has changed. */
  readonly turns: { at_ns: number }[] = [];
  private readonly versions = new Map(sections.map((section) => [section, new Map<string, Version[]>()]));
  private shown?: { count: number; picture: Picture };

  add({ at_ns, is_whole, is_turn, changes }: Frame): void {
    this.frames.push({ at_ns });
    if (is_turn) this.turns.push({ at_ns });
    for (const [section, entries] of this.versions) {
      if (is_whole) for (const versions of entries.values()) versions.push({ at_ns, value: null });
      for (const [name, value] of Object.entries(changes[section] ?? {})) {
        if (!entries.has(name)) entries.set(name, []);
        entries.get(name)!.push({ at_ns, value });
      }
    }
  }

  /** Before the first frame it returns an empty picture. */
  at(at_ns: number): Picture {
    const count = count_until(this.frames, at_ns);
    if (this.shown?.count === count) return this.shown.picture;
    const present = (entries: Map<string, Version[]>) =>
      new Map([...entries].map(([name, versions]) => [name, versions[count_until(versions, at_ns) - 1]?.value ?? null] as const).filter(([, value]) => value !== null));
    const picture = { at_ns: this.frames[count - 1]?.at_ns ?? 0, ...Object.fromEntries([...this.versions].map(([section, entries]) => [section, present(entries)])) };
    this.shown = { count, picture: picture as Picture };
    return this.shown.picture;
  }

  series(metric: string): Version<number>[] {
    return (this.versions.get("metrics")!.get(metric) ?? []) as Version<number>[];
  }
}

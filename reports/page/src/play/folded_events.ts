// Folds repeated events, so that they do not bury the others.

import type { Fact } from "./fact";

const most_shown = 60;

/** Returns the newest events first. Between two faults, those that differ only in numbers count as repeats of the newest. */
export function folded(facts: Fact[]): { fact: Fact; times: number }[] {
  const lines: { fact: Fact; times: number }[] = [];
  const known = new Map<string, { times: number }>();
  for (const fact of facts.toReversed()) {
    if (fact.kind === "fault.struck") known.clear();
    const key = [fact.node, fact.kind, fact.sentence.replace(/\d+/g, "")].join();
    const line = known.get(key);
    if (line) line.times++;
    else if (lines.length < most_shown) known.set(key, lines[lines.push({ fact, times: 1 }) - 1]);
    else break;
  }
  return lines;
}

// Numbers over time: what requests took, how many there were, and what a kit's tables say, each in stretches of equal
// length.

import type { View } from "./block";
import { Views } from "./fold";
import { type Run, count_until, printed, round_length } from "./run";

export interface Curve {
  name: string;
  /** One for each stretch; null where there is nothing to tell. */
  values: (number | null)[];
  is_trouble?: boolean;
}

export interface Curves {
  /** The length of a stretch. */
  step: number;
  /** Whether the values are durations. */
  are_times: boolean;
  all: Curve[];
}

/** A request, as far as curves care. */
interface Asked {
  sent: number;
  took: number | null;
  name: number;
}

/** A round length, of which a run has a hundred or some less. */
function stretches(run: Run): { step: number; count: number } {
  const step = round_length(run.end / 100);
  return { step, count: Math.ceil(run.end / step) };
}

/** The last stretch ends with the run. */
const seconds_of = (run: Run, step: number, index: number): number => Math.min(step, run.end - index * step) / 1e6;

function by_stretch(run: Run, requests: Asked[]): { step: number; groups: Asked[][] } {
  const { step, count } = stretches(run);
  const groups = Array.from({ length: count }, (): Asked[] => []);
  for (const request of requests) groups[Math.min(count - 1, Math.floor(request.sent / step))].push(request);
  return { step, groups };
}

/** Of the answered requests, by the stretch in which they were sent. */
export function quantiles(run: Run, requests: Asked[]): Curves {
  const { step, groups } = by_stretch(run, requests);
  const times = groups.map((group) => Float64Array.from(group.flatMap(({ took }) => took ?? [])).sort());
  const all = [50, 95, 99, 100].map((percent) => ({
    name: `${percent} %`,
    values: times.map((sorted) => (sorted.length ? sorted[Math.ceil((sorted.length * percent) / 100) - 1] : null)),
  }));
  return { step, are_times: true, all };
}

/** Answered requests a second for each of `names`, and those without an answer together. */
export function rates(run: Run, requests: Asked[], names: string[], others: string, unanswered: string): Curves {
  const { step, groups } = by_stretch(run, requests);
  const rate = (counts: (request: Asked) => boolean) =>
    groups.map((group, index) => group.filter(counts).length / seconds_of(run, step, index));
  const answered = (index: number) => rate(({ name, took }) => name === index && took !== null);
  const rest = [
    { name: others, values: answered(-1) },
    { name: unanswered, values: rate(({ took }) => took === null), is_trouble: true },
  ];
  const named = names.map((name, index) => ({ name, values: answered(index) }));
  return { step, are_times: false, all: [...named, ...rest.filter(({ values }) => values.some((value) => value > 0))] };
}

/** A column of a table at the end of each stretch, or how fast it grew; the largest first. */
export function of_view(run: Run, view: View): Curves {
  const { sum, by, per_second } = view.figure!;
  const { step, count } = stretches(run);
  const views = new Views(run);
  const curves = new Map<string, (number | null)[]>();
  const highest = new Map<string, number>();
  for (let index = 0; index < count; index++) {
    for (const { machine, cells } of views.values_at(view, count_until(run.facts.at, (index + 1) * step))) {
      const value = cells[sum]?.value;
      if (typeof value !== "number") continue;
      let part = value;
      if (per_second) {
        // What falls back and rises again, as after a failover, has not come twice.
        const row = [machine, ...view.key.map((column) => cells[column]?.value)].join("\n");
        const before = highest.get(row) ?? 0;
        highest.set(row, Math.max(before, value));
        part = Math.max(0, value - before) / seconds_of(run, step, index);
      }
      const name = printed(cells[by]?.value);
      if (!curves.has(name)) curves.set(name, new Array(count).fill(null));
      const values = curves.get(name)!;
      values[index] = (values[index] ?? 0) + part;
    }
  }
  const size = ({ values }: Curve) => values.reduce<number>((all, value) => all + (value ?? 0), 0);
  const all = [...curves].map(([name, values]) => ({ name, values })).sort((a, b) => size(b) - size(a));
  return { step, are_times: false, all };
}

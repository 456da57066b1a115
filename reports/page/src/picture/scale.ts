// Where an instant stands on the time line, from 0 to 1, by the clock or by steps.

import { count_until, round_length } from "../data/run";

export interface Scale {
  place(at: number): number;
  at(place: number): number;
  /** Steps only: the times that stand at equal distances. */
  readonly steps: Float64Array | null;
}

export function clock(end: number): Scale {
  return { place: (at) => at / end, at: (place) => place * end, steps: null };
}

/** Each of `times` (ascending, each once) is as far from the next as all others are. */
export function steps(times: Float64Array, end: number): Scale {
  if (times.length === 0) return clock(end);
  // What lies before the first step and after the last has no room here.
  const knots = new Float64Array(times.length + 2);
  knots[0] = times[0] - 1;
  knots.set(times, 1);
  knots[times.length + 1] = times[times.length - 1] + 1;
  const last = knots.length - 1;
  return {
    steps: times,
    place(at) {
      const next = Math.min(last, Math.max(1, count_until(knots, at)));
      const before = knots[next - 1];
      return (next - 1 + Math.min(1, Math.max(0, (at - before) / (knots[next] - before)))) / last;
    },
    at(place) {
      const exact = Math.min(last, Math.max(0, place * last));
      const index = Math.min(last - 1, Math.floor(exact));
      return knots[index] + (knots[index + 1] - knots[index]) * (exact - index);
    },
  };
}

/** "28.2 s": a duration for a person, three digits at most. */
export function duration(us: number): string {
  if (us >= 600e6) return `${Math.round(us / 60e6)} min`;
  const [unit, name] = us >= 1e6 ? [1e6, "s"] : us >= 1e3 ? [1e3, "ms"] : [1, "µs"];
  return `${Number((us / unit).toPrecision(3))} ${name}`;
}

/** "64.186 s": an instant of the run. */
export const instant = (us: number, digits = 3): string => `${(us / 1e6).toFixed(digits)} s`;

/** Round distances between marks, and as many digits as tell them apart. */
export function marks(from: number, to: number, most: number): { at: number; text: string }[] {
  const distance = round_length((to - from) / Math.max(1, most));
  const digits = Math.max(0, Math.min(6, 6 - Math.floor(Math.log10(distance) + 1e-9)));
  const found = [];
  for (let at = Math.ceil(from / distance) * distance; at <= to; at += distance) {
    found.push({ at, text: instant(at, digits) });
  }
  return found;
}

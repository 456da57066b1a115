// Which offsets of a log fit on the screen.

/**
 * The first of `count` offsets to show of a log that ends at `end`. It moves by a third of the window at a time, so
 * that cells mostly stay in place. Invariant: first <= end < first + count.
 */
export function first_shown(end: number, count: number): number {
  const stride = Math.max(1, Math.floor(count / 3));
  return Math.max(0, Math.ceil((end + 1 - count) / stride) * stride);
}

export const gap = -1;

/**
 * The offsets of at most `count` columns: the end of the log, and before a `gap` those from `anchor` on, if that would
 * be out of view. Invariant: they ascend, and include `end`.
 */
export function shown_offsets(end: number, count: number, anchor = Infinity): number[] {
  const run = (first: number, length: number) => Array.from({ length }, (_, place) => first + place);
  if (anchor >= first_shown(end, count)) return run(first_shown(end, count), count);
  if (end < anchor + count) return run(anchor, count);
  const pinned = Math.floor((count - 1) / 2);
  const rest = count - pinned - 1;
  return [...run(anchor, pinned), gap, ...run(Math.max(anchor + pinned, first_shown(end, rest)), rest)];
}

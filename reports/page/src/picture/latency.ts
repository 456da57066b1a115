// How long each request waited for its answer, on the time line of the picture: a point for each, and a cross at the top
// where no answer came.

import type { Page } from "../page";
import { type Event, count_until, went_astray } from "../data/run";
import { Chart, axis_of_times, colour_of, hues } from "./chart";
import type { Frame, Palette } from "./frame";

/** Of more points each picture shows every nth. */
const most_points = 12_000;

export interface Point {
  event: Event;
  sent: number;
  /** Null for no answer. */
  took: number | null;
  name: number;
}

export interface Series {
  names: string[];
  points: Point[];
}

export function latencies(page: Page): Series {
  const { header, messages } = page.run;
  const { at, took, answers, name, fate, from, to } = messages;
  const is_shown = page.is_shown.value;
  const points: Point[] = [];
  const counts = new Map<string, number>();
  const word = (row: number) => header.texts[name[row]].split(" ")[0];
  for (let row = 0; row < at.length; row++) {
    const request = row - answers[row];
    const is_answer = answers[row] > 0;
    if ((!is_answer && !went_astray(fate[row])) || from[row] === to[row] || !is_shown(~request)) continue;
    const sent = at[request] - took[request];
    points.push({ event: ~request, sent, took: is_answer ? at[row] - sent : null, name: 0 });
    counts.set(word(request), (counts.get(word(request)) ?? 0) + 1);
  }
  const known = [...counts].sort((a, b) => b[1] - a[1]).slice(0, hues.length);
  const numbers = new Map(known.map(([text], index) => [text, index]));
  for (const point of points) point.name = numbers.get(word(~point.event)) ?? -1;
  points.sort((a, b) => a.sent - b.sent);
  return { names: known.map(([text]) => text), points };
}

export class LatencyChart extends Chart {
  protected readonly axis;
  private readonly shown: Point[];

  constructor(page: Page, frame: Frame, series: Series) {
    super(page, frame);
    const sent = series.points.map((point) => point.sent);
    const [from, to] = [frame.at(frame.start), frame.at(frame.start + frame.length)];
    const inside = series.points.slice(count_until(sent, from - 1), count_until(sent, to));
    const step = Math.ceil(inside.length / most_points);
    this.shown = inside.filter((_, index) => index % step === 0);
    this.axis = axis_of_times(this.shown.flatMap(({ took }) => took ?? []));
  }

  protected override up(took: number | null): number {
    return took === null ? 10 : super.up(took);
  }

  protected draw_values(context: CanvasRenderingContext2D, colours: Palette): void {
    const { frame } = this;
    context.globalAlpha = 0.75;
    for (const point of this.shown) {
      const [x, y] = [frame.along(point.sent), this.up(point.took)];
      context.fillStyle = point.took === null ? colours.bad : colour_of(point.name, colours);
      if (point.took === null) {
        context.fillRect(x - 4, y - 0.75, 8, 1.5);
        context.fillRect(x - 0.75, y - 4, 1.5, 8);
      } else {
        context.fillRect(x - 1.25, y - 1.25, 2.5, 2.5);
      }
    }
  }

  protected override event_at(x: number, y: number): Event | null {
    let [best, least]: [Event | null, number] = [null, 14];
    for (const point of this.shown) {
      const distance = Math.hypot(this.frame.along(point.sent) - x, this.up(point.took) - y);
      if (distance < least) [best, least] = [point.event, distance];
    }
    return best;
  }
}

// What all figures share: the time line of the picture, an axis of values, shaded outages, the chosen instant.

import { type Event, round_length } from "../data/run";
import type { Page } from "../page";
import { type Frame, type Palette, font } from "./frame";
import { duration } from "./scale";

export const hues = [215, 28, 145, 320, 55, 265, 0, 180];

/** The colour of a name, and of all that have none of their own. */
export const colour_of = (name: number, colours: Palette): string =>
  name in hues ? `hsl(${hues[name]} 62% ${colours.lightness})` : colours.soft;

export const amount = (value: number): string =>
  String(Math.abs(value) < 100 ? Number(value.toPrecision(2)) : Math.round(value));

export interface Axis {
  marks: number[];
  text(value: number): string;
  /** From 0 at the bottom to 1 at the top. */
  place(value: number): number;
}

/** By powers of ten: answers take from microseconds to minutes. */
export function axis_of_times(times: number[]): Axis {
  const powers = times.map((time) => Math.log10(Math.max(time, 1)));
  const low = Math.floor(powers.reduce((a, b) => Math.min(a, b), powers[0] ?? 0));
  const high = Math.ceil(powers.reduce((a, b) => Math.max(a, b), low + 1));
  return {
    marks: Array.from({ length: high - low + 1 }, (_, index) => 10 ** (low + index)),
    text: duration,
    place: (time) => (Math.log10(Math.max(time, 1)) - low) / (high - low),
  };
}

export function axis_of_amounts(values: number[]): Axis {
  const [least, most] = [Math.min(0, ...values), Math.max(1, ...values)];
  const step = round_length((most - least) / 4);
  const [low, high] = [Math.floor(least / step), Math.ceil(most / step)];
  return {
    marks: Array.from({ length: high - low + 1 }, (_, index) => (low + index) * step),
    text: amount,
    place: (value) => (value / step - low) / (high - low),
  };
}

export abstract class Chart {
  protected abstract readonly axis: Axis;

  constructor(
    protected readonly page: Page,
    protected readonly frame: Frame,
  ) {}

  protected abstract draw_values(context: CanvasRenderingContext2D, colours: Palette): void;
  protected event_at(_x: number, _y: number): Event | null {
    return null;
  }

  /** The event that is drawn there, else the instant. */
  select(x: number, y: number): void {
    const event = this.event_at(x, y);
    if (event !== null) this.page.select(event);
    else if (x >= this.frame.start) this.page.select(null, Math.min(this.page.end, Math.round(this.frame.at(x))));
  }

  protected up(value: number): number {
    return this.frame.height - 14 - this.axis.place(value) * (this.frame.height - 36);
  }

  draw(context: CanvasRenderingContext2D, colours: Palette): void {
    const { frame, page } = this;
    context.fillStyle = colours.paper;
    context.fillRect(0, 0, frame.width, frame.height);
    context.font = `11px ${font}`;
    context.textBaseline = "middle";
    context.textAlign = "right";
    for (const mark of this.axis.marks) {
      const y = Math.round(this.up(mark)) + 0.5;
      context.fillStyle = colours.soft;
      context.fillText(this.axis.text(mark), frame.start - 8, y);
      context.fillStyle = colours.line;
      context.fillRect(frame.start, y, frame.length, 1);
    }
    context.save();
    context.beginPath();
    context.rect(frame.start - 2, 0, frame.length + 12, frame.height);
    context.clip();
    this.shade_faults(context, colours);
    this.draw_values(context, colours);
    context.globalAlpha = 1;
    context.fillStyle = colours.ink;
    context.fillRect(frame.along(page.instant.value) - 0.75, 0, 1.5, frame.height);
    context.restore();
  }

  /** Where any machine was down or frozen, and a thin line where any fault struck. */
  private shade_faults(context: CanvasRenderingContext2D, colours: Palette): void {
    const { frame, page } = this;
    context.globalAlpha = 0.1;
    for (const { spans } of page.run.header.machines) {
      spans.forEach(([condition, since], index) => {
        if (condition === "up" || (condition === "down" && since === 0)) return;
        const until = spans[index + 1]?.[1] ?? page.end;
        context.fillStyle = condition === "down" ? colours.bad : colours.warn;
        context.fillRect(frame.along(since), 0, frame.along(until) - frame.along(since), frame.height);
      });
    }
    context.globalAlpha = 0.3;
    context.fillStyle = colours.warn;
    for (const { at } of page.run.header.faults) context.fillRect(frame.along(at), 0, 1, frame.height);
    context.globalAlpha = 1;
  }
}

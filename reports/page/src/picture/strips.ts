// Below the machines: what became of partitions, groups, tasks, a strip each with its states in words.

import { state_in_korean } from "../data/korean";
import type { Event } from "../data/run";
import { label_of, type Phase } from "../data/subjects";
import type { Pen } from "./pen";
import type { Frame } from "./frame";
import type { Page } from "../page";
import { font } from "./frame";

/** Cuts the middle out, for the ends of names tell them apart. */
function shortened(context: CanvasRenderingContext2D, text: string, room: number): string {
  if (context.measureText(text).width <= room) return text;
  for (let kept = text.length - 1; kept > 4; kept--) {
    const end = Math.floor(kept * 0.6);
    const short = `${text.slice(0, kept - end)}…${text.slice(-end)}`;
    if (context.measureText(short).width <= room) return short;
  }
  return "…";
}

/** Of "leader 2, epoch 1, isr [2 1]" the ends tell most: what stands between goes first. */
function shortened_state(context: CanvasRenderingContext2D, state: string, room: number): string {
  const parts = state.split(", ");
  while (parts.length > 2 && context.measureText(parts.join(", ")).width > room) parts.splice(1, 1);
  const text = parts.join(", ");
  return context.measureText(text).width <= room ? text : shortened(context, parts[0], room);
}

/** Alike states have a colour in common wherever they stand. */
function hue_of(state: string): number {
  let hue = 7;
  for (const letter of state.split(",")[0]) hue = (hue * 31 + letter.charCodeAt(0)) % 360;
  return (hue * 137) % 360;
}

function state_text({ run, language }: Page, { fact, state }: Phase): string {
  return (language.value === "ko" && state_in_korean(run.kind_name(fact), (name) => run.field(fact, name))) || state;
}

export function draw_strips({ context, frame, colours, page, drawn }: Pen): void {
  const subjects = page.subjects.value.slice(0, frame.strips);
  context.font = `11px ${font}`;
  subjects.forEach(({ phases }, index) => {
    const top = frame.strip(index);
    for (const phase of phases) {
      const from = Math.max(frame.start, frame.along(phase.from));
      const to = Math.min(frame.start + frame.length, frame.along(phase.to));
      if (to <= from) continue;
      context.fillStyle = `hsl(${hue_of(phase.state)} 55% ${colours.lightness})`;
      context.globalAlpha = 0.22;
      context.fillRect(from, top, Math.max(1, to - from - 1), 15);
      context.globalAlpha = 1;
      drawn.rectangles++;
      if (to - from < 40) continue;
      context.fillStyle = colours.ink;
      context.fillText(shortened_state(context, state_text(page, phase), to - from - 8), from + 4, top + 8);
    }
  });
}

export function draw_strip_names({ context, frame, colours, page }: Pen): void {
  context.font = `11px ${font}`;
  context.textAlign = "right";
  context.fillStyle = colours.soft;
  page.subjects.value.slice(0, frame.strips).forEach((subject, index) => {
    const short = shortened(context, label_of(page.run, subject, page.language.value), frame.start - 14);
    context.fillText(short, frame.start - 10, frame.strip(index) + 8);
  });
  context.textAlign = "left";
}

/** The fact with which the state under a point began. */
export function phase_at(page: Page, frame: Frame, x: number, y: number): Event | null {
  const index = frame.strip_at(y);
  const phases: Phase[] = page.subjects.value[index]?.phases ?? [];
  return phases.find((phase) => frame.along(phase.from) <= x + 2 && frame.along(phase.to) > x)?.fact ?? null;
}

// Where things stand on the canvas. Time runs to the right, or down on a narrow screen; machines stand across.

import { label_of } from "../data/subjects";
import type { Page } from "../page";
import type { Scale } from "./scale";

export interface Palette {
  ground: string;
  paper: string;
  ink: string;
  soft: string;
  line: string;
  up: string;
  bad: string;
  warn: string;
  accent: string;
  message: string;
  /** Of colours that tell things apart. */
  lightness: string;
}

const names: (keyof Palette)[] = [
  "ground",
  "paper",
  "ink",
  "soft",
  "line",
  "up",
  "bad",
  "warn",
  "accent",
  "message",
  "lightness",
];

export function palette(): Palette {
  const style = getComputedStyle(document.documentElement);
  return Object.fromEntries(
    names.map((name) => [name, style.getPropertyValue(`--${name}`).trim()]),
  ) as unknown as Palette;
}

export const font =
  'system-ui,-apple-system,"Segoe UI",Roboto,"Apple SD Gothic Neo","Malgun Gothic","Noto Sans KR",NanumGothic,"DejaVu Sans",sans-serif';

const strip_height = 18;
const least_lane = 22;

export class Frame {
  /** How many strips there is room for below the lanes. */
  readonly strips: number;
  /** Where the time line begins, after names or times of the other direction. */
  readonly start: number;
  readonly length: number;
  private readonly top: number;
  private readonly distance: number;

  constructor(
    readonly width: number,
    readonly height: number,
    readonly down: boolean,
    lanes: number,
    name_width: number,
    private readonly scale: Scale,
    private readonly window: readonly [number, number],
    wanted_strips = 0,
  ) {
    const end = 10;
    this.start = name_width + 14;
    this.length = (down ? height : width) - this.start - end;
    this.top = down ? 58 : 24;
    const room = (down ? width : height) - this.top - 6;
    this.strips = down
      ? 0
      : Math.min(wanted_strips, Math.max(0, Math.floor((room - lanes * least_lane) / strip_height)));
    this.distance = (room - this.strips * strip_height) / Math.max(1, lanes);
  }

  /** Pixels along the time line. */
  along(at: number): number {
    return this.along_place(this.scale.place(at));
  }
  along_place(place: number): number {
    const [from, to] = this.window;
    return this.start + ((place - from) / (to - from)) * this.length;
  }
  at(along: number): number {
    const [from, to] = this.window;
    return this.scale.at(from + ((along - this.start) / this.length) * (to - from));
  }

  /** Pixels across it, the middle of a lane. */
  across(lane: number): number {
    return this.top + (lane + 0.5) * this.distance;
  }
  lane(across: number): number {
    return Math.floor((across - this.top) / this.distance);
  }
  /** The upper edge of a strip. */
  strip(index: number): number {
    return this.height - 4 - (this.strips - index) * strip_height;
  }
  strip_at(across: number): number {
    return Math.floor((across - this.strip(0)) / strip_height);
  }
  get lane_height(): number {
    return this.distance;
  }
  get edge(): number {
    return this.top;
  }
  get far_edge(): number {
    return this.down ? this.width : this.height;
  }

  point(along: number, across: number): [number, number] {
    return this.down ? [across, along] : [along, across];
  }
  /** A rectangle from one place on the time line to another. */
  bar(from: number, to: number, near: number, far: number): [number, number, number, number] {
    return this.down ? [near, from, far - near, to - from] : [from, near, to - from, far - near];
  }
}

/** The frame of a canvas for what the page shows now; the same names, so that canvases below each other are in line. */
export function frame_of(page: Page, canvas: HTMLCanvasElement, down: boolean, has_strips = false): Frame {
  const { width, height } = canvas.getBoundingClientRect();
  const context = canvas.getContext("2d")!;
  const widest = (names: string[], size: number) => {
    context.font = `${size}px ${font}`;
    return Math.max(40, ...names.map((name) => context.measureText(name).width));
  };
  const lanes = page.lanes.value.map((lane) => lane.name);
  const subjects = page.subjects.value.map((subject) => label_of(page.run, subject, page.language.value));
  const room = down ? 110 : Math.min(200, width / 6);
  const names = Math.max(Math.min(widest(lanes, 12), room), down ? 0 : Math.min(widest(subjects, 11), room, 150));
  return new Frame(
    width,
    height,
    down,
    lanes.length,
    names,
    page.scale.value,
    page.window.value,
    has_strips ? subjects.length : 0,
  );
}

/** Makes a canvas as fine as the screen, or finer, and returns what draws on it in its own pixels. */
export function sharp_context(
  canvas: HTMLCanvasElement,
  frame: Frame,
  density = devicePixelRatio || 1,
): CanvasRenderingContext2D {
  canvas.width = Math.round(frame.width * density);
  canvas.height = Math.round(frame.height * density);
  const context = canvas.getContext("2d")!;
  context.setTransform(density, 0, 0, density, 0, 0);
  return context;
}

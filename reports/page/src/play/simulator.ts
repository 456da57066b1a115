// The page's way to the simulator: over HTTP to `logquake play`, or to a web worker. commands/play/playground.cc answers.

import type { Bilingual } from "../data/block";
import { parsed } from "../data/run";
import type { Frame } from "../scene/film";
import type { Subject, Text } from "../scene/picture";
import type { Fact } from "./fact";
import { worded } from "./words";

export interface Setup {
  toml: string;
  set: string[];
  seed: string;
  steps: string[];
}

/** What the page showed of a run. */
export interface Shown {
  shown_ns: number;
  is_finished: boolean;
}

export interface Progress {
  began_ns: number;
  now_ns: number;
  running: boolean;
  steps: string[];
  /** By each node that a fault has named. */
  roles: Record<string, { group: string; rank: number }>;
  refusals: Text[];
  facts: (Fact | Frame)[];
}

export interface HarmTexts {
  title: string;
  what: string;
  why: string;
  action: string;
}

export interface Verdict {
  name: string;
  final: boolean;
  headline: string;
  details: string[];
  ko: { headline: string; details: string[] };
  /** No metric is worse than it was at the start. */
  is_healthy: boolean;
  harms: (HarmTexts & { harm: string; ko: HarmTexts })[];
  /** The first violation is lost or wrong data, and no broken invariant. */
  fails_on_data?: boolean;
  fingerprint?: string;
}

export interface Lesson {
  name: string;
  number: number;
  track: Bilingual;
  question: Bilingual;
  answers: (Bilingual & { right: boolean })[];
  stations: (Bilingual & { picture: Subject | "" })[];
  picture: Subject | "";
  task: Bilingual;
  hint: Bilingual;
  why: Bilingual;
  solution: string[];
  /** How many a fix must pass. */
  seeds: number;
}

export interface LessonSettings {
  toml: string;
  seed: number;
  fields: { path: string; name: string; owner: Text; value: string; is_list: boolean; is_table: boolean }[];
}

export interface LessonRun {
  changes: string[];
  began_ns: number;
  now_ns: number;
  verdict: Verdict;
  sightings: { station: number; at_ns: number }[];
  notes: Bilingual[];
  prices: { measure: string; before_ns: number; after_ns: number }[];
  facts: (Fact | Frame)[];
}

/** `version` made the link, and `logquake` is this one. */
type Opened = Setup & Shown & { version: string; logquake: string };

export interface Calls {
  hello: [object, Opened];
  open: [{ link: string }, Opened];
  start: [Setup & { until_ns?: number; length_ns?: number; roles?: Progress["roles"] }, Progress];
  work: [{ ns: number }, Progress];
  step: [{ words: string }, Progress];
  look: [object, Progress];
  finish: [object, Progress];
  verdict: [object, Verdict];
  link: [Shown, { link: string }];
  export: [object, { toml: string }];
  lessons: [object, { lessons: Lesson[] }];
  lesson: [{ name: string }, LessonSettings];
  lesson_run: [{ name: string; toml?: string; set: string[]; seed_offset: number; facts: boolean }, LessonRun];
}

/** The simulator is fine, but did not accept the request. */
export class Refusal extends Error {}

export class Simulator {
  private last: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly exchange: (request: string) => Promise<string>,
    /** It has only the lessons, each as it is and with its solution. */
    readonly is_recorded = false,
  ) {}

  /** One at a time, in the order of the calls. */
  call<Name extends keyof Calls>(name: Name, request: Calls[Name][0]): Promise<Calls[Name][1]> {
    const done = this.last.then(async () => {
      const reply = parsed(await this.exchange(JSON.stringify({ ...request, call: name }))) as { error?: Text };
      if (reply.error !== undefined) throw new Refusal(worded(reply.error));
      return reply as Calls[Name][1];
    });
    this.last = done.catch(() => undefined);
    return done;
  }
}

export function over_http(): Simulator {
  const tab = crypto.getRandomValues(new Uint32Array(2)).join("");
  return new Simulator(async (body) => {
    const response = await fetch(`call?tab=${tab}`, { method: "POST", body });
    if (!response.ok) throw new Refusal(((await response.json()) as { said: string }).said);
    return response.text();
  });
}

/** Fibers need JavaScript Promise Integration. */
export const can_run_worker = (): boolean => typeof WebAssembly === "object" && "Suspending" in WebAssembly;

export function in_worker(): Simulator {
  const worker = new Worker("play_worker.js", { type: "module" });
  const broken = new Promise<never>((_, reject) => {
    worker.onerror = (event) => reject(new Error(event.message ?? "the simulator could not be loaded"));
  });
  return new Simulator((request) => {
    const reply = new Promise<string>((resolve, reject) => {
      worker.onmessage = ({ data }: MessageEvent<string | { crash: string }>) =>
        typeof data === "string" ? resolve(data) : reject(new Error(data.crash));
    });
    worker.postMessage(request);
    return Promise.race([reply, broken]);
  });
}

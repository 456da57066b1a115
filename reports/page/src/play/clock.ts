// A run's events and pictures so far, and the instant of them that the page shows.

import { batch, signal } from "@preact/signals";
import { Film, type Frame, count_until } from "../scene/film";
import { type Picture, second } from "../scene/picture";
import type { Fact } from "./fact";

/** Routine events, which would bury the others. */
const routine = new Set([
  "client.position-set",
  "client.producer-identified",
  "connect.request-answered",
  "connect.setting-ignored",
  "database.transaction-committed",
  "group.loaded",
  "operator.acted",
  "workload.request-answered",
  "zookeeper.learner-synchronized",
]);

export class Clock {
  readonly began = signal(0);
  /** How far the simulator has come. */
  readonly head = signal(0);
  /** Invariant: began <= cursor <= head. */
  readonly cursor = signal(0);
  readonly playing = signal(false);
  readonly speed = signal(1);
  /** Changes when the events are replaced. */
  readonly version = signal(0);
  film = new Film();
  notable: Fact[] = [];
  faults: Fact[] = [];
  commands: Fact[] = [];
  /** Lets the run go on by that much; false if it is over. Absent for a recording. */
  extend?: (ns: number) => Promise<boolean>;
  /** Playing pauses at these instants. */
  stops: number[] = [];
  private plays = 0;

  reset(facts: (Fact | Frame)[], began: number, head: number, cursor: number): void {
    [this.film, this.notable, this.faults, this.commands] = [new Film(), [], [], []];
    batch(() => {
      this.add(facts, head);
      this.began.value = began;
      this.seek(cursor);
      this.version.value++;
    });
  }

  add(facts: (Fact | Frame)[], head: number): void {
    for (const fact of facts) {
      if ("changes" in fact) this.film.add(fact);
      else if (fact.kind === "workload.command-ran") this.commands.push(fact);
      else if (!routine.has(fact.kind)) this.notable.push(fact);
      if ("kind" in fact && fact.kind === "fault.struck") this.faults.push(fact);
    }
    batch(() => {
      this.head.value = head;
      if (facts.length > 0) this.version.value++;
    });
  }

  get is_at_head(): boolean {
    return this.cursor.value >= this.head.value;
  }

  picture(): Picture {
    void this.version.value;
    return this.film.at(this.cursor.value);
  }

  seek(at_ns: number): void {
    this.cursor.value = Math.round(Math.max(this.began.value, Math.min(at_ns, this.head.value)));
  }

  pause(): void {
    this.playing.value = false;
    this.plays++;
  }

  async play(): Promise<void> {
    const own = ++this.plays;
    this.playing.value = true;
    for (let last = performance.now(); ; ) {
      await new Promise((resume) => setTimeout(resume, Math.max(0, last + 40 - performance.now())));
      if (own !== this.plays) return;
      const now = performance.now();
      // Whole milliseconds keep a link's steps short. A hidden tab or a slow machine does not catch up.
      const length = Math.max(1, Math.round(Math.min(now - last, 250) * this.speed.value)) * 1e6;
      last = now;
      if (!(await this.advance(length)) && own === this.plays) return this.pause();
    }
  }

  private async advance(length: number): Promise<boolean> {
    const from = this.cursor.value;
    if (this.is_at_head) return (await this.extend?.(length)) ?? false;
    const stop = this.stops.find((at) => at > from && at <= from + length);
    this.seek(stop ?? from + length);
    return stop === undefined;
  }

  /** Pauses at the next turning point, or after 30 s without one. */
  async step(): Promise<void> {
    this.pause();
    const own = this.plays;
    const from = this.cursor.value;
    const next = () => this.film.turns[count_until(this.film.turns, from)];
    while (!next() && own === this.plays && this.head.value < from + 30 * second) {
      this.seek(this.head.value);
      if (!(await this.extend?.(second / 4))) break;
    }
    if (own === this.plays) this.seek(next()?.at_ns ?? this.head.value);
  }
}

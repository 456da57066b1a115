// A stepped run. Time is dragged back on the page alone; only an action in the past runs the steps again.

import { batch, signal } from "@preact/signals";
import { second } from "../scene/picture";
import { Session } from "./session";
import { type Calls, type Progress, Refusal, type Setup, type Shown, type Simulator } from "./simulator";
import { worded, words } from "./words";

/** The measures of two runs with the same faults and the same length. */
export interface Comparison {
  length_ns: number;
  before: Map<string, number>;
  after: Map<string, number>;
}

export class PlayedSession extends Session {
  readonly setup = signal<Setup>({ toml: "", set: [], seed: "1", steps: [] });
  readonly busy = signal(false);
  readonly comparison = signal<Comparison | undefined>(undefined);
  /** Whether "Heal and check" has ended the run. */
  is_finished = false;
  /** The steps as the student made them. Every change of a setting starts from these, so it loses none. */
  private script: Pick<Progress, "steps" | "roles"> = { steps: [], roles: {} };
  private played_until = 0;
  private last: Promise<unknown> = Promise.resolve();

  constructor(private readonly simulator: Simulator) {
    super();
    this.clock.extend = (ns) =>
      this.in_turn(async () => {
        // An action that came first may have moved the cursor back.
        if (!this.clock.is_at_head) return true;
        if (!this.running.value) return false;
        await this.take(await simulator.call("work", { ns }));
        return true;
      });
    this.clock.playing.subscribe((plays) => {
      if (plays) return;
      void this.in_turn(async () => {
        if (this.running.value) await this.take(await simulator.call("look", {}));
        return true;
      });
    });
  }

  get shown(): Shown {
    return { shown_ns: this.clock.cursor.value, is_finished: this.is_finished };
  }

  /** Shows the end of the run's steps, or the instant that `shown` names. */
  start({ toml, set, seed, steps }: Setup, shown?: Shown): Promise<boolean> {
    return this.in_turn(async () => {
      this.script = await this.restart({ toml, set, seed, steps });
      this.comparison.value = undefined;
      if (shown?.is_finished && this.running.value) await this.heal_and_check();
      if (shown?.shown_ns) this.clock.seek(shown.shown_ns);
      return true;
    });
  }

  /** Repeats the faults by role with other settings, and shows the run from shortly before the first fault. */
  repeat_with(change: Partial<Setup>): Promise<boolean> {
    return this.in_turn(async () => {
      const { clock } = this;
      if (this.running.value) await this.take(await this.simulator.call("look", {}));
      const shown = clock.cursor.value - clock.began.value;
      const length_ns = this.played_until - clock.began.value;
      const before = clock.film.at(this.played_until).measures;
      await this.restart({ ...this.setup.value, ...change, steps: this.script.steps, roles: this.script.roles, length_ns });
      this.comparison.value = { length_ns, before, after: clock.film.at(clock.head.value).measures };
      clock.seek(Math.min(clock.began.value + shown, (clock.faults[0]?.at_ns ?? 0) - 2 * second));
      void clock.play();
      return true;
    });
  }

  act(...steps: string[]): Promise<boolean> {
    return this.in_turn(async () => {
      await this.return_to_cursor();
      const refusals: string[] = [];
      for (const step of steps) {
        const progress = await this.simulator.call("step", { words: step });
        refusals.push(...progress.refusals.map(worded));
        await this.take(progress);
        this.script = progress;
      }
      this.refusal.value = refusals.join("\n");
      this.comparison.value = undefined;
      return refusals.length === 0;
    });
  }

  /** Heals all faults, lets the clients catch up, and runs the final checks. */
  finish(): Promise<boolean> {
    this.clock.pause();
    return this.in_turn(async () => {
      await this.return_to_cursor();
      await this.heal_and_check();
      return true;
    });
  }

  /** Waits until the simulator has done all that was asked of it. */
  settled(): Promise<unknown> {
    return this.last;
  }

  private async heal_and_check(): Promise<void> {
    this.is_finished = true;
    await this.take(await this.simulator.call("finish", {}));
  }

  /** One action at a time: a `work` between a rewind and its fault would move the fault. */
  private in_turn(action: () => Promise<boolean>): Promise<boolean> {
    this.waiting.value = this.waiting.peek() + 1;
    const done = this.last.then(action).catch((error: unknown) => this.report(error)).finally(() => this.waiting.value--);
    this.last = done;
    return done;
  }

  private async return_to_cursor(): Promise<void> {
    if (!this.clock.is_at_head) this.script = await this.restart({ ...this.setup.value, until_ns: this.clock.cursor.value });
    if (!this.running.value) throw new Refusal(words().run_is_over);
  }

  private async restart(request: Calls["start"][0]): Promise<Progress> {
    this.busy.value = true;
    const progress = await this.simulator.call("start", request).finally(() => (this.busy.value = false));
    batch(() => {
      this.setup.value = { toml: request.toml, set: request.set, seed: request.seed, steps: progress.steps };
      this.is_finished = false;
      this.outcome.value = undefined;
      this.refusal.value = progress.refusals.map(worded).join("\n");
      this.clock.reset(progress.facts, progress.began_ns, progress.now_ns, progress.now_ns);
    });
    await this.take({ ...progress, facts: [] });
    return progress;
  }

  private async take(progress: Progress): Promise<void> {
    const verdict = progress.running ? undefined : await this.simulator.call("verdict", {});
    batch(() => {
      const follows = this.clock.is_at_head;
      this.setup.value = { ...this.setup.value, steps: progress.steps };
      this.running.value = progress.running;
      if (!this.is_finished) this.played_until = progress.now_ns;
      this.outcome.value = verdict && { at_ns: progress.now_ns, verdict };
      this.clock.add(progress.facts, progress.now_ns);
      if (follows) this.clock.seek(progress.now_ns);
    });
  }
}

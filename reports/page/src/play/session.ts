// What the page's panels need of a run that a student can act on: a played one, or a served platform.

import { signal } from "@preact/signals";
import { wire_between } from "../scene/picture";
import { Clock } from "./clock";
import { Refusal, type Verdict } from "./simulator";

export abstract class Session {
  readonly clock = new Clock();
  /** The final verdict, or the latest one of a served platform. The film has the others. */
  readonly outcome = signal<{ at_ns: number; verdict: Verdict } | undefined>(undefined);
  readonly running = signal(false);
  /** How many actions wait for the simulator. */
  readonly waiting = signal(0);
  /** Why the last action had no effect. */
  readonly refusal = signal("");
  /** The simulator is gone. */
  readonly failure = signal("");

  /** Steps of docs/steps.md that take no time. Returns whether all had an effect. */
  abstract act(...steps: string[]): Promise<boolean>;

  toggle_link(one: string, other: string): Promise<boolean> {
    return this.act(`${wire_between(this.clock.picture(), one, other)?.is_cut ? "heal-link" : "cut"} ${one} ${other}`);
  }

  protected report(error: unknown): false {
    const message = error instanceof Error ? error.message : String(error);
    if (error instanceof Refusal) this.refusal.value = message;
    else {
      this.failure.value = message;
      this.clock.pause();
    }
    return false;
  }
}

// Keeps the run and the console of this tab across a reload. Nothing of it outlives the tab.

import { type Terminal, terminal } from "./terminal";
import type { PlayedSession } from "./played_session";
import type { Setup, Shown } from "./simulator";

const key = "logquake.run";

interface Kept {
  /** The link or the scenario with which the page was opened. */
  origin: string;
  setup: Setup;
  shown: Shown;
  terminal: Terminal;
}

/** `origin` returns the present one. */
export function keep_run(session: PlayedSession, origin: () => string): void {
  const keep = () => {
    const kept: Kept = { origin: origin(), setup: session.setup.value, shown: session.shown, terminal: terminal.value };
    try {
      if (kept.setup.toml) sessionStorage.setItem(key, JSON.stringify(kept));
    } catch {
      // A browser may refuse storage, as in a private window.
    }
  };
  addEventListener("pagehide", keep);
  // A phone may discard a hidden tab without another event.
  document.addEventListener("visibilitychange", keep);
}

/** Returns false if this tab has kept no run of that origin. */
export async function restore_run(session: PlayedSession, origin: string): Promise<boolean> {
  let kept: Kept | null = null;
  try {
    kept = JSON.parse(sessionStorage.getItem(key) ?? "null") as Kept | null;
  } catch {
    // See above.
  }
  if (kept?.origin !== origin || !(await session.start(kept.setup, kept.shown))) return false;
  terminal.value = kept.terminal;
  return true;
}

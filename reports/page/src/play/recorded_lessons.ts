// Answers the lessons' calls from recordings, for a browser that cannot run the simulator. ../../record_lessons.mjs makes them.

import { Simulator } from "./simulator";

async function recording(name: string): Promise<string> {
  const response = await fetch(`lessons/${encodeURIComponent(name)}.json`);
  return response.ok ? response.text() : JSON.stringify({ error: `${response.url}: ${response.status}` });
}

/** A run with changes is always that of the lesson's solution. */
export function from_recordings(): Simulator {
  const exchange = (request: string) => {
    const { call, name, set } = JSON.parse(request) as { call: string; name: string; set?: string[] };
    return recording(call === "lessons" ? "all" : `${name}.${call === "lesson" ? "settings" : set?.length ? "solved" : "run"}`);
  };
  return new Simulator(exchange, true);
}

// Records each lesson and its solution into SITE/lessons, for browsers that cannot run the simulator.
//     node record_lessons.mjs SITE
import { mkdirSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";

const site = resolve(process.argv[2]);
const simulator = await (await import(`${site}/logquake.mjs`)).default();

async function call(request) {
  const bytes = new TextEncoder().encode(JSON.stringify(request));
  const place = simulator._logquake_request(bytes.length) >>> 0;
  simulator.HEAPU8.set(bytes, place);
  const start = (await simulator._logquake_reply()) >>> 0;
  const reply = JSON.parse(new TextDecoder().decode(simulator.HEAPU8.subarray(start, simulator.HEAPU8.indexOf(0, start))));
  if (reply.error) throw new Error(`${request.name}: ${reply.error}`);
  return reply;
}

/** Keeps the frames, the faults, and the last events before each station. */
function thinned(run) {
  const events = run.facts.filter((each) => each.kind);
  const kept = new Set(run.sightings.flatMap(({ at_ns }) => events.filter((each) => each.at_ns <= at_ns).slice(-6)));
  return { ...run, facts: run.facts.filter((each) => !each.kind || each.kind === "fault.struck" || kept.has(each)) };
}

mkdirSync(`${site}/lessons`, { recursive: true });
const save = (name, reply) => writeFileSync(`${site}/lessons/${name}.json`, JSON.stringify(reply));
const all = await call({ call: "lessons" });
save("all", all);
for (const { name, solution } of all.lessons) {
  const run = async (set) => thinned(await call({ call: "lesson_run", name, set, facts: true, only_stops: true }));
  save(`${name}.settings`, await call({ call: "lesson", name }));
  save(`${name}.run`, await run([]));
  save(`${name}.solved`, await run(solution));
}

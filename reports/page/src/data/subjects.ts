// What a run tells of things that are no machines: a partition's leader, a group, a task. Each has a state until the next.

import { subject_in_korean } from "./korean";
import type { Run } from "./run";

export interface Phase {
  from: number;
  to: number;
  state: string;
  fact: number;
}
export interface Subject {
  name: string;
  phases: Phase[];
}

/** More changes than that can't be told apart. */
const most_phases = 60;
/** Two partitions of a topic show the pattern. */
const most_alike = 2;

export function subjects_of(run: Run): Subject[] {
  const lanes = new Map<string, { subject: Subject; machine: number }>();
  const templates = run.block.column("fact.state");
  // "server of zookeeper-3" runs there, too.
  const machines = new Map(run.header.machines.map((machine, index) => [machine.name, index]));
  for (let fact = 0; fact < templates.length; fact++) {
    // What only the protocol follows, an offset that moves on, would drown what a person follows.
    if (templates[fact] === 0 || run.level(fact) < 2) continue;
    const name = run.subject(fact);
    if (name === "") continue;
    const is_there = run.header.kinds[run.facts.kind[fact]].ends;
    const machine = is_there ? run.facts.machine[fact] : (machines.get(name.slice(name.lastIndexOf(" ") + 1)) ?? -1);
    const key = `${machine} ${name}`;
    let lane = lanes.get(key);
    if (!lane) {
      lane = { subject: { name, phases: [] }, machine };
      lanes.set(key, lane);
    }
    const { phases } = lane.subject;
    const last = phases.at(-1);
    const state = run.state(fact);
    if (last?.state === state) continue;
    const at = run.facts.at[fact];
    if (last) last.to = at;
    phases.push({ from: at, to: run.end, state, fact });
  }
  for (const { subject, machine } of lanes.values()) if (machine >= 0) end_with_machine(run, subject, machine);
  return without_namesakes([...lanes.values()].map((lane) => lane.subject));
}

/** One thing that moves from machine to machine, such as the controller, is one strip. */
function without_namesakes(subjects: Subject[]): Subject[] {
  const by_name = new Map<string, Subject>();
  const others: Subject[] = [];
  for (const subject of subjects) {
    const known = by_name.get(subject.name);
    const phases = [...(known?.phases ?? []), ...subject.phases].sort((a, b) => a.from - b.from);
    const is_one = phases.every((phase, index) => index === 0 || phases[index - 1].to <= phase.from);
    if (known && is_one) known.phases = phases;
    else if (known) others.push(subject);
    else by_name.set(subject.name, subject);
  }
  return [...by_name.values(), ...others];
}

/** A dead machine serves nobody. */
function end_with_machine(run: Run, subject: Subject, machine: number): void {
  const ends = run.header.machines[machine].spans.filter(([condition]) => condition === "down").map(([, at]) => at);
  for (const phase of subject.phases) phase.to = Math.min(phase.to, ...ends.filter((at) => at > phase.from));
}

/** The words by which people name what the run is about. */
function interest(run: Run): Set<string> {
  const { faults, promises, violations, anomalies, run: about } = run.header;
  const findings = [...violations, ...anomalies];
  const proofs = findings.flatMap((finding) => finding.facts.slice(0, 20)).map((fact) => run.sentence(fact));
  const texts = [
    about.about,
    ...faults.flatMap((fault) => [fault.when, fault.sentence]),
    ...promises.map((one) => one.summary),
    ...findings.map((one) => one.message),
    ...proofs,
  ];
  return new Set(texts.flatMap((text) => text.split(/[^\w.-]+/)));
}

/** What comes behind the sort of thing that it is: "partition orders-0" is orders-0. */
export const short_name = (name: string): string => {
  const own = name.slice(name.indexOf(" ") + 1);
  return own.length > 3 && !own.includes(" ") ? own : name;
};

/** Returns the name that stands before the strip of `subject`. */
export function label_of(run: Run, { name, phases: [{ fact }] }: Subject, language: string): string {
  const field = (key: string): unknown =>
    key === "machine" ? run.header.machines[run.facts.machine[fact]]?.name : run.field(fact, key);
  return (language === "ko" && subject_in_korean(run.kind_name(fact), field)) || short_name(name);
}

/** Those that people speak of first, then those that changed most; of many alike a few. */
export function most_telling(run: Run, subjects: Subject[], limit: number): Subject[] {
  const spoken_of = interest(run);
  const rank = ({ name, phases }: Subject): number => {
    const is_named = spoken_of.has(short_name(name));
    return (is_named ? -1000 : 0) + (/(^| )_/.test(name) ? 500 : 0) + (phases.length > 1 ? -phases.length : 200);
  };
  const alike = new Map<string, number>();
  return subjects
    .filter((subject) => subject.phases.length <= most_phases)
    .map((subject) => ({ subject, rank: rank(subject) }))
    .sort((a, b) => a.rank - b.rank)
    .filter(({ subject }) => {
      const shape = subject.name.replace(/\d+/g, "#");
      alike.set(shape, (alike.get(shape) ?? 0) + 1);
      return alike.get(shape)! <= most_alike;
    })
    .slice(0, limit)
    .map(({ subject }) => subject);
}

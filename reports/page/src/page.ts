// What the reader looks at: everything on the page follows from these values, and the address keeps them.

import { type Signal, computed, signal } from "@preact/signals";
import type { View } from "./data/block";
import { views_of } from "./data/fold";
import { event_in_korean, value_in_korean } from "./data/korean";
import { type Event, type Run, count_until, is_message } from "./data/run";
import { has_word, search, words_of } from "./data/search";
import { type Subject, most_telling, subjects_of } from "./data/subjects";
import { Ways } from "./data/ways";
import { type Scale, clock, steps } from "./picture/scale";

export interface Lane {
  name: string;
  machines: number[];
}

const most_subjects = 6;
/** A tab of its own, beside those of the tools. */
const figures_tab = "figures";
export const scene_tab = "scene";

export type Language = "en" | "ko";

/** A report opens in Korean if its writer or its reader's browser prefers that. */
export const first_language = (run: Run): Language => (run.header.language === "ko" || navigator.language.startsWith("ko") ? "ko" : "en");

/** What two runs side by side have in common: one time line, one pointer, one search. */
function common_look() {
  return {
    /** The part of the time line in view, each end from 0 to 1. */
    window: signal<[number, number]>([0, 1]),
    stepwise: signal(false),
    find: signal(""),
    instant: signal(0),
    /** Where one is on a lesson's tour; -1 before it begins. */
    station: signal(-1),
    tab: signal(""),
    figure: signal(""),
    language: signal<Language>("en"),
    full: signal(false),
    /** Rises when the colours change: canvases have no style sheet. */
    painted: signal(0),
  };
}

export class Page {
  readonly ways: Ways;
  readonly window;
  readonly stepwise;
  readonly find;
  readonly instant;
  readonly station;
  readonly tab;
  readonly figure;
  readonly language;
  readonly full;
  readonly painted;
  readonly selected = signal<Event | null>(null);
  /** The ways that the picture shows: mostly one, several where a proof needs them. */
  readonly followed = signal<readonly number[]>([]);
  /** All machines, in the order of their lanes. */
  readonly order: Signal<number[]>;
  readonly hidden = signal<ReadonlySet<number>>(new Set());
  readonly folded = signal<ReadonlySet<string>>(new Set());
  /** Names of the tabs that have something to show. */
  readonly tabs: string[];
  /** What there are figures of. */
  readonly has_answers: boolean;
  readonly drawn_views: View[];
  /** The event that was selected before, whose tables tell what has changed. */
  before: number | null = null;
  /** The other of two runs that are compared, and when they part. */
  other: Page | null = null;
  parting: number | null = null;
  /** The end of the time line. */
  end: number;

  constructor(
    readonly run: Run,
    look = common_look(),
  ) {
    this.ways = new Ways(run);
    ({
      window: this.window,
      stepwise: this.stepwise,
      find: this.find,
      instant: this.instant,
      station: this.station,
      tab: this.tab,
      figure: this.figure,
      language: this.language,
      full: this.full,
      painted: this.painted,
    } = look);
    this.order = signal(run.header.machines.map((_, index) => index));
    const views = views_of(run);
    this.tabs = views.filter((view) => view.tab).map((view) => view.name);
    this.has_answers = run.messages.answers.some((answer) => answer > 0);
    this.drawn_views = views.filter((view) => view.figure);
    if (this.has_answers || this.drawn_views.length) this.tabs.push(figures_tab);
    const has_scene = /"(partitions|quorums|cards)":\{/.test(run.header.film ?? "");
    if (has_scene) this.tabs.push(scene_tab);
    this.tab.value ||= this.tabs[0] ?? "";
    this.instant.value ||= run.end;
    this.end = run.end;
  }

  readonly matches = computed(() => search(this.run, this.find.value));

  readonly lanes = computed<Lane[]>(() => {
    const lanes: Lane[] = [];
    for (const machine of this.order.value) {
      if (this.hidden.value.has(machine)) continue;
      const { name, group } = this.run.header.machines[machine];
      const folded = this.folded.value.has(group);
      const there = folded && lanes.find((lane) => lane.name === group);
      if (there) there.machines.push(machine);
      else lanes.push({ name: folded ? group : name, machines: [machine] });
    }
    return lanes;
  });

  /** The lane of each machine; -1 for a hidden one. */
  readonly lane_of = computed(() => {
    const found = new Int16Array(this.run.header.machines.length).fill(-1);
    this.lanes.value.forEach((lane, index) => {
      for (const machine of lane.machines) found[machine] = index;
    });
    return found;
  });

  readonly is_shown = computed(() => {
    const matches = this.matches.value;
    const lanes = this.lane_of.value;
    const { from, to } = this.run.messages;
    const machine = this.run.facts.machine;
    return (event: Event): boolean => {
      if (is_message(event)) {
        const row = ~event;
        return lanes[from[row]] >= 0 && lanes[to[row]] >= 0 && (!matches || matches.messages[row] === 1);
      }
      return (machine[event] < 0 || lanes[machine[event]] >= 0) && (!matches || matches.facts[event] === 1);
    };
  });

  /** Partitions, groups and the like, the most telling first; where something is searched for, those that it names. */
  readonly subjects = computed(() => {
    this.all_subjects ??= subjects_of(this.run);
    const words = words_of(this.find.value);
    const named = this.all_subjects.filter(({ name }) => words.some((word) => has_word(name, word)));
    return named.length ? named.slice(0, most_subjects) : most_telling(this.run, this.all_subjects, most_subjects);
  });
  private all_subjects: Subject[] | null = null;

  /** Places in run.events of what the filter and the lanes leave. */
  readonly shown = computed(() => {
    const is_shown = this.is_shown.value;
    const { events } = this.run;
    const found = new Int32Array(events.length);
    let count = 0;
    for (let place = 0; place < events.length; place++) if (is_shown(events[place])) found[count++] = place;
    return found.subarray(0, count);
  });

  /** The facts of all followed ways. */
  readonly stations = computed(() => {
    const [first, ...others] = this.followed.value.map((way) => this.ways.facts(way));
    return others.length ? [...new Set([first, ...others].flat())].sort((a, b) => a - b) : (first ?? []);
  });

  /** What happened in one microsecond stands side by side on the scale of steps. */
  private readonly station_times = computed(() => {
    const times = new Map<number, number>();
    let last = Number.NEGATIVE_INFINITY;
    for (const row of this.stations.value) {
      last = Math.max(this.run.facts.at[row], last + 0.01);
      times.set(row, last);
    }
    return times;
  });
  station_time(row: number): number {
    return this.station_times.value.get(row) ?? this.run.facts.at[row];
  }

  readonly scale = computed<Scale>(() => {
    if (!this.stepwise.value) return clock(this.end);
    const times = this.stations.value.length
      ? [...this.station_times.value.values()]
      : Array.from(this.shown.value, (place) => this.run.times[place]);
    return steps(Float64Array.from(new Set(times)).sort(), this.run.end);
  });

  /** How the run ended, in the reader's language. */
  verdict(): string {
    const { verdict } = this.run.header.run;
    return this.language.value === "ko" ? value_in_korean(verdict) : verdict;
  }

  /** What an event says, in the reader's language where there are words for it, and which language that is. */
  says(event: Event): { text: string; lang: Language } {
    const korean = this.language.value === "ko" && !is_message(event) ? this.korean_sentence(event) : null;
    return korean === null ? { text: this.run.sentence(event), lang: "en" } : { text: korean, lang: "ko" };
  }

  private korean_sentence(fact: number): string | null {
    const { run } = this;
    const kind = run.kind_name(fact);
    const fault = kind === "fault.struck" ? run.header.faults.find((each) => each.fact === fact) : undefined;
    return fault?.ko ?? event_in_korean(kind, (name) => run.field(fact, name));
  }

  /** What had happened by the chosen instant: all facts before this row. */
  readonly facts_until = computed(() => {
    const event = this.selected.value;
    if (event !== null && !is_message(event)) return event + 1;
    if (event !== null) return count_until(this.run.facts.id, this.run.id(event));
    return count_until(this.run.facts.at, this.instant.value);
  });

  select(event: Event | null, at = event === null ? this.instant.value : this.run.at(event)): void {
    this.before = this.facts_until.peek();
    if (this.other) {
      this.other.before = this.other.facts_until.peek();
      this.other.selected.value = null;
    }
    this.selected.value = event;
    this.instant.value = at;
    this.reveal(at);
  }

  /** Moves the picture only as far as needed. */
  reveal(at: number): void {
    const [from, to] = this.window.value;
    const place = this.scale.value.place(at);
    if (place >= from && place <= to) return;
    const half = (to - from) / 2;
    this.look(place - half, place + half);
  }

  look(from: number, to: number): void {
    const span = Math.min(1, Math.max(to - from, this.least_span()));
    const start = Math.min(1 - span, Math.max(0, (from + to - span) / 2));
    this.window.value = [start, start + span];
  }
  private least_span(): number {
    const { steps } = this.scale.value;
    return steps ? Math.min(1, 3 / (steps.length + 1)) : Math.min(1, 20 / this.end);
  }

  look_at(from: number, to: number): void {
    this.look(this.scale.value.place(from), this.scale.value.place(to));
  }

  zoom(factor: number, around = this.scale.value.place(this.instant.value)): void {
    const [from, to] = this.window.value;
    const middle = around < from || around > to ? (from + to) / 2 : around;
    this.look(middle - (middle - from) * factor, middle + (to - middle) * factor);
  }
  pan(share: number): void {
    const [from, to] = this.window.value;
    this.look(from + (to - from) * share, to + (to - from) * share);
  }

  /** Puts a lane where another stands; that one makes room towards where the first came from. */
  move_lane(lane: Lane, target: Lane): void {
    const order = this.order.value;
    const is_later = order.indexOf(target.machines[0]) > order.indexOf(lane.machines[0]);
    const rest = order.filter((machine) => !lane.machines.includes(machine));
    const place = is_later ? rest.indexOf(target.machines.at(-1)!) + 1 : rest.indexOf(target.machines[0]);
    this.order.value = [...rest.slice(0, place), ...lane.machines, ...rest.slice(place)];
  }

  /** Close enough to read the names of messages around the chosen event. */
  fit(): void {
    const way = this.stations.value;
    if (way.length > 1) {
      const from = this.run.facts.at[way[0]];
      const to = this.run.facts.at[way.at(-1)!];
      const margin = (to - from) / 20 + 1000;
      this.look_at(from - margin, to + margin);
      return;
    }
    const { times } = this.run;
    const middle = count_until(times, this.instant.value);
    const around = 30;
    const at = this.instant.value;
    const reach = Math.max(
      at - times[Math.max(0, middle - around)],
      times[Math.min(times.length - 1, middle + around)] - at,
      100,
    );
    this.look_at(at - Math.min(reach, 2e6), at + Math.min(reach, 2e6));
  }

  set_stepwise(stepwise: boolean): void {
    const [from, to] = this.window.value.map((place) => this.scale.value.at(place));
    this.stepwise.value = stepwise;
    if (stepwise && this.stations.value.length) this.look(0, 1);
    else this.look_at(from, to);
  }

  /** None leaves them. */
  follow(...ways: number[]): void {
    this.followed.value = ways;
    if (ways.length === 0) {
      if (this.stepwise.value) this.set_stepwise(false);
      return;
    }
    this.stepwise.value = true;
    this.look(0, 1);
    const stations = this.stations.value;
    if (!stations.includes(this.selected.value ?? -1)) this.select(stations[0]);
  }

  /** The next event, forwards or backwards, that the filter leaves and `fits` takes. */
  neighbour(direction: 1 | -1, fits: (event: Event) => boolean = () => true): Event | null {
    const { events, times } = this.run;
    const chosen = this.selected.value;
    const is_shown = this.is_shown.value;
    let place =
      chosen === null ? count_until(times, this.instant.value) - (direction > 0 ? 1 : 0) : this.run.position(chosen);
    for (place += direction; place >= 0 && place < events.length; place += direction) {
      if (is_shown(events[place]) && fits(events[place])) return events[place];
    }
    return null;
  }
}

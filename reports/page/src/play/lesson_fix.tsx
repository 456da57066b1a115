// A lesson's last two stages: change the settings, check them with several seeds, and see what they cost.

import { useRef, useState } from "preact/hooks";
import { Marked } from "../panels/marked";
import { Film } from "../scene/film";
import { in_language } from "../scene/parts";
import { filled_with } from "../scene/words";
import type { Lesson, LessonRun, LessonSettings, Simulator } from "./simulator";
import type { LessonProgress } from "./storage";
import { Harms, details_of } from "./verdict_panel";
import { type Words, duration_text, language, said, words } from "./words";

interface Outcome {
  /** With the lesson's seed if all passed, otherwise the first that failed. */
  run: LessonRun;
  seed: number;
}

function counts_of({ facts, now_ns }: LessonRun): { nodes: number; records_written: number } {
  const film = new Film();
  for (const each of facts) if ("changes" in each) film.add(each);
  const { nodes, partitions } = film.at(now_ns);
  return { nodes: nodes.size, records_written: [...partitions.values()].reduce((sum, { high_watermark }) => sum + high_watermark, 0) };
}

function Cost({ before, after }: { before: LessonRun; after: LessonRun }) {
  const text = words();
  const [was, is] = [counts_of(before), counts_of(after)];
  const rows = [
    ...after.prices.map((price) => ({ name: price.measure, was: price.before_ns, is: price.after_ns, print: duration_text })),
    ...(["nodes", "records_written"] as const).map((name) => ({ name, was: was[name], is: is[name], print: (count: number) => count.toLocaleString("en") })),
  ].filter((row) => row.was + row.is > 0);
  return (
    <>
      <table id="cost">
        <caption>{text.cost}</caption>
        <tr>
          <td />
          <th>{text.before}</th>
          <th>{text.after}</th>
        </tr>
        {rows.map((row) => (
          <tr class={row.is > 1.1 * row.was ? "warn" : ""}>
            <th>{text[row.name as keyof Words] ?? row.name}</th>
            <td>{row.print(row.was)}</td>
            <td>{row.print(row.is) + (row.is > 1.1 * row.was ? " ▲" : "")}</td>
          </tr>
        ))}
      </table>
      <p class="soft">{text.cost_about}</p>
    </>
  );
}

/** In the lesson's own words, where it has some. */
export function Failure({ run: { notes, verdict } }: { run: LessonRun }) {
  if (notes.length > 0) return <p><Marked text={said(notes[0])} /></p>;
  if (verdict.harms.length > 0) return <Harms verdict={verdict} is_whole={false} />;
  return <p>{details_of(verdict)[0] ?? verdict.headline}</p>;
}

interface Props {
  simulator: Simulator;
  lesson: Lesson;
  settings: LessonSettings;
  unchanged: LessonRun;
  progress: LessonProgress;
  note(progress: LessonProgress): void;
  show(run: LessonRun): void;
}

export function LessonFix({ simulator, lesson, settings, unchanged, progress, note, show }: Props) {
  const text = words();
  const form = useRef<HTMLFormElement>(null);
  const [status, set_status] = useState("");
  const [is_checking, set_checking] = useState(false);
  const [outcome, set_outcome] = useState<Outcome | null>(null);
  const [shows_solution, show_solution] = useState(false);

  const seeds = simulator.is_recorded ? 1 : lesson.seeds;
  const needs_editor = settings.fields.some((each) => each.is_table);
  const owner_of = ({ owner }: LessonSettings["fields"][number]) => in_language(language.value, owner);
  const changes = () => {
    const data = new FormData(form.current!);
    const value = (name: string) => String(data.get(name)).replaceAll("\r\n", "\n");
    if (needs_editor) return { toml: value("toml"), set: [] };
    const changed = settings.fields.filter((each) => value(each.path).trim() !== each.value.trim());
    return { set: changed.map(({ path, is_list }) => `${path}=${is_list ? JSON.stringify(value(path).split("\n").filter((line) => line.trim())) : value(path)}`) };
  };
  const check_seeds = async (attempt: { toml?: string; set: string[] }): Promise<Outcome | null> => {
    const run = (seed_offset: number, facts: boolean) => simulator.call("lesson_run", { name: lesson.name, ...attempt, seed_offset, facts });
    let first: LessonRun | undefined;
    for (let offset = 0; offset < seeds && form.current; offset++) {
      set_status(filled_with(text.seed_of, offset + 1, seeds));
      const done = await run(offset, offset === 0);
      if (done.changes.length === 0) return null;
      if (done.verdict.name !== "passed") return { run: offset === 0 ? done : await run(offset, true), seed: settings.seed + offset };
      first ??= done;
    }
    return form.current && { run: first!, seed: settings.seed };
  };
  const check = async (attempt: { toml?: string; set: string[] }, counts: boolean) => {
    set_checking(true);
    set_outcome(null);
    try {
      const found = await check_seeds(attempt);
      set_status(found ? "" : text.nothing_changed);
      if (!found) return;
      set_outcome(found);
      show(found.run);
      if (counts) note({ attempts: (progress.attempts ?? 0) + 1, is_solved: progress.is_solved || found.run.verdict.name === "passed" });
    } catch (error) {
      set_status((error as Error).message);
    } finally {
      set_checking(false);
    }
  };
  const has_passed = outcome?.run.verdict.name === "passed";
  return (
    <section class="panel" id="fix">
      <h2>3 · {text.repair}</h2>
      <p>
        <Marked text={said(lesson.task)} />
      </p>
      <form ref={form} onSubmit={(event) => (event.preventDefault(), void check(changes(), true))}>
        {simulator.is_recorded ? (
          <p class="soft">{text.only_solution}</p>
        ) : needs_editor ? (
          <label>
            {filled_with(text.only_these, settings.fields.map((each) => (each.name ? `${each.name} (${owner_of(each)})` : owner_of(each))).join(", "))}
            <textarea name="toml" rows={16} spellcheck={false} defaultValue={settings.toml} />
          </label>
        ) : (
          settings.fields.map((each) => (
            <label key={each.path}>
              <code>{each.name}</code> <small class="soft">{owner_of(each)}{each.is_list && ` · ${text.one_per_line}`}</small>
              {each.value.length > 40 || each.value.includes("\n") ? (
                <textarea name={each.path} rows={Math.min(12, each.value.split("\n").length + 2)} spellcheck={false} defaultValue={each.value} />
              ) : (
                <input name={each.path} spellcheck={false} autocapitalize="off" defaultValue={each.value} />
              )}
            </label>
          ))
        )}
        <details id="hint">
          <summary>{text.hint}</summary>
          <Marked text={said(lesson.hint)} />
        </details>
        <div class="line">
          {!simulator.is_recorded && <button type="submit" id="check" class="primary" disabled={is_checking}>4 · {text.check}</button>}
          {(Boolean(progress.attempts) || simulator.is_recorded) && (
            <button type="button" id="solution" disabled={is_checking} onClick={() => (show_solution(true), void check({ set: lesson.solution }, false))}>
              {text.solution}
            </button>
          )}
        </div>
      </form>
      {shows_solution && <pre>{lesson.solution.join("\n")}</pre>}
      <div id="outcome" role="status">
        <p class="status">{status}</p>
        {outcome && !has_passed && (
          <>
            <p class="bad">{filled_with(text.not_yet, outcome.seed)}</p>
            <Failure run={outcome.run} />
          </>
        )}
        {outcome && has_passed && <p class="good">{simulator.is_recorded ? text.passed : filled_with(text.passes, seeds)}</p>}
        {outcome && <p class="soft">{text.own_run}</p>}
      </div>
      {outcome && has_passed && <Cost before={unchanged} after={outcome.run} />}
      {(progress.is_solved || shows_solution) && (
        <p id="why">
          <b>{text.why}:</b> <Marked text={said(lesson.why)} />
        </p>
      )}
    </section>
  );
}

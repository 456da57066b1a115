// One lesson: predict, watch, fix, check. Each stage appears only when the one before it is done.

import { useEffect, useMemo, useState } from "preact/hooks";
import { Marked } from "../panels/marked";
import { type Subject, second } from "../scene/picture";
import { SceneView } from "../scene/scene_view";
import { filled_with } from "../scene/words";
import { Clock } from "./clock";
import { EventList } from "./event_list";
import { Failure, LessonFix } from "./lesson_fix";
import type { Lesson, LessonRun, LessonSettings, Simulator } from "./simulator";
import { type LessonProgress, progress_of, store_progress } from "./storage";
import { TimeBar } from "./time_bar";
import { language, said, words } from "./words";

/** The tab is that of the last station that the clock has passed. */
function Picture({ clock, lesson, run }: { clock: Clock; lesson: Lesson; run: LessonRun }) {
  const station = run.sightings.findLast(({ at_ns }) => at_ns <= clock.cursor.value)?.station;
  const subject: Subject | undefined = (station === undefined ? lesson.picture : lesson.stations[station].picture) || undefined;
  return (
    <section class="panel stage">
      <TimeBar clock={clock} />
      <SceneView picture={clock.picture()} now_ns={clock.cursor.value} language={language.value} preferred={subject} />
    </section>
  );
}

/** Several stations may share the latest instant. */
function Narration({ lesson, sightings }: { lesson: Lesson; sightings: LessonRun["sightings"] }) {
  return (
    <ol id="stations" aria-live="polite">
      {sightings.map(({ station, at_ns }, index) => (
        <li key={station} value={index + 1} class={at_ns < sightings.at(-1)!.at_ns ? "earlier" : ""}><Marked text={said(lesson.stations[station])} /></li>
      ))}
    </ol>
  );
}

/** The narration and the picture then share the screen. */
function show_on_phone(): void {
  if (matchMedia("(max-width: 1000px)").matches) document.getElementById("watch")?.scrollIntoView();
}

function Tour({ clock, lesson, run, finish }: { clock: Clock; lesson: Lesson; run: LessonRun; finish?: () => void }) {
  const text = words();
  const passed = run.sightings.filter(({ at_ns }) => at_ns <= clock.cursor.value);
  const next = run.sightings[passed.length];
  const go_on = () => {
    clock.seek(Math.max(clock.cursor.value, next.at_ns - 1.5 * second * clock.speed.value));
    void clock.play();
    show_on_phone();
  };
  // The run may also reach a station by itself. The picture appears with this panel, so that waits for a frame.
  useEffect(() => void (finish && requestAnimationFrame(show_on_phone)), [passed.length]);
  return (
    <>
      {passed.length === 0 && <p class="soft">{text.watch_about}</p>}
      <Narration lesson={lesson} sightings={passed} />
      {next && (
        <button type="button" id="next-station" class={finish ? "primary" : ""} onClick={go_on}>
          {text.next_station} ({filled_with(text.station_of, passed.length + 1, run.sightings.length)})
        </button>
      )}
      {!next && finish && <button type="button" id="result" class="primary" onClick={finish}>{text.show_result}</button>}
    </>
  );
}

function Question({ lesson, progress, answer }: { lesson: Lesson; progress: LessonProgress; answer(index: number): void }) {
  const text = words();
  const given = lesson.answers[progress.answer ?? -1];
  const right = lesson.answers.find((each) => each.right)!;
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    answer(Number(new FormData(event.currentTarget as HTMLFormElement).get("answer")));
  };
  return (
    <section class="panel" id="question">
      <h2>1 · {text.predict}</h2>
      <p class="question"><Marked text={said(lesson.question)} /></p>
      {!given && (
        <form onSubmit={submit}>
          {lesson.answers.map((each, index) => (
            <label class="answer">
              <input type="radio" name="answer" value={index} required /> <span><Marked text={said(each)} /></span>
            </label>
          ))}
          <button type="submit" id="predict" class="primary">{text.lock_in}</button>
        </form>
      )}
      {given && !progress.has_watched && <p>→ <Marked text={said(given)} /></p>}
      {given && progress.has_watched && given !== right && <p><b class="bad">{text.wrong}</b> <Marked text={said(given)} /></p>}
      {given && progress.has_watched && <p><b class="good">{given === right ? text.right : text.right_answer}</b> <Marked text={said(right)} /></p>}
    </section>
  );
}

export function LessonPage({ simulator, lesson, next }: { simulator: Simulator; lesson: Lesson; next?: Lesson }) {
  const text = words();
  const clock = useMemo(() => new Clock(), []);
  const [progress, set_progress] = useState(() => progress_of(lesson.name));
  const [loaded, set_loaded] = useState<{ run: LessonRun; settings: LessonSettings } | null>(null);
  const [shown, set_shown] = useState<LessonRun | null>(null);
  const [failure, set_failure] = useState("");
  const note = (change: LessonProgress) => {
    const changed = { ...progress, ...change };
    store_progress(lesson.name, changed);
    set_progress(changed);
  };
  // The lesson's own run begins before its first station. A student's run opens at its outcome.
  const show = (run: LessonRun) => {
    const is_own = run.changes.length > 0;
    clock.pause();
    clock.stops = is_own ? [] : run.sightings.map(({ at_ns }) => at_ns);
    clock.reset(run.facts, run.began_ns, run.now_ns, is_own ? run.now_ns : (clock.stops[0] ?? 0) - 3 * second);
    set_shown(run);
  };
  useEffect(() => {
    // While the student reads the question.
    const { name } = lesson;
    Promise.all([simulator.call("lesson_run", { name, set: [], seed_offset: 0, facts: true }), simulator.call("lesson", { name })]).then(
      ([run, settings]) => (show(run), set_loaded({ run, settings })),
      (error: Error) => set_failure(error.message),
    );
    return () => clock.pause();
  }, []);
  const has_answered = progress.answer !== undefined;
  return (
    <>
      <div class="toolbar">
        <a href="#lessons">← {text.all_lessons}</a>
        <p class="suggestion"><b>{filled_with(text.lesson, lesson.number)}</b> · {said(lesson.track)}</p>
        {next && <a href={`#lesson=${next.number}`}>{text.next_lesson} →</a>}
      </div>
      <div class="columns lesson">
        <div>
          <Question lesson={lesson} progress={progress} answer={(answer) => note({ answer })} />
          {has_answered && !loaded && <p class={failure ? "bad" : "soft"} role="status">{failure || text.simulating}</p>}
          {has_answered && loaded && (
            <section class="panel" id="watch">
              <h2>2 · {text.watch}</h2>
              {shown === loaded.run && <Tour clock={clock} lesson={lesson} run={loaded.run} finish={progress.has_watched ? undefined : () => (note({ has_watched: true }), clock.seek(clock.head.value))} />}
              {shown !== loaded.run && (
                <>
                  <Narration lesson={lesson} sightings={loaded.run.sightings} />
                  <button type="button" id="watch-again" onClick={() => show(loaded.run)}>{text.watch_again}</button>
                </>
              )}
              {progress.has_watched && <Failure run={loaded.run} />}
            </section>
          )}
          {loaded && progress.has_watched && (
            <LessonFix simulator={simulator} lesson={lesson} settings={loaded.settings} unchanged={loaded.run} progress={progress} note={note} show={show} />
          )}
        </div>
        {has_answered && shown && (
          <div class="follows">
            <Picture clock={clock} lesson={lesson} run={shown === loaded?.run ? shown : { ...shown, sightings: [] }} />
            <EventList clock={clock} />
          </div>
        )}
      </div>
    </>
  );
}

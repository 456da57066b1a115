// The playground's page. transport.json says where the simulator is: in a worker, behind `logquake play`, or served.

import { signal } from "@preact/signals";
import { type ComponentChildren, render } from "preact";
import { Marked } from "../panels/marked";
import { filled_with } from "../scene/words";
import { keep_run, restore_run } from "./kept_run";
import { Lessons } from "./lesson_list";
import { PlayedSession } from "./played_session";
import { PlaygroundPage, start_preset } from "./playground_page";
import { presets } from "./presets";
import { from_recordings } from "./recorded_lessons";
import { ServedPage } from "./served_page";
import { ServedSession } from "./served_session";
import type { Session } from "./session";
import { Refusal, type Simulator, can_run_worker, in_worker, over_http } from "./simulator";
import { store, stored } from "./storage";
import { switch_language, words } from "./words";

const address = signal(location.hash);
const notice = signal("");
const is_in_site = signal(false); // Only the static site has the manual beside this page.
const shows_lessons = (): boolean => address.value.startsWith("#lesson");

function set_theme(theme: string): void {
  document.documentElement.dataset.theme = theme;
}

function Shell({ session, has_lessons, children }: { session?: Session; has_lessons?: boolean; children: ComponentChildren }) {
  const text = words();
  const switch_theme = () => {
    set_theme(document.documentElement.dataset.theme === "dark" ? "light" : "dark");
    store("theme", document.documentElement.dataset.theme!);
  };
  return (
    <>
      <header>
        <h1>logquake</h1>
        <nav aria-label={text.pages}>
          {has_lessons && <a href="#" aria-current={shows_lessons() ? undefined : "page"}>{text.playground}</a>}
          {has_lessons && <a href="#lessons" id="lessons" aria-current={shows_lessons() ? "page" : undefined}>{text.lessons}</a>}
          {is_in_site.value && <a href="manual/index.html" id="manual">{text.manual}</a>}
        </nav>
        <button type="button" id="language" onClick={switch_language}>{text.language}</button>
        <button type="button" id="theme" aria-label={text.theme} title={text.theme} onClick={switch_theme}>◐</button>
      </header>
      <main>
        {session?.failure.value && <p class="notice bad" id="failure" role="alert">{filled_with(text.failure, session.failure.value)}</p>}
        {notice.value && <p class="notice warn" id="notice" role="alert">{notice.value}</p>}
        {children}
      </main>
    </>
  );
}

function lesson_number(): number | undefined {
  const number = /^#lesson=(\d+)$/.exec(address.value)?.[1];
  return number === undefined ? undefined : Number(number);
}

function Played({ session, simulator }: { session: PlayedSession; simulator: Simulator }) {
  return (
    <Shell session={session} has_lessons>
      {shows_lessons() ? (
        <Lessons simulator={simulator} number={lesson_number()} />
      ) : session.clock.head.value > 0 || session.outcome.value ? (
        <PlaygroundPage session={session} simulator={simulator} />
      ) : (
        <p class="notice">{session.refusal.value || words().loading}</p>
      )}
    </Shell>
  );
}

function OldBrowser({ simulator }: { simulator: Simulator }) {
  return (
    <Shell>
      {lesson_number() === undefined && <p class="notice" id="old-browser" role="alert"><Marked text={words().old_browser} /></p>}
      <Lessons simulator={simulator} number={lesson_number()} />
    </Shell>
  );
}

/** A link's run opens paused at its sender's instant. Returns false for a link that is refused. */
async function open_link(session: PlayedSession, simulator: Simulator): Promise<boolean> {
  session.clock.pause();
  try {
    const opened = await simulator.call("open", { link: location.hash });
    const { version, logquake } = opened;
    notice.value = version === logquake ? "" : filled_with(words().other_version, version, logquake);
    if (await session.start(opened, opened)) return true;
    notice.value = session.refusal.value;
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    notice.value = error.message;
  }
  return false;
}

/** The link or the scenario from which the present run comes. */
let run_origin = "";

async function follow_address(session: PlayedSession, simulator: Simulator): Promise<void> {
  notice.value = "";
  if (shows_lessons()) return session.clock.pause();
  const has_run = session.setup.value.toml !== "";
  if (location.hash.startsWith("#run=")) {
    const is_open = (!has_run && (await restore_run(session, location.hash))) || (await open_link(session, simulator));
    if (is_open) return void (run_origin = location.hash);
  }
  if (has_run) return;
  const first = await simulator.call("hello", {});
  run_origin = JSON.stringify([first.logquake, first.toml, first.set, first.seed]);
  if (await restore_run(session, run_origin)) return;
  if (!first.toml) return start_preset(session, presets[0]);
  if (await session.start(first)) void session.clock.play();
}

async function open(root: HTMLElement): Promise<void> {
  const transport = (await (await fetch("transport.json")).json()) as "worker" | "http" | "served";
  root.replaceChildren();
  is_in_site.value = transport === "worker";
  if (transport === "served") {
    const session = new ServedSession();
    return render(<Shell session={session}><ServedPage session={session} /></Shell>, root);
  }
  addEventListener("hashchange", () => (address.value = location.hash));
  if (transport === "worker" && !can_run_worker()) return render(<OldBrowser simulator={from_recordings()} />, root);
  const simulator = transport === "worker" ? in_worker() : over_http();
  const session = new PlayedSession(simulator);
  keep_run(session, () => run_origin);
  const follow = () => follow_address(session, simulator).catch((error: Error) => (session.failure.value = error.message));
  addEventListener("hashchange", () => void follow());
  render(<Played session={session} simulator={simulator} />, root);
  await follow();
}

set_theme(stored("theme") ?? (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light"));
void open(document.getElementById("root")!);

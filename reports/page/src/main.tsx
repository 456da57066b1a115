// The picture of a run. The page is complete without it; this adds what can be zoomed, searched and followed.

import { effect } from "@preact/signals";
import { render } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { keep_address, read_address } from "./address";
import { Block, known_version } from "./data/block";
import { Run } from "./data/run";
import { link_document } from "./document";
import { listen_to_keys } from "./keys";
import { Page, first_language } from "./page";
import { compare } from "./pair";
import { Chosen, Events, Help, LessonBar, Picture, Tables, Toolbar, TourBar, Way } from "./panels";
import { Tour } from "./tour";
import { words_in } from "./words";

function App({ pages, root }: { pages: Page[]; root: HTMLElement }) {
  const [active, set_active] = useState(0);
  const page = pages[active];
  const { lesson } = pages[0].run.header;
  const search = useRef<HTMLInputElement>(null);
  const dialog = useRef<HTMLDialogElement>(null);
  const help = () => dialog.current!.showModal();
  const tour = useMemo(() => new Tour(pages, set_active), [pages]);
  useEffect(() => {
    const step = lesson ? (direction: 1 | -1) => tour.step(direction) : undefined;
    return listen_to_keys(page, root, { search: () => search.current!.focus(), help, step });
  }, [page]);
  return (
    <>
      <h2 class="unseen">{words_in(page.language.value).picture}</h2>
      {lesson && <LessonBar page={pages[0]} lesson={lesson} />}
      <Toolbar page={page} search={search} help={help} />
      <Picture pages={pages} active={active} activate={set_active}>
        {lesson && <TourBar tour={tour} />}
      </Picture>
      <Tables page={page} />
      <aside>
        <Chosen page={page} />
        {page.followed.value.length ? <Way page={page} /> : <Events page={page} />}
      </aside>
      <Help page={page} dialog={dialog} />
    </>
  );
}

/** Where a reader begins: with a lesson's whole day, at what broke, at the first fault, else with the whole run. */
function begin(page: Page): void {
  const { violations, faults, lesson } = page.run.header;
  page.language.value = first_language(page.run);
  if (lesson) return;
  const proof = violations[0]?.facts.at(-1);
  if (proof !== undefined) page.select(proof);
  else if (faults[0]) page.select(faults[0].fact >= 0 ? faults[0].fact : null, faults[0].at);
}

async function read(element: HTMLElement): Promise<Run> {
  const block = await Block.open(element.textContent ?? "");
  if (block.header.version !== known_version)
    throw new Error(`version ${block.header.version} of the run's format is not known`);
  return new Run(block);
}

async function open(): Promise<void> {
  const root = document.getElementById("picture");
  const text = document.getElementById("run");
  if (!root || !text) throw new Error("this page carries no run");
  performance.mark("begun");
  const page = new Page(await read(text));
  const pages = [page];
  const other = document.getElementById("other-run");
  if (other) {
    pages.push(new Page(await read(other), page));
    compare(page, pages[1]);
  }
  performance.mark("read");
  // A run that a failure ended at once would be a dot beside one that went on.
  const shorter = Math.min(...pages.map(({ run }) => run.end));
  if (shorter * 20 < page.end) page.look_at(0, shorter * 1.3);
  begin(page);
  if (location.hash.includes("=")) read_address(page, location.hash);
  page.before = null;
  effect(() => {
    root.lang = page.language.value;
    root.classList.toggle("full", page.full.value);
  });
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => page.painted.value++);
  root.classList.add("open");
  document.documentElement.classList.add("with-picture");
  render(<App pages={pages} root={root} />, root);
  link_document(page, root);
  keep_address(page);
  performance.mark("built");
}

const ready = (how: "yes" | "no") => {
  document.documentElement.dataset.ready = how;
};

open().then(
  () => requestAnimationFrame(() => requestAnimationFrame(() => ready("yes"))),
  (error: unknown) => {
    const root = document.getElementById("picture");
    if (root) {
      const note = document.createElement("p");
      note.className = "soft";
      note.textContent = `${words_in("en").cannot_open} (${error instanceof Error ? error.message : String(error)})`;
      root.replaceChildren(note);
    }
    ready("no");
  },
);

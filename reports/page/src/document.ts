// Ties the static part of the page to the picture: what tells of a fact leads there, and headings follow the language.

import { effect } from "@preact/signals";
import type { Finding } from "./data/block";
import type { Language, Page } from "./page";
import { translate_document } from "./translated";
import { words_in } from "./words";

/** More at once can't be told apart. */
const most_ways = 4;

export function link_document(page: Page, root: HTMLElement): void {
  const { header, facts } = page.run;
  const show = (deed: () => void) => () => {
    deed();
    root.scrollIntoView({ block: "start" });
    root.querySelector<HTMLElement>(".list")?.focus({ preventScroll: true });
  };
  const add = (element: Element, deed: () => void) => {
    const button = document.createElement("button");
    button.type = "button";
    button.className = "to-picture";
    button.addEventListener("click", show(deed));
    element.append(button);
  };
  const choose = (fact: number) => {
    page.follow();
    page.select(fact);
    page.fit();
  };
  for (const element of document.querySelectorAll<HTMLElement>("[data-fact]")) {
    const fact = Number(element.dataset.fact);
    if (fact >= 0 && fact < facts.at.length)
      time_button(element)?.addEventListener(
        "click",
        show(() => choose(fact)),
      );
  }
  // The static lists stand in the order of the header, may end earlier, and say where they leave some out.
  const link_findings = (elements: Iterable<Element>, findings: Finding[]) => {
    [...elements].slice(0, findings.length).forEach((element, index) => {
      const finding = element.closest<HTMLElement>("[data-finding]")?.dataset.finding ?? index;
      const { ways, facts: proof } = findings[Number(finding)];
      if (ways?.length) add(element, () => page.follow(...ways.slice(0, most_ways)));
      else if (proof.length) add(element, () => choose(proof.at(-1)!));
    });
  };
  link_findings(document.querySelectorAll("article.violation > h3"), header.violations);
  link_findings(document.querySelectorAll("#anomalies + ul > li"), header.anomalies);

  open_clauses_beside();
  offer_files(page);
  // What scrolls must be reached by keys.
  for (const box of document.querySelectorAll<HTMLElement>(".drawing, .wide"))
    if (box.scrollWidth > box.clientWidth) box.tabIndex = 0;

  translate_document(page);
  offer_language(page);
  effect(() => {
    const language = page.language.value;
    for (const button of document.querySelectorAll<HTMLElement>("button.time")) button.title = words_in(language).show;
    for (const button of document.querySelectorAll<HTMLElement>(".to-picture")) {
      button.textContent = words_in(language).show;
      button.lang = language;
    }
  });
}

function offer_language(page: Page): void {
  const button = document.createElement("button");
  button.type = "button";
  button.className = "take";
  button.id = "language";
  effect(() => {
    button.textContent = words_in(page.language.value).language;
    button.lang = page.language.value === "en" ? "ko" : "en";
  });
  button.addEventListener("click", () => (page.language.value = button.lang as Language));
  document.querySelector("main")!.prepend(button);
}

/** The time that an element tells becomes a button. */
function time_button(element: HTMLElement): HTMLButtonElement | null {
  const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const text = texts.currentNode as Text;
    const time = /\d+\.\d+ ?s/.exec(text.data);
    if (!time) continue;
    const rest = text.splitText(time.index);
    rest.data = rest.data.slice(time[0].length);
    const button = document.createElement("button");
    button.type = "button";
    button.className = "time";
    button.textContent = time[0];
    rest.before(button);
    return button;
  }
  return null;
}

/** The scenario's files, to be taken along. */
function offer_files(page: Page): void {
  for (const file of document.querySelectorAll<HTMLElement>("[data-file]")) {
    const text = file.querySelector("pre");
    if (!text) continue;
    const content = text.textContent;
    text.tabIndex = 0; // it scrolls
    const add = (deed: (button: HTMLButtonElement) => void, word: "copy" | "save") => {
      const button = document.createElement("button");
      button.type = "button";
      button.className = "take";
      button.addEventListener("click", () => deed(button));
      effect(() => {
        button.textContent = words_in(page.language.value)[word];
        button.lang = page.language.value;
      });
      text.before(button);
    };
    add((button) => {
      navigator.clipboard.writeText(content).then(
        () => (button.textContent = words_in(page.language.value).copied),
        () => getSelection()?.selectAllChildren(text),
      );
    }, "copy");
    add(() => {
      const link = document.createElement("a");
      link.href = URL.createObjectURL(new Blob([content], { type: "text/plain" }));
      link.download = file.dataset.file!;
      link.click();
      URL.revokeObjectURL(link.href);
    }, "save");
  }
}

/** The text of a clause opens where it is cited, instead of at the end of the page. */
function open_clauses_beside(): void {
  const dialog = document.createElement("dialog");
  dialog.className = "clause-text card";
  dialog.addEventListener("click", (event) => event.target === dialog && dialog.close());
  document.body.append(dialog);
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a.clause[href^="#"]')) {
    const text = document.getElementById(decodeURIComponent(link.hash.slice(1)));
    if (!text) continue;
    link.addEventListener("click", (event) => {
      event.preventDefault();
      const close = document.createElement("button");
      close.textContent = "✕";
      close.ariaLabel = "Close";
      close.addEventListener("click", () => dialog.close());
      const title = document.createElement("h3");
      const [summary, ...rest] = [...text.children].map((part) => part.cloneNode(true));
      title.append(...summary.childNodes);
      dialog.replaceChildren(close, title, ...rest);
      dialog.ariaLabel = link.textContent;
      dialog.showModal();
    });
  }
}

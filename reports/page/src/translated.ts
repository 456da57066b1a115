// The static part of the page in the reader's language: the sentences of trace events, and the elements with `data-ko`.

import { effect } from "@preact/signals";
import { count_until } from "./data/run";
import type { Page } from "./page";

interface Translated {
  text: Text;
  english: string;
  korean: string;
}

/** The fact that an element tells of; -1 for none. */
function fact_of(element: HTMLElement, page: Page): number {
  if (element.dataset.fact) return Number(element.dataset.fact);
  // Rows of the table of facts begin with the number of theirs.
  const id = Number(element.firstElementChild?.textContent);
  const row = count_until(page.run.facts.id, id) - 1;
  return page.run.facts.id[row] === id ? row : -1;
}

/** Where an element says what its fact says. */
function sentence_in(element: HTMLElement): ChildNode | null {
  if (element.matches("#facts tr")) return element.lastElementChild!.firstChild;
  const said = element.querySelector(".said");
  return said ? said.firstChild : element.lastChild;
}

function translations(page: Page): Translated[] {
  const found = new Map<Text, Translated>();
  const add = (text: Text, korean: string | null) => {
    const inner = text.data.trim();
    if (korean !== null && korean !== inner)
      found.set(text, { text, english: text.data, korean: text.data.replace(inner, () => korean) });
  };
  for (const element of document.querySelectorAll<HTMLElement>("li[data-fact], #facts tbody tr")) {
    const fact = fact_of(element, page);
    const text = sentence_in(element);
    if (fact < 0 || !(text instanceof Text)) continue;
    const { text: said, lang } = page.says(fact);
    add(text, lang === "ko" ? said : null);
  }
  for (const { firstChild: text, dataset } of document.querySelectorAll<HTMLElement>("[data-ko]")) {
    if (text instanceof Text) found.set(text, { text, english: text.data, korean: dataset.ko! });
  }
  return [...found.values()];
}

export function translate_document(page: Page): void {
  let all: Translated[] | null = null;
  effect(() => {
    const language = page.language.value;
    if (language !== "ko" && !all) return;
    all ??= translations(page);
    for (const { text, english, korean } of all) {
      text.data = language === "ko" ? korean : english;
      text.parentElement!.lang = language;
    }
  });
}

// The reader's language, and the playground's words in it.

import { effect, signal } from "@preact/signals";
import { playground as entries } from "korean";
import type { Bilingual } from "../data/block";
import { words_in_korean } from "../data/korean";
import { in_language } from "../scene/parts";
import type { Text } from "../scene/picture";
import type { Language } from "../scene/words";
import { english } from "./english";
import { stored, store } from "./storage";

export type Words = typeof english;

const korean = words_in_korean(english, entries);

export const language = signal<Language>((stored("language") ?? navigator.language).startsWith("ko") ? "ko" : "en");
effect(() => void (document.documentElement.lang = language.value));

export function switch_language(): void {
  language.value = language.value === "ko" ? "en" : "ko";
  store("language", language.value);
}

export const words = (): Words => (language.value === "ko" ? korean : english);
export const said = (text: Bilingual): string => text[language.value] || text.en;
export const worded = (text: Text): string => in_language(language.value, text);

/** Returns the engine's texts in the reader's language. */
export const translated = <Texts>(english: Texts & { ko: Texts }): Texts => (language.value === "ko" ? english.ko : english);

export const seconds_of = (ns: number): string => (ns / 1e9).toFixed(1);

export const duration_text = (ns: number): string => (ns < 1e9 ? `${(ns / 1e6).toFixed(1)} ms` : `${(ns / 1e9).toFixed(1)} s`);

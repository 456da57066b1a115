// The explanation of a harm in Korean: what happened, why, and what to do. The frames of reports/judge/harm_explanation.cc
// and commands/advise are translated apart from what they contain, so a cause needs one entry for all of them.

import cause_names from "../cause_names.ko.json";
import causes from "../causes.ko.json";
import excuses from "../excuses.ko.json";
import frames from "../frames.ko.json";
import harms from "../harms.ko.json";
import { Phrasebook, type Phrases, common_phrases, is_name } from "./phrases";

export interface Sentence {
  english: string;
  /** Null if it has no translation. Settings, names and the error messages of real servers are their own. */
  korean: string | null;
}

/** How the error messages of Java, Kafka, its producer and the databases begin. */
const error_starts = [
  /^[\w.$]+(Exception|Error)\b/,
  /^[A-Z]+(_[A-Z]+)+: /,
  /^(Expiring \d+ record|Topic \S+ not present in metadata|Failed to allocate \d+|Timeout expired|Producer is closed)/,
  /^(ERROR\b|FATAL\b|PANIC\b|\d[\dA-Z]{4}: )/,
];

class Explanations extends Phrasebook {
  /** An error message stays as it is, also where its words would fit a pattern. A cause may follow it. */
  protected override by_pattern(english: string): string | null {
    if (!error_starts.some((start) => start.test(english))) return super.by_pattern(english);
    for (const { 0: joint, index } of english.matchAll(/ \(|: /g)) {
      const close = joint === ": " ? "" : ")";
      if (!english.endsWith(close)) continue;
      const cause = this.translate(english.slice(index + joint.length, english.length - close.length));
      if (has_korean(cause)) return english.slice(0, index) + joint + cause + close;
    }
    return english;
  }
}

const { outermost, joints, ...other_frames } = frames;
const book = new Explanations([
  outermost,
  ...[other_frames, harms, causes, excuses, cause_names].flatMap((file) => Object.values<Phrases>(file)),
  ...common_phrases,
  joints,
]);

const has_korean = (text: string | null): boolean => /[가-힣]/.test(text ?? "");

/** Korean has no space before a parenthesis, and the subject's particle depends on the syllable before it. */
function polished(korean: string): string {
  const has_final_consonant = (syllable: string) => (syllable.charCodeAt(0) - 0xac00) % 28 > 0;
  return korean
    .replace(/(?<=[가-힣]) \(/g, "(")
    .replace(/([가-힣])이\(가\)/g, (_, last: string) => last + (has_final_consonant(last) ? "이" : "가"));
}

/** A checker's message, a cause or a setting gets a capital and a full stop when it is made a sentence. */
function sentence_in_korean(sentence: string): string | null {
  const bare = sentence.replace(/\.$/, "");
  const word = /^[A-Z][a-z]*(?= |$)/.exec(bare)?.[0].toLowerCase() ?? "";
  const lower = book.translate(word + bare.slice(word.length));
  // "Debezium" is written "debezium" where a connector has that name.
  const upper = book.translate(bare.replace(/^./, (first) => first.toUpperCase()));
  const same = book.translate(bare);
  // A first word that stays English keeps its case.
  const found = (lower?.startsWith(word) ? [same, lower, upper] : [lower, same, upper]).find(has_korean) ?? same;
  const korean = found === null ? book.translate(sentence) : found + sentence.slice(bare.length);
  return korean === null ? (is_name(bare) ? sentence : null) : polished(korean);
}

/** The sentence that `pieces` begin with, and how many it takes: a setting's value or an error may have full stops. */
function first_sentence(pieces: string[]): [Sentence, number] {
  // What follows an error's full stop means nothing alone, so the sentence most likely ends before the next known one.
  const known = pieces.findIndex((piece, index) => index > 0 && has_korean(sentence_in_korean(piece)));
  const likely = known < 0 ? pieces.length : known;
  const counts = pieces.map((_, index) => index + 1);
  for (const count of [...counts.slice(0, likely).reverse(), ...counts.slice(likely)]) {
    const english = pieces.slice(0, count).join(" ");
    const korean = sentence_in_korean(english);
    if (korean !== null) return [{ english, korean }, count];
  }
  return [{ english: pieces[0], korean: null }, 1];
}

export function sentences_of(english: string): Sentence[] {
  const pieces = english.split(/(?<=\.) /);
  const sentences: Sentence[] = [];
  while (pieces.length > 0) {
    const [sentence, count] = first_sentence(pieces);
    sentences.push(sentence);
    pieces.splice(0, count);
  }
  return sentences;
}

/** A sentence without a translation stays English. `rules` has the Korean summary of each rule, by name. */
export function sentences_in_korean(english: string, rules: Phrases = {}): string {
  const [, rule, summary, rest] = /^This breaks the rule (\S+): (.*?)( The harm below .*)?$/s.exec(english) ?? [];
  if (rule) return `${rule} 규칙을 위반합니다: ${rules[rule] ?? summary}${rest ? ` ${sentences_in_korean(rest.trim())}` : ""}`;
  return sentences_of(english)
    .map((sentence) => sentence.korean ?? sentence.english)
    .join(" ");
}

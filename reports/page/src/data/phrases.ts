// What programs say in English, in Korean: patterns of their sentences, each with its translation. In a pattern {name}
// is one word, {count} a number and {name...} any text; "row(s)" is "row" or "rows". In the translation {name} stands
// for what was found there, {?name} for its own translation where there is one, and {*name} for that too, but without
// one the pattern does not fit. {!name} is like {*name}, but also takes a name or a setting, which stays as it is.

import findings from "../../../../commands/lesson/findings.ko.json";
import document from "../document.ko.json";
import faults from "../faults.ko.json";

export type Phrases = Record<string, string>;

interface Pattern {
  /** The words before, between and after the gaps. */
  words: string[];
  gaps: string[];
  korean: string;
}

/** One word, or SQL such as ALTER TABLE. */
export const is_name = (text: string): boolean => /^(\S+|[A-Z]+( [A-Z]+)+)$/.test(text);

/** Times as Korean writes them: "25.022초". */
const spelt = (value: string): string =>
  value.replace(/^(-?\d+(?:\.\d+)?)(s|m|h)$/, (_, number: string, unit: "s" | "m" | "h") => {
    return number + { s: "초", m: "분", h: "시간" }[unit];
  });

/** Each way to fill the gaps from number `gap` on with `text`, the shortest values first. */
function* fillings(pattern: Pattern, text: string, gap = 0): Generator<Phrases> {
  const name = pattern.gaps[gap];
  const after = pattern.words[gap + 1];
  const is_last = gap === pattern.gaps.length - 1;
  const longest = text.length - after.length;
  for (let end = is_last ? Math.max(longest, 1) : 1; end <= longest; end++) {
    if (!text.startsWith(after, end)) continue;
    const value = text.slice(0, end);
    if (!name.endsWith("...") && !(name === "count" ? /^[\d,]+$/ : /^\S+$/).test(value)) return;
    for (const rest of is_last ? [{}] : fillings(pattern, text.slice(end + after.length), gap + 1))
      yield { [name.replace("...", "")]: value, ...rest };
  }
}

export class Phrasebook {
  private readonly known = new Map<string, string | null>();
  private readonly patterns: Pattern[] = [];

  /** Of several patterns that fit, the first is used. */
  constructor(lists: Phrases[]) {
    for (const [english, korean] of lists.flatMap((list) => Object.entries(list))) {
      for (const form of new Set([english.replaceAll("(s)", ""), english.replaceAll("(s)", "s")])) {
        const parts = form.split(/\{(\w+(?:\.\.\.)?)\}/);
        const every_other = (first: number) => parts.filter((_, index) => index % 2 === first);
        if (parts.length === 1) this.known.set(form, korean);
        else this.patterns.push({ words: every_other(0), gaps: every_other(1), korean });
      }
    }
  }

  translate(english: string): string | null {
    if (!this.known.has(english)) this.known.set(english, this.by_pattern(english));
    return this.known.get(english)!;
  }

  /** Puts values into a translation; null where it needs the translation of one that has none. */
  filled(korean: string, value: (name: string, is_hex: boolean) => string): string | null {
    let is_whole = true;
    const text = korean.replace(/\{([?*!]?)(\w+)(:x)?\}/g, (_, mark: string, name: string, hex?: string) => {
      const said = value(name, hex !== undefined);
      const translated = mark && is_whole ? this.translate(said) : null;
      if (translated === null && (mark === "*" || (mark === "!" && !is_name(said)))) is_whole = false;
      return translated ?? spelt(said);
    });
    return is_whole ? text : null;
  }

  protected by_pattern(english: string): string | null {
    for (const pattern of this.patterns) {
      const { words, korean } = pattern;
      if (!english.startsWith(words[0]) || !english.endsWith(words.at(-1)!)) continue;
      for (const values of fillings(pattern, english.slice(words[0].length))) {
        const found = this.filled(korean, (name) => values[name]);
        if (found !== null) return found;
      }
    }
    return null;
  }
}

export const common_phrases: Phrases[] = [...Object.values<Phrases>(faults), findings, document];
const common = new Phrasebook(common_phrases);

export const filled = common.filled.bind(common);
export const phrase_in_korean = common.translate.bind(common);

// Korean from the catalogue. The engine translates its own messages; the page translates trace events and its own words.

import { event, state, subject, value } from "korean";
import { hexadecimal, printed } from "./run";

type Entries = Record<string, string | undefined>;
type Fields = (name: string) => unknown;

/** Returns a text of a closed set, such as a verdict or the name of a chart, in Korean. Any other text stays as it is. */
export const value_in_korean = (english: string): string => (Object.hasOwn(value, english) && value[english]) || english;

/** Returns `english` with each text replaced by its entry. */
export const words_in_korean = <Words extends Record<string, string>>(english: Words, entries: Entries): Words =>
  Object.fromEntries(Object.entries(english).map(([key, text]) => [key, entries[text] ?? text])) as Words;

/** The ids of `entries` are "KIND", or "KIND FIELD=VALUE" for a special case. reports/locales/README.md has the syntax. */
function renderer(entries: Entries): (kind: string, field: Fields) => string | null {
  const special = Object.keys(entries).flatMap((id) => {
    const [, kind, name, wanted] = /^(\S+) ([^=]+)=(.*)$/.exec(id) ?? [];
    return kind ? [{ id, kind, name, wanted }] : [];
  });
  return (kind, field) => {
    const id = special.find((each) => each.kind === kind && printed(field(each.name)) === each.wanted)?.id ?? kind;
    const text = entries[id]?.replace(/\{(\?)?(\w+)(:x)?\}/g, (_, is_value?: string, name = "", is_hex?: string) => {
      const text = is_hex ? hexadecimal(field(name) ?? 0) : printed(field(name));
      return is_value ? value_in_korean(text) : text.replace(/^(-?[\d.]+)s$/, "$1초");
    });
    // A range of one offset is one record.
    return text?.replace(/오프셋 (\d+)~\1 구간을/g, "오프셋 $1 메시지를") ?? null;
  };
}

export const event_in_korean = renderer(event);
export const state_in_korean = renderer(state);
export const subject_in_korean = renderer(subject);

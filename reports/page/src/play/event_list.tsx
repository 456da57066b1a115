// The notable events up to the instant that is shown, newest first. Each leads to its own instant.

import { useMemo } from "preact/hooks";
import { event_in_korean } from "../data/korean";
import { count_until } from "../scene/film";
import { filled_with } from "../scene/words";
import type { Clock } from "./clock";
import type { Fact } from "./fact";
import { folded } from "./folded_events";
import { language, seconds_of, words } from "./words";

const most_read = 3000;

function Sentence({ fact }: { fact: Fact }) {
  const korean = language.value === "ko" ? (fact.ko ?? event_in_korean(fact.kind, (name) => fact.fields[name])) : null;
  const sentence = korean ?? fact.sentence;
  return (
    <span lang={korean ? "ko" : "en"}>
      {fact.kind === "fault.struck" ? "▼ " : fact.node && !sentence.startsWith(fact.node) && <b>{fact.node} </b>}
      {sentence}
    </span>
  );
}

export function EventList({ clock }: { clock: Clock }) {
  void clock.version.value;
  const count = count_until(clock.notable, clock.cursor.value);
  const lines = useMemo(() => folded(clock.notable.slice(Math.max(0, count - most_read), count)), [clock.notable, count]);
  const go_to = (fact: Fact) => {
    clock.pause();
    clock.seek(fact.at_ns);
  };
  return (
    <section class="panel event-list" aria-labelledby="events-title">
      <h2 id="events-title">{words().events}</h2>
      <ol tabIndex={0} aria-labelledby="events-title">
        {lines.map(({ fact, times }) => (
          <li key={`${fact.at_ns} ${fact.node} ${fact.sentence}`} class={fact.kind.startsWith("fault.") ? "fault" : ""}>
            <button type="button" onClick={() => go_to(fact)}>{seconds_of(fact.at_ns)}</button>
            <Sentence fact={fact} />
            {times > 1 && <b class="times">{filled_with(words().similar, times - 1)}</b>}
          </li>
        ))}
      </ol>
    </section>
  );
}

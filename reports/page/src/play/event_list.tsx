// The notable events up to the instant that is shown, newest first. Each leads to its own instant.

import { event_in_korean } from "../data/korean";
import type { Fact } from "../scene/fact";
import { type Clock, count_until } from "./clock";
import { language, seconds_of, words } from "./words";

const most_shown = 60;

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
  const first = Math.max(0, count - most_shown);
  const go_to = (fact: Fact) => {
    clock.pause();
    clock.seek(fact.at_ns);
  };
  return (
    <section class="panel event-list" aria-labelledby="events-title">
      <h2 id="events-title">{words().events}</h2>
      <ol tabIndex={0} aria-labelledby="events-title">
        {clock.notable
          .slice(first, count)
          .map((fact, index) => (
            <li key={first + index} class={fact.kind.startsWith("fault.") ? "fault" : ""}>
              <button type="button" onClick={() => go_to(fact)}>{seconds_of(fact.at_ns)}</button>
              <Sentence fact={fact} />
            </li>
          ))
          .reverse()}
      </ol>
    </section>
  );
}

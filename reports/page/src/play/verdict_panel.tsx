// The verdict: for each harm what happened, why, and what to do.

import { Marked } from "../panels/marked";
import { filled_with } from "../scene/words";
import type { Session } from "./session";
import type { HarmTexts, Verdict } from "./simulator";
import { type Words, seconds_of, translated, words } from "./words";

export const details_of = (verdict: Verdict): string[] => translated<{ details: string[] }>(verdict).details;

/** A lesson shows only `what`: the other two would give its fix away. */
export function Harms({ verdict, is_whole }: { verdict: Verdict; is_whole: boolean }) {
  const text = words();
  const harms = verdict.harms.map((each) => ({ harm: each.harm, ...translated<HarmTexts>(each) }));
  return (
    <>
      {harms.map(({ harm, title, what, why, action }) => (
        <div class="harm" key={harm} data-harm={harm}>
          <p>
            <b>{title}:</b> {what}
          </p>
          {is_whole && why && (
            <p>
              <b>{text.why}:</b> {why}
            </p>
          )}
          {is_whole && action && (
            <p>
              <b>{text.fix}:</b> <Marked text={action} />
            </p>
          )}
        </div>
      ))}
    </>
  );
}

/** Chosen: a leader's election takes less. */
const long_stall_seconds = 3;

/** Only a final verdict without harm and without an outage is green. */
function headline_of(verdict: Verdict, measures: Map<string, number>): { headline: string; tone: string } {
  const text = words();
  const { name, harms } = verdict;
  const [stalled, unavailable] = [verdict.final ? 0 : (measures.get("stalled_seconds") ?? 0), measures.get("seconds_without_writes") ?? 0];
  if (verdict.fails_on_data) return { headline: text.harmed, tone: "red" };
  if (name === "allowed" || (name === "passed" && harms.length > 0)) return { headline: text.allowed, tone: "amber" };
  if (!["passed", "no-data", "no-violation"].includes(name)) return { headline: text[name as keyof Words] ?? verdict.headline, tone: name === "unknown" ? "amber" : "red" };
  if (stalled >= long_stall_seconds) return { headline: filled_with(text.outage, stalled), tone: "amber" };
  if (!verdict.final && !verdict.is_healthy) return { headline: translated<{ headline: string }>(verdict).headline, tone: "amber" };
  if (unavailable >= long_stall_seconds) return { headline: filled_with(verdict.final ? text.passed_with_outage : text.had_outage, unavailable), tone: "amber" };
  return { headline: text[name as keyof Words], tone: verdict.final ? "green" : "" };
}

export function VerdictPanel({ session }: { session: Session }) {
  const text = words();
  const { clock } = session;
  const picture = clock.picture();
  const outcome = session.outcome.value;
  const filmed = picture.verdicts.get("now") as Verdict | undefined;
  const shown = filmed && (!outcome || clock.cursor.value < outcome.at_ns) ? { verdict: filmed, at_ns: clock.cursor.value } : outcome;
  if (!shown) return <section id="verdict" class="panel">{text.checking}</section>;
  const { verdict, at_ns } = shown;
  const { headline, tone } = headline_of(verdict, picture.measures);
  const stalled = verdict.final ? 0 : (picture.measures.get("stalled_seconds") ?? 0);
  const outage = stalled >= long_stall_seconds ? filled_with(text.outage, stalled) : headline;
  return (
    <section id="verdict" class={`panel ${tone}`} data-name={verdict.name} aria-labelledby="verdict-title">
      <h2 id="verdict-title">{verdict.final ? text.final_verdict : filled_with(text.verdict_so_far, seconds_of(at_ns))}</h2>
      <p id="headline" role="status">{headline}</p>
      {outage !== headline && <p class="warn">{outage}</p>}
      <Harms verdict={verdict} is_whole />
      {(verdict.details.length > 0 || verdict.final) && (
        <details open={verdict.name === "unknown" || verdict.name === "crashed"}>
          <summary>{text.details}</summary>
          {verdict.name === "crashed" && <p>{verdict.headline}</p>}
          {details_of(verdict).map((line) => (
            <p>{line}</p>
          ))}
          {verdict.fingerprint && (
            <p>
              {text.fingerprint} <code id="fingerprint">{verdict.fingerprint}</code>
            </p>
          )}
        </details>
      )}
    </section>
  );
}

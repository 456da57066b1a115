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

/** Only a final verdict without harm is green. */
function tone_of({ name, harms }: Verdict): string {
  if (name === "no-data" || name === "no-violation") return "";
  if (name === "passed" && harms.length === 0) return "green";
  return ["allowed", "passed", "unknown"].includes(name) ? "amber" : "red";
}

export function VerdictPanel({ session }: { session: Session }) {
  const text = words();
  const all = session.verdicts.value;
  const shown = all.findLast(({ at_ns }) => at_ns <= session.clock.cursor.value) ?? all[0];
  if (!shown) return <section id="verdict" class="panel">{text.checking}</section>;
  const { verdict, at_ns } = shown;
  const name = verdict.name === "passed" && verdict.harms.length > 0 ? "allowed" : verdict.name;
  return (
    <section id="verdict" class={`panel ${tone_of(verdict)}`} data-name={verdict.name} aria-labelledby="verdict-title">
      <h2 id="verdict-title">{verdict.final ? text.final_verdict : filled_with(text.verdict_so_far, seconds_of(at_ns))}</h2>
      <p id="headline" role="status">{verdict.fails_on_data ? text.harmed : (text[name as keyof Words] ?? verdict.headline)}</p>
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

// The console. Its output comes from the run's events, so dragging time back takes it back too.

import { useEffect, useRef, useState } from "preact/hooks";
import { count_until } from "../scene/film";
import { interpret, is_incomplete } from "./console_input";
import { type Fact, field } from "./fact";
import type { Session } from "./session";
import { type Note, type Terminal, terminal } from "./terminal";
import { words } from "./words";

const most_shown = 500;

const change = (some: Partial<Terminal>): void => void (terminal.value = { ...terminal.value, ...some });

function prompt_of({ mode, database }: Terminal, commands: Fact[]): string {
  if (mode !== "mysql") return { shell: "$", producer: ">", psql: `${database}=#` }[mode];
  const used = commands.filter((fact) => field(fact, "exit_code") === "0").flatMap((fact) => [...field(fact, "command").matchAll(/(?:^|;)\s*use\s+`?(\w+)/gi)]);
  return used.length > 0 ? `mysql [${used.at(-1)![1]}]>` : "mysql>";
}

function Exchange({ command, printed, has_failed }: Omit<Note, "at_ns" | "after">) {
  return (
    <>
      <b>{`$ ${command}\n`}</b>
      <span class={has_failed ? "bad" : ""}>{printed.replace(/([^\n])$/, "$1\n")}</span>
    </>
  );
}

export function ConsolePanel({ session, examples }: { session: Session; examples: string[] }) {
  const text = words();
  const { clock } = session;
  const state = terminal.value;
  const [waiting, set_waiting] = useState<{ text: string; after: number } | null>(null);
  const recalled = useRef(Infinity);
  const output = useRef<HTMLPreElement>(null);
  void clock.version.value;
  const commands = clock.commands.slice(0, count_until(clock.commands, clock.cursor.value));
  const notes = state.notes.filter(({ at_ns }) => at_ns <= clock.cursor.value);
  const exchanges = [
    ...commands.map((fact, index) => ({ after: index + 0.5, command: field(fact, "command"), printed: field(fact, "printed"), has_failed: field(fact, "exit_code") !== "0" })),
    ...notes,
  ].sort((one, other) => one.after - other.after);
  const is_waiting = waiting?.after === commands.length && clock.is_at_head;
  useEffect(() => output.current!.scrollTo(0, output.current!.scrollHeight), [exchanges.length, is_waiting]);

  const submit = async (line: string) => {
    const { steps = [], printed, change: changed } = interpret(line, state, clock.picture(), text);
    const note = (printed: string, has_failed = false) =>
      change({ notes: [...terminal.value.notes, { at_ns: clock.cursor.value, after: commands.length, command: line, printed, has_failed }].slice(-most_shown) });
    recalled.current = Infinity;
    change({ ...changed, typed: "", notes, history: line.trim() ? [...state.history, line].slice(-most_shown) : state.history });
    if (steps.length > 0 && !(await session.act(...steps))) {
      // A command that failed at once has its output among the events.
      if (clock.commands.length <= commands.length) note(session.refusal.value, true);
      session.refusal.value = "";
      return;
    }
    if (printed !== undefined) note(printed);
    else if (steps.length > 0) set_waiting({ text: line, after: commands.length });
    if (steps.length > 0 && !clock.playing.value) void clock.play(); // a command takes time
  };
  const on_key = (event: KeyboardEvent) => {
    const { typed, history } = terminal.value; // Keys may come faster than renders.
    if (event.isComposing) return; // Enter ends a Korean syllable
    if (event.key === "Enter" && !event.shiftKey && !is_incomplete(typed, state)) void submit(typed);
    else if (event.key === "c" && event.ctrlKey && !typed) change({ mode: "shell" });
    else if ((event.key === "ArrowUp" || event.key === "ArrowDown") && (!typed.includes("\n") || typed === history[recalled.current])) {
      recalled.current = Math.max(0, Math.min(history.length, Math.min(recalled.current, history.length) + (event.key === "ArrowUp" ? -1 : 1)));
      change({ typed: history[recalled.current] ?? "" });
    } else return;
    event.preventDefault();
  };
  return (
    <section class="panel console" aria-labelledby="console-title">
      <h2 id="console-title">{text.console}</h2>
      <pre id="output" ref={output} tabIndex={0} role="log" aria-labelledby="console-title">
        {exchanges.length === 0 && <span class="soft">{`${text.console_about}\n`}</span>}
        {exchanges.slice(-most_shown).map((each) => <Exchange {...each} />)}
        {is_waiting && <span class="soft">{`$ ${waiting.text}\n${text.running}`}</span>}
      </pre>
      <div class="line">
        <code id="prompt">{prompt_of(state, commands)}</code>
        <textarea id="command" rows={Math.min(8, state.typed.split("\n").length)} aria-label={text.console_input} placeholder={text.console_input}
          spellcheck={false} autocapitalize="off" value={state.typed} onInput={(event) => change({ typed: event.currentTarget.value })} onKeyDown={on_key} />
        <button type="button" id="run" onClick={() => void submit(state.typed)}>{text.run}</button>
        {state.mode !== "shell" && <button type="button" id="interrupt" onClick={() => change({ mode: "shell" })}>{text.stop_producer}</button>}
      </div>
      <div class="examples">
        {examples.map((example) => (
          <button type="button" key={example} title={example} disabled={state.mode === "producer"} onClick={() => void submit(example)}>
            {example.replace(" --bootstrap-server localhost:9092", "").replace(/ -H .*"name":("[^"]*").*/, " $1")}
          </button>
        ))}
      </div>
    </section>
  );
}

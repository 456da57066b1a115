// The picture with the faults that a student can inject, and the time bar.

import { useComputed } from "@preact/signals";
import { useState } from "preact/hooks";
import { type Subject, by_name } from "../scene/picture";
import { SceneView } from "../scene/scene_view";
import type { Session } from "./session";
import { TimeBar } from "./time_bar";
import { language, words } from "./words";

interface MenuProps {
  id: string;
  title: string;
  nodes: string[];
  choose(node: string): void;
}

/** Buttons, not a <select>: there an arrow key would already inject the fault. */
function NodeMenu({ id, title, nodes, choose }: MenuProps) {
  if (nodes.length === 0) return null;
  const close_and_choose = (event: Event, node: string) => {
    const menu = (event.currentTarget as HTMLElement).closest("details")!;
    menu.open = false;
    menu.querySelector("summary")!.focus();
    choose(node);
  };
  return (
    <details id={id}>
      <summary>{title}</summary>
      {nodes.map((node) => (
        <button type="button" key={node} data-other={node} onClick={(event) => close_and_choose(event, node)}>{node}</button>
      ))}
    </details>
  );
}

/** Any nodes may share a side, so a client can stay with a minority. */
function SplitMenu({ session, node, others }: { session: Session; node: string; others: string[] }) {
  const split = (event: SubmitEvent) => {
    event.preventDefault();
    const form = event.currentTarget as HTMLFormElement;
    form.closest("details")!.open = false;
    void session.act(["split", node, ...new FormData(form).getAll("side")].join(" "));
  };
  return (
    <details id="split" key={node}>
      <summary>{words().split_with}</summary>
      <form onSubmit={split}>
        {others.map((other) => (
          <label key={other}><input type="checkbox" name="side" value={other} /> {other}</label>
        ))}
        <button type="submit">{words().split}</button>
      </form>
    </details>
  );
}

function Faults({ session, selected }: { session: Session; selected: string }) {
  const text = words();
  const { nodes } = session.clock.picture();
  const state = nodes.get(selected)?.state;
  const zone = [...nodes].filter(([, node]) => selected && node.zone === selected);
  const is_down = state === "down" || state === "off";
  const button = (verb: string, label: string, is_possible = true, steps = [`${verb} ${selected}`]) => (
    <button type="button" data-step={verb} disabled={!is_possible} onClick={() => void session.act(...steps)}>{label}</button>
  );
  const others = [...nodes.keys()].filter((other) => other !== selected).sort(by_name);
  const starts = zone.filter(([, node]) => node.state === "down" || node.state === "off").map(([name]) => `start ${name}`);
  return (
    <div class="faults" role="group" aria-label={selected}>
      {state ? (
        <>
          <b>{selected}</b>
          {button("kill", text.kill, !is_down)}
          {button("power-off", text.power_off, state !== "off")}
          {state === "frozen" ? button("resume", text.resume) : button("pause", text.freeze, !is_down)}
          {button("start", is_down ? text.start : text.restart)}
          {button("isolate", text.isolate)}
          <SplitMenu session={session} node={selected} others={others} />
          <NodeMenu id="cut" title={text.cut_to} nodes={others} choose={(other) => void session.toggle_link(selected, other)} />
        </>
      ) : zone.length > 0 ? (
        <>
          <b>{selected}</b>
          {button("power-off", text.power_off, starts.length < zone.length, [`power-off "all ${selected}"`])}
          {button("start", text.start, starts.length > 0, starts)}
          {button("isolate", text.isolate, true, [`split "all ${selected}"`])}
        </>
      ) : (
        <p class="soft">{text.select_node}</p>
      )}
      <button type="button" data-step="heal" onClick={() => void session.act("heal")}>{text.heal}</button>
    </div>
  );
}

export function Stage({ session, subject, is_served }: { session: Session; subject?: Subject; is_served?: boolean }) {
  const [selected, select] = useState("");
  const { clock } = session;
  const is_busy = useComputed(() => !clock.playing.value && session.waiting.value > 0).value;
  const hands = { selected, select, toggle_link: (one: string, other: string) => void session.toggle_link(one, other) };
  return (
    <section class="panel stage" aria-busy={is_busy}>
      <TimeBar clock={clock} is_served={is_served} />
      <SceneView picture={clock.picture()} now_ns={clock.cursor.value} language={language.value} hands={hands} preferred={subject}>
        <Faults session={session} selected={selected} />
      </SceneView>
      <p id="refusal" class="bad" role="alert">{session.refusal.value}</p>
      {!is_served && !clock.is_at_head && <p class="soft" id="past">{words().in_the_past}</p>}
    </section>
  );
}

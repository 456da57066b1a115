// The playground: one run, and all that a student can do to it.

import { useComputed } from "@preact/signals";
import { ConsolePanel } from "./console_panel";
import { EventList } from "./event_list";
import type { PlayedSession } from "./played_session";
import { type Preset, presets } from "./presets";
import { SettingsPanel } from "./settings_panel";
import { ShareDialog } from "./share_dialog";
import type { Setup, Simulator } from "./simulator";
import { Stage } from "./stage";
import { new_terminal, terminal } from "./terminal";
import { VerdictPanel } from "./verdict_panel";
import { said, words } from "./words";

/** The console keeps only its history and its files. */
async function start_anew(session: PlayedSession, setup: Setup): Promise<void> {
  if (!(await session.start(setup))) return;
  terminal.value = { ...new_terminal, history: terminal.value.history, files: terminal.value.files };
  void session.clock.play();
}

export const start_preset = (session: PlayedSession, { toml }: Preset): Promise<void> => start_anew(session, { toml, set: [], seed: "1", steps: [] });

export function PlaygroundPage({ session, simulator }: { session: PlayedSession; simulator: Simulator }) {
  const text = words();
  const toml = useComputed(() => session.setup.value.toml).value;
  // An edited preset keeps its name, and so its buttons.
  const preset = presets.find(({ name }) => /^name\s*=\s*"(.*)"/m.exec(toml)?.[1] === name);
  const start_again = () => start_anew(session, { ...session.setup.value, steps: [] });
  return (
    <>
      <div class="toolbar">
        <select id="preset" aria-label={text.scenario} value={preset?.name ?? ""}
          onChange={(event) => void start_preset(session, presets.find(({ name }) => name === event.currentTarget.value)!)}>
          {!preset && <option value="" disabled>{text.own_scenario}</option>}
          {presets.map(({ name, title }) => (
            <option key={name} value={name}>{said(title)}</option>
          ))}
        </select>
        <p class="suggestion" role="status">
          {session.busy.value ? text.replaying : preset && <><b>{text.try_this}</b> {said(preset.suggestion)}</>}
        </p>
        <button type="button" id="again" onClick={() => void start_again()}>{text.start_again}</button>
        <button type="button" id="finish" onClick={() => void session.finish()}>{text.finish}</button>
        <ShareDialog session={session} simulator={simulator} />
      </div>
      <div class="columns" key={preset?.name} data-preset={preset?.name}>
        <div>
          <Stage session={session} subject={preset?.subject} />
          {preset?.name !== "zookeeper" && <ConsolePanel session={session} examples={preset?.commands ?? []} />}
        </div>
        <div>
          <VerdictPanel session={session} />
          <SettingsPanel session={session} preset={preset} />
          <EventList clock={session.clock} />
        </div>
      </div>
    </>
  );
}

// The settings of a played run. A change repeats the same steps.

import { filled_with } from "../scene/words";
import type { Comparison, PlayedSession } from "./played_session";
import type { Preset } from "./presets";
import { type Words, duration_text, seconds_of, words } from "./words";

/** "acks" of "workload.0.properties/acks". */
const setting_name = (path: string): string => path.slice(path.includes("/") ? path.indexOf("/") + 1 : path.lastIndexOf(".") + 1);

const compared = ["lost", "duplicated", "stale", "seconds_without_writes", "write_latency_ns"];

function BeforeAndAfter({ comparison: { length_ns, before, after } }: { comparison: Comparison }) {
  const text = words();
  const printed = (name: string, value = 0) => (name.endsWith("_ns") ? (value ? duration_text(value) : "–") : value.toLocaleString("en"));
  return (
    <table id="comparison">
      <caption>{filled_with(text.same_faults, seconds_of(length_ns))}</caption>
      <tr><td /><th>{text.before}</th><th>{text.after}</th></tr>
      {compared.filter((name) => name !== "stale" || before.get(name) || after.get(name)).map((name) => (
        <tr key={name} data-measure={name} class={after.get(name)! > 1.1 * before.get(name)! ? "warn" : ""}>
          <th>{text[name as keyof Words]}</th>
          <td>{printed(name, before.get(name))}</td>
          <td>{printed(name, after.get(name))}</td>
        </tr>
      ))}
    </table>
  );
}

export function SettingsPanel({ session, preset }: { session: PlayedSession; preset?: Preset }) {
  const text = words();
  const { set, toml, seed } = session.setup.value;
  const is_of = (path: string) => (assignment: string) => assignment.startsWith(`${path}=`);
  const change = (path: string, value: string) => void session.repeat_with({ set: [...set.filter((each) => !is_of(path)(each)), `${path}=${value}`] });
  const edit = (event: SubmitEvent) => {
    event.preventDefault();
    const form = new FormData(event.currentTarget as HTMLFormElement);
    const field = (name: string) => String(form.get(name)).replaceAll("\r\n", "\n");
    void session.repeat_with({ toml: field("toml"), seed: field("seed").trim(), set: field("set").split("\n").filter((line) => line.trim()) });
  };
  return (
    <section class="panel settings" aria-labelledby="settings-title">
      <h2 id="settings-title">
        {text.settings} <small>{text.settings_about}</small>
      </h2>
      {Object.entries(preset?.settings ?? {}).map(([path, values]) => {
        const present = set.findLast(is_of(path))?.slice(path.length + 1) ?? (toml === preset!.toml ? values[0] : undefined);
        return (
          <div class="choice" key={path} role="group" aria-label={setting_name(path)}>
            <code>{setting_name(path)}</code>
            <span>
              {values.toSorted().map((value) => (
                <button type="button" key={value} data-set={`${setting_name(path)}=${value}`} aria-pressed={value === present} onClick={() => change(path, value)}>
                  {value}
                </button>
              ))}
            </span>
          </div>
        );
      })}
      {session.comparison.value && <BeforeAndAfter comparison={session.comparison.value} />}
      <details>
        <summary>{text.edit_scenario}</summary>
        <form onSubmit={edit} key={[toml, seed, ...set].join()}>
          <textarea name="toml" rows={12} aria-label={text.scenario} spellcheck={false} defaultValue={toml} />
          <label>
            <code>--set</code>
            <textarea name="set" rows={2} spellcheck={false} placeholder="cluster.brokers=5" defaultValue={set.join("\n")} />
          </label>
          <label>
            {text.seed} <input name="seed" size={8} inputMode="numeric" defaultValue={seed} />
          </label>{" "}
          <button type="submit">{text.apply}</button>
        </form>
      </details>
    </section>
  );
}

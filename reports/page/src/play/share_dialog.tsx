// A link to the run, and its scenario as a file.

import { useRef, useState } from "preact/hooks";
import { Marked } from "../panels/marked";
import type { PlayedSession } from "./played_session";
import type { Simulator } from "./simulator";
import { words } from "./words";

export function ShareDialog({ session, simulator }: { session: PlayedSession; simulator: Simulator }) {
  const text = words();
  const dialog = useRef<HTMLDialogElement>(null);
  const [shared, set_shared] = useState({ link: "", refusal: "", file: "" });
  const [is_copied, set_copied] = useState(false);
  const open = async () => {
    session.clock.pause();
    set_copied(false);
    await session.settled();
    const { toml } = await simulator.call("export", {});
    URL.revokeObjectURL(shared.file);
    const file = URL.createObjectURL(new Blob([`# logquake run scenario.toml --seed ${session.setup.value.seed}\n${toml}`]));
    await simulator.call("link", session.shown).then(
      ({ link }) => set_shared({ link: location.origin + location.pathname + link, refusal: "", file }),
      (error: Error) => set_shared({ link: "", refusal: error.message, file }),
    );
    dialog.current!.showModal();
  };
  return (
    <>
      <button type="button" id="share" onClick={() => void open()}>{text.share}</button>
      <dialog ref={dialog} aria-label={text.share}>
        <p>
          <Marked text={text.share_about} />
        </p>
        <p class="bad">{shared.refusal}</p>
        <textarea id="link" rows={4} readOnly aria-label={text.link} value={shared.link} onFocus={(event) => event.currentTarget.select()} />
        <form method="dialog" class="line">
          <button type="button" id="copy" aria-live="polite" disabled={!shared.link} onClick={() => void navigator.clipboard?.writeText(shared.link).then(() => set_copied(true))}>
            {is_copied ? text.copied : text.copy}
          </button>
          <a id="export" href={shared.file || undefined} download="scenario.toml">{text.export}</a>
          <button type="submit" id="close">{text.close}</button>
        </form>
      </dialog>
    </>
  );
}

// The picture of one subject, with a button for each other one that the run has.

import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { Cards } from "./cards_view";
import { GroupsView } from "./groups_view";
import { NetworkView } from "./network_view";
import type { View } from "./parts";
import { type Subject, subjects_of } from "./picture";
import { QuorumView } from "./quorum_view";
import { ReplicationView } from "./replication_view";
import { scene_words } from "./words";

function Drawing({ view, subject }: { view: View; subject?: Subject }) {
  if (!subject) return <p class="soft">{view.words.nothing}</p>;
  if (subject === "replication") return <ReplicationView view={view} />;
  if (subject === "quorum") return <QuorumView view={view} />;
  const beside: Partial<Record<Subject, Subject[]>> = { pipeline: ["stores"], services: ["groups", "stores"] };
  return (
    <>
      {subject === "groups" && view.picture.groups.size > 0 && <GroupsView view={view} />}
      <Cards view={view} subjects={[subject, ...(beside[subject] ?? [])]} />
      {subject === "pipeline" && <p class="soft caption">{view.words.select_row}</p>}
    </>
  );
}

interface Props extends Omit<View, "width" | "words"> {
  /** It is shown until the reader chooses another, or until it changes. */
  preferred?: Subject;
  /** They stand under the network. */
  children?: ComponentChildren;
}

export function SceneView({ preferred, children, ...shared }: Props) {
  const [chosen, choose] = useState<{ subject: Subject; instead_of?: Subject } | undefined>(undefined);
  const [width, set_width] = useState(600);
  const frame = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const measure = () => set_width(frame.current?.clientWidth || 600);
    const observer = new ResizeObserver(() => requestAnimationFrame(measure));
    observer.observe(frame.current!);
    measure();
    return () => observer.disconnect();
  }, []);
  const view = { ...shared, width, words: scene_words(shared.language) };
  const subjects = subjects_of(view.picture);
  // Without connectors or services, their tabs have only the stores.
  const wishes = [chosen?.instead_of === preferred ? chosen?.subject : undefined, preferred, preferred === "pipeline" ? "stores" : undefined] as const;
  const subject = [...wishes, ...subjects].find((each) => each && subjects.includes(each));
  return (
    <div class="scene" data-subject={subject} data-at={view.picture.at_ns}>
      <div class="scene-side">
        <NetworkView view={view} subject={subject} />
        {children}
      </div>
      <div class="scene-main" ref={frame}>
        <div class="subjects" role="group" aria-label={view.words.subjects}>
          {subjects.map((each) => (
            <button type="button" key={each} data-subject={each} aria-pressed={each === subject} onClick={() => choose({ subject: each, instead_of: preferred })}>
              {each === "quorum" ? `${view.words.quorum} (${[...view.picture.quorums.keys()].join(", ")})` : view.words[each]}
            </button>
          ))}
        </div>
        <Drawing view={view} subject={subject} />
      </div>
    </div>
  );
}

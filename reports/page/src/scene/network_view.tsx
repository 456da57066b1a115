// The nodes in a ring, with their links. Here a student injects faults.

import { useMemo } from "preact/hooks";
import { NodeLabel, type View } from "./parts";
import { type Picture, type Subject, type Tier, by_name, grouped, second, wire_between } from "./picture";
import { voters_of } from "./quorum_view";
import { filled_with } from "./words";

type Point = [number, number];
const size = 280;
const most_in_ring = 7;
const travel = 0.5 * second;

const between = ([x1, y1]: Point, [x2, y2]: Point, share: number): Point => [x1 + (x2 - x1) * share, y1 + (y2 - y1) * share];
const placed = ([x, y]: Point) => ({ left: `${x}px`, top: `${y}px` });

function layout_of(ring: string[], picture: Picture) {
  const points = new Map<string, Point>(
    ring.map((node, index) => {
      const angle = (2 * Math.PI * index) / ring.length;
      return [node, ring.length === 1 ? [size / 2, size / 2] : [size / 2 + (ring.length > 6 ? 106 : 98) * Math.sin(angle), size / 2 - 116 * Math.cos(angle)]];
    }),
  );
  // Links cross, so each handle takes the spot on its link that is farthest from nodes and other handles.
  const handles: Point[] = [];
  const room = ([x, y]: Point) =>
    Math.min(
      ...handles.map(([u, v]) => Math.hypot(x - u, y - v)),
      ...[...points.values()].map(([u, v]) => Math.max(Math.abs(x - u) - 30, Math.abs(y - v) - 8)),
      30,
    );
  const links = ring.flatMap((one, index) =>
    ring
      .slice(index + 1)
      .filter((other) => wire_between(picture, one, other)?.is_used)
      .map((other) => {
        const spots = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74].map((share) => between(points.get(one)!, points.get(other)!, share));
        const handle = spots.reduce((best, spot) => (room(spot) > room(best) ? spot : best));
        handles.push(handle);
        return { one, other, handle };
      }),
  );
  return { points, links };
}

const tiers_by_need: Partial<Record<Subject, Tier[]>> = {
  pipeline: ["database", "worker", "broker", "client", "controller", "zookeeper"],
  stores: ["database", "worker", "broker", "client", "controller", "zookeeper"],
  services: ["client", "database", "broker", "worker", "controller", "zookeeper"],
  znodes: ["zookeeper", "client", "broker"],
  quorum: ["controller", "zookeeper", "broker", "client"],
};

/** Takes whole tiers as long as they fit, in the order in which the subject needs them. */
function ring_of({ picture }: View, subject?: Subject): string[] {
  const ring = subject === "quorum" ? [...picture.quorums.values()].flatMap(voters_of) : [];
  for (const tier of tiers_by_need[subject ?? "replication"] ?? ["broker", "controller", "zookeeper", "client", "worker", "database"]) {
    const nodes = [...picture.nodes].filter(([name, node]) => node.tier === tier && !ring.includes(name)).map(([name]) => name);
    if (ring.length === 0 || ring.length + nodes.length <= most_in_ring) ring.push(...nodes);
  }
  const zone_of = (node: string) => picture.nodes.get(node)?.zone ?? "";
  return ring.slice(0, most_in_ring).sort((one, other) => by_name(zone_of(one), zone_of(other)) || by_name(one, other));
}

/** Who has just copied an entry from whom. */
function transfers_of({ picture }: View, subject?: Subject): { from: string; to: string; at_ns: number }[] {
  if (subject === "quorum")
    return [...picture.quorums.values()].flatMap(({ members }) => Object.entries(members).map(([to, { choice, appended_at }]) => ({ from: choice, to, at_ns: appended_at })));
  return [...picture.partitions.values()].slice(0, 6).flatMap(({ leader, replicas }) =>
    Object.entries(replicas).filter(([, { leads_in }]) => leads_in < 0).map(([to, { appended_at }]) => ({ from: leader, to, at_ns: appended_at })),
  );
}

function Zones({ view: { picture, hands } }: { view: View }) {
  const zones = grouped([...picture.nodes.keys()].sort(by_name), (node) => picture.nodes.get(node)!.zone);
  return (
    <>
      {[...zones].filter(([zone]) => zone).sort(([one], [other]) => by_name(one, other)).map(([zone, nodes]) => {
        const is_down = nodes.every((node) => picture.nodes.get(node)!.state !== "up");
        const shared = { key: zone, class: `zone${is_down ? " down" : ""}`, "data-zone": zone };
        const content = <><b>{is_down && "✕ "}{zone}</b> {nodes.join(", ")}</>;
        return hands ? <button type="button" {...shared} aria-pressed={hands.selected === zone} onClick={() => hands.select(zone)}>{content}</button> : <p {...shared}>{content}</p>;
      })}
    </>
  );
}

/** Lists the sides of a partition, or else the cut links that the ring does not show. */
function Cuts({ view: { picture, words }, ring }: { view: View; ring: string[] }) {
  const sides = grouped([...picture.nodes.keys()].sort(by_name), (node) => picture.nodes.get(node)!.side);
  if (sides.size > 1)
    return <>{[...sides].sort(([one], [other]) => one - other).map(([side, nodes]) => <p class="bad cuts" key={side} data-side={side}>{filled_with(words.side, side + 1, nodes.join(", "))}</p>)}</>;
  const unseen = [...picture.wires.values()].filter(({ one, other, is_cut, is_used }) => is_cut && !(is_used && ring.includes(one) && ring.includes(other)));
  if (unseen.length === 0) return null;
  return (
    <p class="bad cuts">
      ✕ {words.is_cut}: {unseen.slice(0, 4).map(({ one, other }) => `${one} ↔ ${other}`).join(", ")}
      {unseen.length > 4 && `, ${filled_with(words.earlier, unseen.length - 4)}`}
    </p>
  );
}

export function NetworkView({ view, subject }: { view: View; subject?: Subject }) {
  const { words, hands, picture } = view;
  const ring = ring_of(view, subject);
  const used = [...picture.wires].filter(([, wire]) => wire.is_used).map(([key]) => key);
  const { points, links } = useMemo(() => layout_of(ring, picture), [[...ring, ...used].join()]);
  const others = [...picture.nodes.keys()].filter((node) => !points.has(node)).sort(by_name);
  const is_cut = (one: string, other: string) => wire_between(picture, one, other)?.is_cut;
  const partitions = [...picture.partitions.values()];
  const leads = (node: string) =>
    subject === "quorum" || subject === "znodes"
      ? [...picture.quorums.values()].some(({ members }) => members[node]?.role === "leader")
      : subject === "replication" && partitions.length === 1 && partitions[0].leader === node;
  return (
    <div class="network">
      <div class="ring">
        <svg width={size} height={size} aria-hidden="true">
          {links.map(({ one, other }) => {
            const [[x1, y1], [x2, y2]] = [points.get(one)!, points.get(other)!];
            return <line key={one + other} {...{ x1, y1, x2, y2 }} class={is_cut(one, other) ? "cut" : ""} />;
          })}
          {transfers_of(view, subject).map(({ from, to, at_ns }) => {
            const share = (view.now_ns - at_ns) / travel;
            if (from === to || share >= 1 || !points.has(from) || !points.has(to) || is_cut(from, to)) return null;
            const [cx, cy] = between(points.get(from)!, points.get(to)!, share);
            return <circle {...{ cx, cy }} r="5" />;
          })}
        </svg>
        {links.map(({ one, other, handle }) => {
          const cut = is_cut(one, other);
          const shared = { class: `link${cut ? " cut" : ""}`, "data-link": [one, other].sort(by_name).join(" "), style: placed(handle) };
          if (!hands) return cut && <span key={one + other} {...shared} role="img" aria-label={`${one}, ${other}: ${words.is_cut}`}>✕</span>;
          const label = filled_with(cut ? words.repair_link : words.cut_link, one, other);
          return (
            <button type="button" key={one + other} {...shared} title={label} aria-label={label} onClick={() => hands.toggle_link(one, other)}>
              {cut ? "✕" : "✂"}
            </button>
          );
        })}
        {ring.map((node) => (
          <NodeLabel key={node} view={view} node={node} is_whole is_leader={leads(node)} role={leads(node) ? words.leader : undefined} style={placed(points.get(node)!)} />
        ))}
      </div>
      <div class="others">
        {others.map((node) => (
          <NodeLabel key={node} view={view} node={node} is_whole />
        ))}
      </div>
      <Zones view={view} />
      <Cuts view={view} ring={ring} />
    </div>
  );
}

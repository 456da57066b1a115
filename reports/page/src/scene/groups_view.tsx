// Each group's members with their partitions, and how far each partition is read and committed.

import { useState } from "preact/hooks";
import { gap, shown_offsets } from "./columns";
import { Cell, NodeLabel, type View, cell_width, ranges, short } from "./parts";
import { type Group, type Reading, by_name, span_at } from "./picture";
import { filled_with } from "./words";

const label_width = 146;
const most_partitions = 6;

function PartitionRow({ view, reading, name }: { view: View; reading: Reading; name: string }) {
  const { words } = view;
  const { position, committed, marks, repeated, skipped } = reading;
  // Marked records stay in view until the reader lets them go.
  const [seen_below, see] = useState(0);
  const partition = view.picture.partitions.get(name)!;
  const end = Math.max(partition.high_watermark, position);
  const pinned = marks.find(({ last }) => last >= seen_below);
  const count = Math.max(5, Math.floor((view.width - label_width) / cell_width));
  const anchor = pinned?.first ?? (committed >= 0 ? committed : position >= 0 ? position : end);
  const offsets = shown_offsets(end, count, Math.max(0, Math.min(anchor, end) - 1)).filter((offset) => offset < end);
  const look = (offset: number) =>
    `${offset < committed ? "done" : reading.first <= offset && offset < position ? "read" : "unread"} ${span_at(marks, offset)?.mark ?? ""} in-${span_at(partition.transactions, offset)?.mark}`;
  const marked = (wanted: string) => ranges(marks.filter(({ mark }) => mark === wanted));
  return (
    <div class="assigned" data-partition={name}>
      <p class="facts">
        <b>{name}</b>
        {position >= 0 && <span>{filled_with(words.position, position)}</span>}
        <span>{committed < 0 ? words.nothing_committed : filled_with(words.committed, committed)}</span>
        {committed >= 0 && <span>{filled_with(words.lag, Math.max(0, partition.high_watermark - committed))}</span>}
        {skipped > 0 && <b class="bad skipped-records" data-count={skipped}>{filled_with(words.skipped, skipped)}</b>}
        {repeated > 0 && <b class="bad repeated-records" data-count={repeated}>{filled_with(words.repeated, marked("repeated"))}</b>}
        {marked("read_aborted") && <b class="bad aborted-records">{filled_with(words.read_aborted, marked("read_aborted"))}</b>}
        {pinned && view.hands && offsets.includes(gap) && <button type="button" class="unpin" onClick={() => see(marks.at(-1)!.last + 1)}>{words.unpin}</button>}
      </p>
      <div class="strip low" aria-hidden="true">
        {offsets.map((offset, place) => (
          <Cell key={offset} place={place} offset={offset} look={offset === gap ? "gap" : look(offset)}>
            {offset === gap ? "…" : short(offset)}
          </Cell>
        ))}
      </div>
    </div>
  );
}

function GroupCard({ view, name, group }: { view: View; name: string; group: Group }) {
  const { words } = view;
  const members = Object.entries(group.members).sort(([, one], [, other]) => by_name(one.node, other.node));
  const owned = members.flatMap(([, member]) => member.partitions);
  const unowned = Object.keys(group.partitions).filter((partition) => !owned.includes(partition));
  const rows = (partitions: string[]) => (
    <>
      {partitions.toSorted(by_name).slice(0, most_partitions).map((partition) => (
        <PartitionRow key={partition} view={view} reading={group.partitions[partition]} name={partition} />
      ))}
      {partitions.length > most_partitions && <p class="soft">{filled_with(words.earlier, partitions.length - most_partitions)}</p>}
    </>
  );
  return (
    <section class={`side${group.is_rebalancing ? " rebalancing" : ""}`} data-group={name}>
      <p class="side-title">
        {filled_with(words.group, name)} · {filled_with(words.generation, group.generation)} ·{" "}
        {group.is_rebalancing ? `⟳ ${words.rebalancing}` : members.length > 0 ? words.stable : words.empty}
        {group.coordinator && <span class="soft"> · {filled_with(words.coordinator, group.coordinator)}</span>}
      </p>
      {members.map(([id, { node, partitions }]) => (
        <div class="member" key={id}>
          <NodeLabel view={view} node={node} />
          <div>
            {rows(partitions)}
            {partitions.length === 0 && <p class="soft">{words.idle}</p>}
            {partitions.length > 0 && (view.picture.nodes.get(node)?.state ?? "up") !== "up" && <p class="warn">{words.still_member}</p>}
          </div>
        </div>
      ))}
      {unowned.length > 0 && (
        <div class="member unowned">
          <span class="row-title warn">{words.unowned}</span>
          <div>{rows(unowned)}</div>
        </div>
      )}
    </section>
  );
}

export function GroupsView({ view }: { view: View }) {
  return (
    <div class="groups">
      {[...view.picture.groups].sort(([one], [other]) => by_name(one, other)).map(([name, group]) => (
        <GroupCard key={name} view={view} name={name} group={group} />
      ))}
      <p class="soft caption">{view.words.group_cells}</p>
    </div>
  );
}

// The voters by their side of a network partition, each with its role, vote and log.

import { gap } from "./columns";
import { Cell, NodeLabel, type View, cell_width, is_fresh, short } from "./parts";
import { type Quorum, by_name } from "./picture";
import { filled_with } from "./words";

const label_width = 238;

export const voters_of = ({ members }: Quorum): string[] => Object.keys(members).filter((node) => members[node].role !== "observer").sort(by_name);

function sections_of({ words }: View, quorum: Quorum): { title: string; tone: string; nodes: string[] }[] {
  const voters = voters_of(quorum);
  const running = quorum.sides.flatMap(({ nodes }) => nodes);
  return [
    ...quorum.sides.map(({ nodes, has_majority }) => ({
      title: (has_majority ? "✓ " : "✗ ") + filled_with(has_majority ? words.majority : words.minority, nodes.length, voters.length),
      tone: has_majority ? "majority" : "minority",
      nodes,
    })),
    { title: words.not_running, tone: "", nodes: voters.filter((node) => !running.includes(node)) },
    { title: words.observers, tone: "", nodes: Object.keys(quorum.members).filter((node) => !voters.includes(node)) },
  ].filter((section) => section.nodes.length > 0);
}

function OneQuorum({ view, system, quorum }: { view: View; system: string; quorum: Quorum }) {
  const { words } = view;
  const { members } = quorum;
  const is_narrow = view.width < 480;
  const count = Math.max(4, Math.floor((view.width - 16 - (is_narrow ? 0 : label_width)) / cell_width));
  // Equal entries stand in one column. A zxid has its epoch in it, so entries that diverge get columns of their own.
  const newest = (most: number) => Object.values(members).flatMap(({ entries }) => entries.slice(-most).map(({ id }) => id));
  const ascending = (ids: number[]) => [...new Set(ids)].sort((one, other) => one - other);
  // The last entries of a member that has fallen behind stay in view, before a gap.
  const all = ascending(newest(count));
  const pinned = ascending(newest(2)).filter((id) => !all.slice(3 - count).includes(id)).slice(0, count / 2 - 1);
  const recent = all.slice(pinned.length + 1 - count);
  const columns = all.length <= count || pinned.length === 0 ? all.slice(-count) : [...pinned.filter((id) => id < recent[0]), gap, ...recent];
  const voters = voters_of(quorum).length;
  const row = (node: string) => {
    const { role, epoch, choice, supporters, entries, appended_at } = members[node];
    const shown = entries.filter(({ id }) => columns.includes(id));
    const last = entries.at(-1);
    const tally = `${"●".repeat(supporters)}${"○".repeat(Math.max(0, voters - supporters))} ${filled_with(words.votes, supporters, voters)}`;
    return (
      <div class="voter" key={node} data-voter={node}>
        <NodeLabel view={view} node={node} role={words[role] ?? role} is_leader={role === "leader"} />
        <span class="ballot">
          {filled_with(words.epoch, epoch)}
          {view.picture.nodes.get(node)?.state === "up" && <small>{choice === node ? tally : choice && filled_with(words.chose, choice)}</small>}
        </span>
        <div class="strip" role="img" aria-label={filled_with(words.log_of, node, last?.label ?? 0)}>
          {shown.map((entry) => (
            <Cell key={entry.id} place={columns.indexOf(entry.id)} epoch={entry.epoch}
              look={(entry.is_committed ? "" : "open") + (entry === last && is_fresh(view, appended_at) ? " fresh" : "")}>
              {short(entry.label)}
            </Cell>
          ))}
          {columns.includes(gap) && (last?.id ?? 0) >= recent[0] && <Cell key="gap" place={columns.indexOf(gap)} look="gap">…</Cell>}
          {last && shown.length === 0 && <span class="aside">◂ {filled_with(words.behind, `${last.label} (e${last.epoch})`)}</span>}
        </div>
      </div>
    );
  };
  return (
    <div class={`quorum${is_narrow ? " narrow" : ""}`}>
      {sections_of(view, quorum).map(({ title, tone, nodes }) => (
        <section key={nodes[0]} class={`side ${tone}`}>
          <p class="side-title">{title}</p>
          {nodes.toSorted(by_name).map(row)}
        </section>
      ))}
      <p class="soft caption">{system === "KRaft" ? words.kraft_log : words.zookeeper_log}</p>
    </div>
  );
}

export function QuorumView({ view }: { view: View }) {
  return <>{[...view.picture.quorums].map(([system, quorum]) => <OneQuorum key={system} {...{ view, system, quorum }} />)}</>;
}

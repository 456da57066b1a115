// What hunt.html adds to the style of a run's page. Its charts are HTML, so their labels wrap.
#pragma once

#include <string_view>

namespace logquake::scenario {

inline constexpr std::string_view hunt_page_style = R"css(
* { print-color-adjust:exact; -webkit-print-color-adjust:exact; }
main { overflow-wrap:anywhere; }
.amounts { white-space:nowrap; }
.clean { --fill:var(--up); } .harm { --fill:#e3b23c; --mark:var(--warn); } .unknown { --fill:var(--soft); --mark:var(--warn); }
.loss { --fill:repeating-linear-gradient(45deg,var(--bad) 0 3px,var(--h6) 3px 5px); --mark:var(--bad); }
.failed, .lost { --fill:var(--bad); --mark:var(--bad); } .stale { --fill:#a56cc1; --mark:var(--warn); }
.removed, .faint { --fill:var(--activity); } .strong { --fill:var(--accent); } .fainter { --fill:var(--line); }
td:is(.harm, .unknown, .loss, .failed, .lost, .stale) { color:var(--mark); font-weight:700; }
td small, th small { display:block; color:var(--soft); font-weight:400; font-size:.8rem; }
.data td, .data thead th + th { text-align:right; font-variant-numeric:tabular-nums; overflow-wrap:normal; }
.data tbody th { min-width:12rem; font-weight:600; } .data thead th { vertical-align:bottom; }
.card { overflow-x:auto; margin-bottom:1rem; }
.notes { margin:.7rem 0 0; padding-left:1.2rem; color:var(--soft); font-size:.85rem; }
.charts { display:grid; grid-template-columns:repeat(auto-fit,minmax(min(100%,24rem),1fr)); gap:0 1rem; }
.line { display:flex; flex-wrap:wrap; justify-content:space-between; gap:0 1rem; margin-top:.7rem; font-size:.88rem; }
.bar { display:flex; height:.8rem; margin-top:.25rem; border-radius:3px; overflow:hidden; background:var(--code); }
.bar i { min-width:3px; } .bar i, .seeds i, .legend i { background:var(--fill); }
.seeds { display:flex; flex-wrap:wrap; gap:2px; margin-top:.4rem; } .seeds i { width:11px; height:11px; border-radius:2px; }
.axis { display:flex; justify-content:space-between; margin-top:.3rem; border-top:1px solid var(--line); color:var(--soft); font-size:.75rem; }
.legend { margin:.8rem 0 0; }
.faults { display:grid; grid-template-columns:repeat(auto-fill,minmax(8.5rem,1fr)); gap:0 1.5rem; align-items:end; } .faults b { font-weight:400; }
.again { margin:.3rem 0 .8rem; white-space:pre-wrap; font-size:.8rem; }
.names { columns:18rem; margin:.3rem 0 .6rem; padding:0; list-style:none; font-size:.85rem; }
@media (max-width:720px) {
  .data, .data tbody { display:block; } .data thead { display:none; }
  .data tr { display:grid; grid-template-columns:repeat(3,1fr); padding:.4rem 0; border-top:1px solid var(--line); }
  .data:first-child tr:first-child { border:0; }
  .data tbody th, .data td { border:0; padding:.25rem .3rem .25rem 0; text-align:left; }
  .data tbody th { grid-column:1 / -1; }
  .data td::before { content:attr(data-head); display:block; color:var(--soft); font-size:.68rem; font-weight:400; }
}
)css";

}  // namespace logquake::scenario

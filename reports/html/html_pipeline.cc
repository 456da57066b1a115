#include "reports/html/html_pipeline.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "reports/locales/html_phrase.h"
#include "reports/plain_text.h"
#include "reports/text/pipeline_text.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::report {
namespace {

bool carries(const PipelineArrow& arrow, const Flow& flow) {
  return arrow.flow_to == flow.to && (arrow.flow_from.empty() || arrow.flow_from == flow.from);
}

std::string in_span(const Phrase& phrase) { return format("<span>{}</span>", html_phrase(phrase)); }

/// What another flow counts stands apart, so that the bold numbers are those of the headline.
std::string harms_html(const Flow& flow) {
  const auto count_of = [&flow](Harm harm, bool is_upstream) {
    std::int64_t count = 0;
    for (const auto& cause : flow.causes)
      count += cause.harm == harm && cause.is_upstream == is_upstream ? cause.count : 0;
    return count;
  };
  std::string html;
  for (const auto& [all, harm, state] :
       {std::tuple(flow.lost, Harm::loss, Phrase("lost")),
        {flow.duplicated, Harm::duplicates, Phrase("duplicated")},
        {flow.stale, Harm::divergence, Phrase("stale")},
        {count_of(Harm::reordering, false) + count_of(Harm::reordering, true), Harm::reordering,
         Phrase("out of order")},
        {flow.pending, Harm::outage, Phrase("pending")}}) {
    const auto elsewhere = count_of(harm, true);
    if (all > elsewhere)
      html += format(R"(<b class="{}">{} <span>{}</span></b>)",
                     harm == Harm::loss ? "is-lost" : "is-harmed", grouped(all - elsewhere),
                     html_phrase(state));
    if (elsewhere > 0)
      html += in_span(Phrase("{} {}, counted elsewhere", grouped(elsewhere), state));
  }
  return html;
}

class PipelineDrawing {
 public:
  PipelineDrawing(const PipelineView& pipeline, const std::vector<Flow>& flows)
      : arrows_(pipeline.arrows), flows_(flows) {
    for (const auto& part : pipeline.parts) parts_.emplace(part.name, &part);
    // A run can have flows that no file predicts, such as those of real clients. Commits would
    // repeat what the tables show, unless some were lost.
    for (const auto& flow : flows) {
      if (arrows_with(flow) == 0 && (flow.kind != PipelineStage::commit || flow.lost > 0) &&
          arrows_.size() < pipeline.arrows.size() + most_boxes)
        arrows_.push_back({flow.from, flow.to, flow.from, flow.to});
    }
  }

  std::string html() {
    std::set<std::string> targets;
    for (const auto& arrow : arrows_) targets.insert(arrow.to);
    for (const auto& arrow : arrows_) {
      if (!targets.contains(arrow.from)) draw_root(arrow.from);
    }
    for (const auto& arrow : arrows_) draw_root(arrow.from);  // of a cycle
    for (const auto& [name, part] : parts_) draw_root(name);
    return format(R"(<div class="pipeline">{}</div>{})", html_,
                  is_cut_
                      ? format(R"(<p class="soft">{}</p>)",
                               html_phrase(Phrase("The pipeline has more parts than are drawn.")))
                      : "");
  }

  const std::set<std::string>& drawn() const { return drawn_; }

 private:
  static constexpr std::size_t most_boxes = 80;  // chosen: several screens

  std::ptrdiff_t arrows_with(const Flow& flow) const {
    return std::ranges::count_if(arrows_,
                                 [&flow](const auto& each) { return carries(each, flow); });
  }

  Phrase title_of(const std::string& name) const {
    if (parts_.contains(name)) return parts_.at(name)->name;
    for (const auto& flow : flows_) {
      if (flow.from == name || flow.to == name) return flow.from == name ? flow.from : flow.to;
    }
    return name;
  }

  bool has_room() {
    is_cut_ = boxes_++ >= most_boxes;
    return !is_cut_;
  }

  void draw_root(const std::string& name) {
    if (!drawn_.contains(name) && has_room()) draw(name);
  }

  // A part with several inputs has its outputs only where it is drawn first.
  void draw(const std::string& name) {
    const PipelinePart unknown;
    const auto& part = parts_.contains(name) ? *parts_.at(name) : unknown;
    const bool is_first = drawn_.insert(name).second;
    html_ +=
        format(R"(<div class="hop"><div class="box{}{}{}">{}<small>{}</small></div><ul>)",
               part.is_store ? " store" : "", part.is_guessed ? " guessed" : "",
               part.is_skipped ? " skipped" : "", html_phrase(title_of(name)),
               html_phrase(is_first ? Phrase::translatable(state_of(part)) : Phrase("as above")));
    for (const auto& arrow : arrows_) {
      if (!is_first || arrow.from != name || !has_room()) continue;
      html_ += format(R"(<li><div class="edge"><div>{}</div></div>)", counts_on(arrow));
      draw(arrow.to);
      html_ += "</li>";
    }
    html_ += "</ul></div>\n";
  }

  std::string counts_on(const PipelineArrow& arrow) const {
    std::string html;
    for (const auto& flow : flows_) {
      if (!carries(arrow, flow)) continue;
      const auto unit = std::string_view(flow.unit).substr(flow.unit.rfind(' ') + 1);
      html += !flow.not_checked.empty()
                  ? in_span(Phrase("not checked"))
                  : format("{}{}{}", in_span(counted(flow.total, unit)), harms_html(flow),
                           arrows_with(flow) > 1 ? in_span(Phrase("(all writers)")) : "");
    }
    return html;
  }

  std::vector<PipelineArrow> arrows_;
  const std::vector<Flow>& flows_;
  std::map<std::string, const PipelinePart*> parts_;
  std::set<std::string> drawn_;
  std::size_t boxes_ = 0;
  bool is_cut_ = false;
  std::string html_;
};

}  // namespace

std::string pipeline_html(const PipelineView& pipeline, const std::vector<Flow>& flows) {
  if (pipeline.parts.empty()) return {};
  PipelineDrawing drawing(pipeline, flows);
  auto html = drawing.html();
  std::string settings;
  for (const auto& part : pipeline.parts) {
    if (part.settings.empty() || !drawing.drawn().contains(part.name)) continue;
    settings += format("<div><dt>{}</dt>", html_phrase(part.name));
    for (const auto& each : part.settings)
      settings += format(R"(<dd><code>{}={}</code> <span class="soft">{}</span></dd>)",
                         html_escaped(each.name), html_escaped(each.value),
                         html_escaped(origin_text(each)));
    settings += "</div>\n";
  }
  if (settings.empty()) return html;
  return html + format(R"(<details><summary>{}</summary><dl class="origins">{}</dl></details>)",
                       html_phrase(Phrase("Settings and their origins")), settings);
}

}  // namespace logquake::report

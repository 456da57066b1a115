#include "reports/text/flow_table.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "reports/locales/html_phrase.h"
#include "reports/outcome.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::report {
namespace {

struct FlowColumn {
  std::string_view title;
  std::int64_t Flow::*count;
  std::string_view style{};  // of a count above zero
};

constexpr std::array<FlowColumn, 7> flow_columns{{{"total", &Flow::total},
                                                  {"once", &Flow::delivered},
                                                  {"duplicated", &Flow::duplicated, " is-harmed"},
                                                  {"lost", &Flow::lost, " is-lost"},
                                                  {"stale", &Flow::stale, " is-harmed"},
                                                  {"pending", &Flow::pending, " is-harmed"},
                                                  {"removed", &Flow::removed}}};

std::vector<const Flow*> followed_flows(const std::vector<Flow>& flows) {
  std::vector<const Flow*> followed;
  for (const auto& flow : flows) {
    if (flow.not_checked.empty()) followed.push_back(&flow);
  }
  std::stable_partition(followed.begin(), followed.end(), [](const Flow* flow) {
    return std::ranges::any_of(flow->causes, [](const FlowCause& cause) {
      return !cause.is_upstream && cause.harm != Harm::filtering;
    });
  });
  return followed;
}

std::string flow_name(const Flow& flow) { return readable(flow.from + " -> " + flow.to); }

std::string right_aligned(std::string_view text, std::size_t width) {
  return std::string(width - std::min(width, text.size()), ' ').append(text);
}

std::string table_text(const std::vector<Flow>& flows, std::size_t columns, std::size_t most,
                       bool has_causes) {
  auto shown = followed_flows(flows);
  if (shown.empty()) return {};
  const auto left_out = shown.size() - std::min(shown.size(), most);
  shown.resize(shown.size() - left_out);

  std::array<std::size_t, flow_columns.size()> widths{};
  std::size_t numbers_width = 0;
  for (std::size_t at = 0; at < widths.size(); ++at) {
    widths[at] = flow_columns[at].title.size() + 2;
    for (const auto* flow : shown)
      widths[at] = std::max(widths[at], grouped(flow->*flow_columns[at].count).size() + 2);
    numbers_width += widths[at];
  }
  std::size_t name_width = 0;
  for (const auto* flow : shown) name_width = std::max(name_width, length_of(flow_name(*flow)));
  name_width = std::min(name_width, std::max(columns, numbers_width + 12) - numbers_width - 2);

  auto text = std::string(name_width + 2, ' ');
  for (std::size_t at = 0; at < widths.size(); ++at)
    text += right_aligned(flow_columns[at].title, widths[at]);
  text += '\n';
  for (const auto* flow : shown) {
    // A long name gets a line of its own: the end of it is the target.
    const auto name = flow_name(*flow);
    text += "  " + (length_of(name) > name_width ? name + "\n  " + padded("", name_width)
                                                 : padded(name, name_width));
    for (std::size_t at = 0; at < widths.size(); ++at)
      text += right_aligned(grouped(flow->*flow_columns[at].count), widths[at]);
    text += '\n';
    for (const auto& cause : flow->causes) {
      if (cause.is_upstream || !has_causes) continue;
      const auto room = std::max<std::size_t>(columns, 40) - 6;
      text += format("    {}\n", wrapped(readable(cause_text(cause)), room, "      "));
    }
  }
  std::vector<std::string> notes;
  if (left_out > 0) notes.push_back(format("…and {} more in result.json", left_out));
  const auto repeats_harm = [](const Flow* flow) {
    return std::ranges::any_of(flow->causes, [](const FlowCause& each) {
      return each.is_upstream && each.harm != Harm::filtering && each.harm != Harm::outage;
    });
  };
  if (std::ranges::any_of(shown, repeats_harm))
    notes.emplace_back("an item can count in several flows");
  return notes.empty() ? text : format("{}    {}\n", text, joined(notes, "; "));
}

}  // namespace

std::string flow_table_text(const std::vector<Flow>& flows, std::size_t columns, std::size_t most) {
  return table_text(flows, columns, most, true);
}

std::string flow_counts_text(const std::vector<Flow>& flows, std::size_t columns,
                             std::size_t most) {
  return table_text(flows, columns, most, false);
}

std::string flow_table_html(const std::vector<Flow>& flows) {
  const auto shown = followed_flows(flows);
  if (shown.empty()) return {};
  std::string html = R"(<div class="card wide"><table class="flows"><thead><tr><th scope="col">)" +
                     html_phrase(Phrase("flow")) + "</th>";
  for (const auto& column : flow_columns)
    html += format(R"(<th scope="col" class="num">{}</th>)",
                   html_phrase(Phrase::translatable(column.title)));
  html += "</tr></thead><tbody>\n";
  for (const auto* flow : shown) {
    html += format(R"(<tr><td>{} → {}{})", html_phrase(flow->from), html_phrase(flow->to),
                   html_remark(Phrase("({}s)", Phrase::translatable(flow->unit))));
    for (const auto& cause : flow->causes)
      html +=
          format(R"(<br><span class="soft">{}{}</span>)", html_phrase(cause_text(cause)),
                 cause.is_upstream ? html_phrase(Phrase(" (not counted in the headline)")) : "");
    html += "</td>";
    for (const auto& column : flow_columns) {
      const auto count = flow->*column.count;
      html += format(R"(<td class="num{}"><small>{}</small>{}</td>)",
                     count == 0 ? " soft" : column.style,
                     html_phrase(Phrase::translatable(column.title)), grouped(count));
    }
    html += "</tr>\n";
  }
  return html + "</tbody></table></div>\n";
}

}  // namespace logquake::report

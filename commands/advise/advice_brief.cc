// Advice on one screen, and the matrix as text.
#include <algorithm>

#include "commands/advise/advice.h"
#include "commands/advise/advice_outline.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::advice {
namespace {

std::size_t lines_in(const std::string& text) {
  return static_cast<std::size_t>(std::ranges::count(text, '\n'));
}

std::string paragraph_of(const std::string& text, std::size_t columns, std::size_t indent,
                         std::size_t lines) {
  const auto width = std::max<std::size_t>(columns, 40) - indent;
  const auto room = lines == 1 ? width : lines * (width - 10);
  return report::wrapped(report::clipped(report::readable(text), room), width,
                         std::string(indent, ' ')) +
         "\n";
}

std::string entry_text(const Entry& entry, std::size_t columns, int detail) {
  auto text = (detail > 2 ? "\n" : "") + paragraph_of(entry.title, columns, 3, 2);
  for (const auto& [label, row, shown] : entry.rows) {
    if (static_cast<int>(shown) <= detail)
      text += format("   {:<9}{}", name_of(label),
                     paragraph_of(row, columns, 12,
                                  detail > 2 || label == Label::set ? 3
                                  : label == Label::price           ? 1
                                                                    : 2));
  }
  return text;
}

}  // namespace

std::vector<std::pair<std::string, std::vector<const Survival*>>> matrix_rows(
    const Advice& advice) {
  std::vector<std::pair<std::string, std::vector<const Survival*>>> rows;
  for (const auto& cell : advice.matrix) {
    if (rows.empty() || rows.back().first != cell.component)
      rows.emplace_back(cell.component, matrix_faults.size());
    rows.back().second.at(
        static_cast<std::size_t>(std::find(matrix_faults.begin(), matrix_faults.end(), cell.fault) -
                                 matrix_faults.begin())) = &cell;
  }
  return rows;
}

std::string cell_text(const Survival* cell) {
  if (cell == nullptr) return "-";
  return !cell->after || cell->after == cell->outcome
             ? std::string(name_of(cell->outcome))
             : format("{} > {}", name_of(cell->outcome), name_of(*cell->after));
}

std::string matrix_title(const Advice& advice) {
  return advice.fixes.empty() ? "One fault, one seed" : "One fault (now > fixed)";
}

std::string matrix_text(const Advice& advice, bool hides_survivors) {
  if (advice.matrix.empty()) return {};
  std::vector<std::vector<std::string>> table{{matrix_title(advice)}};
  table.front().insert(table.front().end(), matrix_faults.begin(), matrix_faults.end());
  std::vector<std::string> survivors;
  for (const auto& [component, cells] : matrix_rows(advice)) {
    const auto is_ok = [](const Survival* cell) { return cell == nullptr || cell->is_harmless(); };
    if (hides_survivors && std::ranges::all_of(cells, is_ok)) {
      survivors.push_back(component);
      continue;
    }
    table.push_back({"   " + report::readable(component)});
    std::ranges::transform(cells, std::back_inserter(table.back()), cell_text);
  }

  std::string text = "\n";
  for (const auto& row : table) {
    for (std::size_t at = 0; at + 1 < row.size(); ++at) {
      std::size_t width = 0;
      for (const auto& other : table) width = std::max(width, other[at].size());
      text += row[at] + std::string(width + 2 - row[at].size(), ' ');
    }
    text += row.back() + "\n";
  }
  return survivors.empty()
             ? text
             : format("{}   ok in all: {}\n", text, report::readable(joined(survivors)));
}

std::string brief_text_of(const Advice& advice, std::size_t columns, std::size_t lines) {
  auto head = paragraph_of(headline_of(advice), columns, 0, 5);
  for (const auto& line : report::covers_lines(advice.covers, columns)) head += line + "\n";
  for (const auto& line : report::question_lines(advice.questions, 2))
    head += paragraph_of(line, columns, 0, 4);
  auto tail = matrix_text(advice, true);
  if (lines_in(tail) > 10)
    tail = "\nMany components fail under a single fault: see the matrix in advice.html.\n";
  tail += format("\n{} runs; {}. --full prints everything, --shrink minimal examples.\n",
                 advice.runs + advice.matrix_runs,
                 advice.random_faults ? "counts are hits of attacks, not probabilities"
                                      : "only scripted faults were searched");

  const auto entries = entries_of(advice);
  std::vector details(entries.size(), static_cast<int>(Shown::with_room));
  for (;;) {
    auto text = head + (details.empty() || details.front() > 2 ? "" : "\n");
    for (std::size_t at = 0; at < details.size(); ++at)
      text += entry_text(entries[at], columns, details[at]);
    if (details.size() < entries.size())
      text += format("And {} more in advice.html.\n", entries.size() - details.size());
    if (details.empty() || lines_in(text + tail) <= lines) return text + tail;

    // The last entries give way first.
    auto& longest = *std::max_element(details.rbegin(), details.rend());
    if (--longest == 0) details.pop_back();
  }
}

}  // namespace logquake::scenario::advice

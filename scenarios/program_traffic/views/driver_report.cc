#include "scenarios/program_traffic/views/driver_report.h"

#include <algorithm>
#include <array>

#include "sim/base/text.h"

namespace logquake::scenario::traffic {

std::optional<DriverReport> parse_driver_report(std::string_view line) {
  using enum DriverReport::Verb;
  struct Form {
    std::string_view word;
    DriverReport::Verb verb;
    std::string_view fields;  // id, partition, offset, a word, or any text
  };
  constexpr auto forms = std::to_array<Form>({
      {"send", send, "i"},
      {"copy", copy, "ipo"},
      {"acked", acked, "ipo"},
      {"failed", failed, "it"},
      {"flushed", flushed, ""},
      {"closed", closed, ""},
      {"begin", begin, ""},
      {"committing", committing, ""},
      {"committed", committed, ""},
      {"aborted", aborted, ""},
      {"subscribed", subscribed, "iw"},
      {"autocommits", autocommits, ""},
      {"assigned", assigned, "p"},
      {"revoked", revoked, "p"},
      {"record", record, "ipo"},
      {"seek", seek, "po"},
      {"stored", stored, "po"},
      {"error", error, "t"},
      {"fatal", fatal, "t"},
  });
  const auto take = [&line] {
    const auto word = line.substr(0, line.find_first_of(" \r"));
    line.remove_prefix(std::min(line.find_first_not_of(" \r", word.size()), line.size()));
    return word;
  };
  const auto* form = std::ranges::find(forms, take(), &Form::word);
  if (form == forms.end()) return std::nullopt;
  DriverReport report{form->verb};
  for (const char field : form->fields) {
    if (field == 't') {
      report.text = line;
      return report;
    }
    const auto word = take();
    if (word.empty() || (field == 'o' && !read_number(word, report.offset))) return std::nullopt;
    if (field == 'i') report.id = word;
    if (field == 'p') {
      auto partition = kafka::parse_topic_partition(word);
      if (!partition) return std::nullopt;
      report.partition = std::move(*partition);
    }
    if (field == 'w') report.text = word;
  }
  return line.empty() ? std::optional(report) : std::nullopt;
}

}  // namespace logquake::scenario::traffic

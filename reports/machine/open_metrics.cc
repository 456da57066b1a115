#include "reports/machine/open_metrics.h"

#include "reports/account_text.h"
#include "sim/base/format.h"

namespace logquake::report {

std::string open_metrics(const RunReport& report) {
  std::string text;
  std::string_view family;
  for (const auto& series : account_of(report).series) {
    if (std::exchange(family, series.name) != series.name) {
      const auto name = series.is_counter ? family.substr(0, family.rfind("_total")) : family;
      text += format("# TYPE {0} {1}\n# HELP {0} {2}\n", name,
                     series.is_counter ? "counter" : "gauge", series.help);
    }
    const auto labels = series.labels.empty() ? "" : format("{{{}}}", series.labels);
    std::int64_t last = -1;
    const auto add = [&](std::int64_t ms) {
      if (ms <= last) return;
      last = ms;
      text += format("{}{} {} {}.{:03}\n", series.name, labels, series.value_at(ms), ms / 1000,
                     ms % 1000);
    };
    for (const auto ms : series.at_ms) {
      // Without the sample before a step, a chart would draw a slope from the step before.
      if (last >= 0) add(ms - 1);
      add(ms);
    }
    add(report.simulated / 1ms);
  }
  return text + "# EOF\n";
}

}  // namespace logquake::report

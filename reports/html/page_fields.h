// The fields of the trace events on a page, as one column for each field of each kind.
#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "reports/html/page_columns.h"
#include "reports/run_report.h"
#include "reports/story/field_values.h"
#include "reports/story/page_templates.h"

namespace logquake::report {

class PageFields {
 public:
  struct Field {
    std::string name;
    std::vector<std::string_view> values{};  // as JSON; empty where an event has no such field
    std::string_view type = "number";
  };
  struct Kind {
    std::string name;
    sim::Level level{};
    bool ends_with_node = false;
    std::size_t facts = 0;
    std::vector<Field> fields{};
  };
  struct Added {
    std::size_t kind;                  // kinds are numbered in the order of their first events
    std::vector<PrintedField> fields;  // in the order of the kind's fields
  };

  /// Borrows from `fact`, which must outlive this.
  Added add(const sim::RecordedFact& fact, bool ends_with_node);
  /// A column has numbers, texts, or the JSON of mixed values. Call this after the last add().
  void pack(PageColumns& columns, PageTexts& texts);
  /// The fields have their types after pack().
  const std::vector<Kind>& kinds() const { return kinds_; }

 private:
  std::vector<FieldValue> values_of(const sim::RecordedFact& fact);

  std::map<std::string, std::size_t, std::less<>> kind_numbers_;
  std::vector<Kind> kinds_;
  std::deque<std::string> shown_digests_;  // Some values of fields are borrowed from these.
};

}  // namespace logquake::report

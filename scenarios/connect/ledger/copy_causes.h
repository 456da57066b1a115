// Why the copy of a table lacks a row, or has it twice or in an old version.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/common/database_users.h"
#include "scenarios/connect/ledger/copy_flow.h"
#include "scenarios/connect/ledger/overwrites.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

/// Borrows all that it is given. Keys are those of the source table.
class CopyCauses {
 public:
  CopyCauses(const CopyRoute& route, const EndState& end, const TableComparison& tables,
             const CopiesByKey& copies)
      : route_(route), end_(end), tables_(tables), copies_(copies) {}

  Outcome why_twice(const std::string& key, const KeyHistory& history) const;
  Outcome why_different(const std::string& key, const KeyHistory& history, bool is_live) const;

 private:
  Outcome at_sink(const RowRead& read) const;
  bool was_put_again(const Capture::Trace& trace) const;
  Outcome why_not_applied(const std::string& key, const std::vector<Capture::Trace>& traces,
                          bool is_live) const;
  std::optional<Outcome> why_overtaken(const std::string& key,
                                       const std::vector<Capture::Trace>& traces) const;
  std::string other_key() const;
  bool has_late_record(const RowRead& newest) const;
  const Overwrites& overwrites() const;
  bool has_earlier_copy(const std::string& key) const;
  Phrase not_written() const;

  const CopyRoute& route_;
  const EndState& end_;
  const TableComparison& tables_;
  const CopiesByKey& copies_;
  const Capture& capture_ = route_.capture;
  const Connector& source_ = capture_.source();
  const Connector& sink_ = route_.sink;
  std::string target_name_ = without_server(route_.table);
  mutable std::optional<Overwrites> overwrites_;  // few runs need it
};

}  // namespace logquake::scenario::ledger

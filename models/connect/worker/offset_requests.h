// REST requests for offsets: of sources in the offset topic, of sinks in their consumer group.
// Source: C-RST-25, 26, C-OFF-5.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/connect/worker/herder.h"
#include "models/connect/worker/rest.h"
#include "models/connect/worker/worker_environment.h"

namespace logquake::connect {

/// To be asked within a tick of the herder, for connectors that are there. All calls block.
class OffsetRequests {
 public:
  /// Both are lent for the life of this.
  OffsetRequests(const WorkerEnvironment& environment, Herder& herder)
      : environment_(environment), herder_(herder) {}

  HttpResponse show(const std::string& connector);
  HttpResponse alter(const std::string& connector, std::string_view body);
  HttpResponse reset(const std::string& connector);

 private:
  HttpResponse show_group(const std::string& connector);
  /// Why the offsets of the connector cannot be changed now.
  std::optional<Error> refusal(const std::string& connector) const;
  /// Without `offsets` all are reset.
  HttpResponse change_group(const std::string& connector,
                            const std::optional<std::vector<PartitionOffset>>& offsets);
  HttpResponse write(const std::string& connector, const std::vector<PartitionOffset>& offsets,
                     std::string_view done);

  /// Keeps a zombie of a stopped exactly-once source from overwriting the offsets.
  Status fence(const std::string& connector);
  Status write_in_transaction(const std::string& connector,
                              const std::vector<PartitionOffset>& offsets);

  const WorkerEnvironment& environment_;
  Herder& herder_;
};

}  // namespace logquake::connect

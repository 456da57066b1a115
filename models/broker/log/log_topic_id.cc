// partition.metadata, which tells a log from that of an earlier topic of its name. Source:
// K-LOG-20, K-CTL-9.
#include "models/broker/log/checkpoint_files.h"
#include "models/broker/log/log.h"
#include "models/broker/storage_facts.h"
#include "models/protocol/uuid_text.h"
#include "sim/base/format.h"

namespace logquake::kafka {

Outcome<> Log::belong_to(const Uuid& topic_id) {
  if (auto usable = check_usable(); !usable) return usable;
  constexpr std::string_view head = "version: 0\ntopic_id: ";
  const auto path = logquake::format("{}/{}", folder_, topic_id_file);
  const auto wanted = logquake::format("{}{}", head, base64_of(topic_id));
  const auto found = read_text(node(), path);
  if (!found) return failed("read the topic's id", found.error());
  if (*found == wanted) return {};
  if (found->size() == wanted.size() && found->starts_with(head)) {
    node().record(TopicIdDiffers{.broker = directory_.broker(),
                                 .partition = partition_,
                                 .file = path,
                                 .stored = found->substr(head.size()),
                                 .ordered = base64_of(topic_id)});
    return ErrorCode::inconsistent_topic_id;
  }
  // Not synced: what a power loss leaves of it is whole, or is written anew.
  auto file = node().disk().open(path, sim::Open::create);
  if (!file) return failed("write the topic's id", file.error());
  if (auto written = file->write(0, view_of(wanted)); !written)
    return failed("write the topic's id", written.error());
  return {};
}

}  // namespace logquake::kafka

// partition.metadata, which tells a log from that of an earlier topic of its name. Source:
// K-LOG-20, K-CTL-9.
#include "models/broker/log/log_topic_id.h"

#include "models/broker/log/checkpoint_files.h"
#include "models/broker/log/log.h"
#include "models/broker/storage_facts.h"
#include "models/protocol/uuid_text.h"
#include "sim/base/format.h"

namespace logquake::kafka {
namespace {

constexpr std::string_view topic_id_head = "version: 0\ntopic_id: ";

std::string topic_id_text(const Uuid& topic_id) {
  return logquake::format("{}{}", topic_id_head, base64_of(topic_id));
}

}  // namespace

bool names_another_topic(std::string_view stored, const Uuid& topic_id) {
  const auto wanted = topic_id_text(topic_id);
  return stored != wanted && stored.size() == wanted.size() && stored.starts_with(topic_id_head) &&
         stored.find('\0') == std::string_view::npos;
}

Outcome<> Log::belong_to(const Uuid& topic_id) {
  if (auto usable = check_usable(); !usable) return usable;
  const auto path = logquake::format("{}/{}", folder_, topic_id_file);
  const auto wanted = topic_id_text(topic_id);
  const auto found = read_text(node(), path);
  if (!found) return failed("read the topic's id", found.error());
  if (*found == wanted) return {};
  if (names_another_topic(*found, topic_id)) {
    node().record(TopicIdDiffers{.broker = directory_.broker(),
                                 .partition = partition_,
                                 .file = path,
                                 .stored = found->substr(topic_id_head.size()),
                                 .ordered = base64_of(topic_id)});
    return ErrorCode::inconsistent_topic_id;
  }
  auto file = node().disk().open(path, sim::Open::create);
  if (!file) return failed("write the topic's id", file.error());
  if (auto written = file->write(0, view_of(wanted)); !written)
    return failed("write the topic's id", written.error());
  return {};
}

}  // namespace logquake::kafka

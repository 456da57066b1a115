#include "models/queue/server/journal.h"

#include <string>
#include <string_view>
#include <utility>

#include "sim/base/format.h"
#include "sim/base/hash.h"
#include "sim/base/text.h"

namespace logquake::queue {
namespace {

constexpr std::size_t length_digits = 10;
constexpr std::size_t head_size = length_digits + 16;

std::string head_of(std::string_view record) {
  return format("{:010}{:016x}", record.size(), hash64(record));
}

}  // namespace

Journal::Journal(sim::Node& node, const std::string& path) : node_(&node) {
  auto file = node.disk().open(path, sim::Open::create);
  if (!file) must(file.error());
  file_ = std::move(*file);
  const auto bytes = file_.read_all();
  if (!bytes) must(bytes.error());
  auto rest = text_of(*bytes);
  while (rest.size() >= head_size) {
    const auto record = rest.substr(
        head_size, parse_number<std::size_t>(rest.substr(0, length_digits)).value_or(0));
    if (!rest.starts_with(head_of(record))) break;
    records_.emplace_back(record);
    rest.remove_prefix(head_size + record.size());
  }
  if (!rest.empty()) must(file_.truncate(file_.size() - std::ssize(rest)));
}

void Journal::must(const Status& status) {
  if (!status) node_->exit(to_string(status.error()));
}

void Journal::append(const std::string& record) {
  must(file_.append(view_of(head_of(record) + record)));
}

void Journal::sync() { must(file_.sync()); }

}  // namespace logquake::queue

#include "models/zookeeper/client/recipes/shared_counter.h"

#include <charconv>

namespace logquake::zookeeper {

Result<NodeData> SharedCounter::read() {
  if (!syncs_) return client_.get(path_);
  // The real client's sync is asynchronous: the read is sent right behind it.
  Operation sync;
  sync.op = OpCode::sync;
  sync.path = path_;
  const auto results = client_.perform({sync, get_op(path_)});
  for (const auto& result : results) {
    if (!result.ok()) return Error{result.error, path_};
  }
  return NodeData{results.back().data, results.back().stat.value_or(Stat())};
}

Result<std::int64_t> SharedCounter::add(int tries) {
  Error last{ErrorCode::bad_version, path_};
  for (int attempt = 0; attempt < tries; ++attempt) {
    auto found = read();
    if (!found) return found.error();
    const auto text = found->data.value_or("");
    std::int64_t value = 0;
    std::from_chars(text.data(), text.data() + text.size(), value);
    const auto set = client_.set(path_, std::to_string(value + 1), found->stat.version);
    if (set) return value + 1;
    if (!set.is(ErrorCode::bad_version)) return set.error();
  }
  return last;
}

}  // namespace logquake::zookeeper

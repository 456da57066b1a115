#include "models/tools/partition_file.h"

#include <algorithm>

#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::kafka::tools {
namespace {

/// Goes through a text token by token: a sign, a string without its quotes, or a number.
class JsonTokens {
 public:
  explicit JsonTokens(std::string_view text) : text_(text) {}

  /// Empty at the end.
  std::string_view next() {
    at_ = std::min(text_.find_first_not_of(" \t\r\n", at_), text_.size());
    if (at_ == text_.size()) return {};
    const auto begin = at_;
    if (text_[at_] == '"') {
      const auto end = std::min(text_.find('"', at_ + 1), text_.size());
      at_ = std::min(end + 1, text_.size());
      return text_.substr(begin + 1, end - begin - 1);
    }
    constexpr std::string_view signs = "{}[],:";
    at_ = signs.find(text_[at_]) != std::string_view::npos
              ? at_ + 1
              : std::min(text_.find_first_of("{}[],: \t\r\n", at_), text_.size());
    return text_.substr(begin, at_ - begin);
  }
  bool skip(std::string_view sign) {
    const auto before = at_;
    if (next() == sign) return true;
    at_ = before;
    return false;
  }

 private:
  std::string_view text_;
  std::size_t at_ = 0;
};

std::optional<ListedPartition> element(JsonTokens& json) {
  ListedPartition listed;
  while (!json.skip("}")) {
    const auto key = json.next();
    if (key.empty() || !json.skip(":")) return std::nullopt;
    std::vector<std::string_view> values;
    if (json.skip("[")) {
      while (!json.skip("]")) {
        values.push_back(json.next());
        if (values.back().empty()) return std::nullopt;
        json.skip(",");
      }
    } else {
      values.push_back(json.next());
    }
    if (key == "topic") {
      listed.partition.topic = values.front();
    } else if (key == "partition") {
      const auto number = parse_number<std::int32_t>(values.front());
      if (!number) return std::nullopt;
      listed.partition.partition = *number;
    } else if (key == "offset") {
      listed.offset = parse_number<std::int64_t>(values.front());
    } else if (key == "replicas") {
      for (const auto value : values)
        listed.replicas.emplace_back(parse_number<std::int32_t>(value).value_or(-1));
    }
    json.skip(",");
  }
  return listed;
}

}  // namespace

std::optional<std::vector<ListedPartition>> partitions_in(std::string_view text) {
  const auto key = text.find("\"partitions\"");
  if (key == std::string_view::npos) return std::nullopt;
  JsonTokens json(text.substr(key));
  json.next();
  if (!json.skip(":") || !json.skip("[")) return std::nullopt;
  std::vector<ListedPartition> partitions;
  while (!json.skip("]")) {
    if (!json.skip("{")) return std::nullopt;
    auto listed = element(json);
    if (!listed) return std::nullopt;
    partitions.push_back(std::move(*listed));
    json.skip(",");
  }
  return partitions;
}

std::string assignment_json(const std::vector<ListedPartition>& partitions) {
  std::vector<std::string> texts;
  for (const auto& [partition, offset, replicas] : partitions) {
    std::vector<std::string> ids;
    for (const auto replica : replicas) ids.push_back(format("{}", replica));
    const std::vector<std::string> folders(ids.size(), "\"any\"");
    texts.push_back(format(R"({{"topic":"{}","partition":{},"replicas":[{}],"log_dirs":[{}]}})",
                           partition.topic, partition.partition, joined(ids, ","),
                           joined(folders, ",")));
  }
  return format(R"({{"version":1,"partitions":[{}]}})", joined(texts, ","));
}

}  // namespace logquake::kafka::tools

#include "conformance/kafka/transcript.h"

#include <algorithm>
#include <array>
#include <utility>

#include "models/protocol/wire/record_batch.h"
#include "models/protocol/wire/transaction_marker.h"
#include "sim/base/format.h"
#include "sim/base/hash.h"
#include "sim/base/text.h"

namespace logquake::kafka::conformance {
namespace {

// Drawn by chance, said of the machine, in a broker's own words, or the same in every request.
constexpr auto left_out = std::to_array<std::string_view>(
    {"batch_index_error_message", "client_host", "cluster_id", "cluster_authorized_operations",
     "authorized_operations", "topic_authorized_operations", "error_message", "host", "port",
     "topic_id", "timeout_ms", "rebalance_timeout_ms", "replica_id", "max_bytes"});

using Aliases = std::map<std::string, std::string>;

std::string text_of_producer(std::int64_t id, const Aliases& names) {
  const auto known = names.find(format("producer {}", id));
  return known == names.end() ? format("{}", id) : known->second;
}

std::string text_of_batches(ByteView bytes, const Aliases& names) {
  const auto views = wire::split(bytes);
  if (!views) return "no batch";
  std::vector<std::string> batches;
  for (const auto& [header, encoded] : views->batches) {
    const auto batch = wire::decode(encoded);
    Fingerprint content;
    for (const auto& each : batch ? batch->records : std::vector<wire::BatchRecord>{})
      fold_fields(each.record, content);
    auto text = format("{}+{}", header.base_offset, header.record_count);
    if (header.partition_leader_epoch != no_leader_epoch)
      text += format("e{}", header.partition_leader_epoch);
    if (header.compression != wire::Compression::none)
      text += format("z{}", static_cast<int>(header.compression));
    if (header.has_producer())
      text += format("p{}.{}.{}", text_of_producer(header.producer_id.value(), names),
                     header.producer_epoch, header.base_sequence);
    if (const auto marker = wire::marker_in(encoded)) {
      batches.push_back(format("{}:{}@{}", text, marker->commits ? "commit" : "abort",
                               marker->coordinator_epoch));
      continue;
    }
    if (header.is_transactional) text += 't';
    batches.push_back(text + (batch ? format("#{:04x}", content.value() & 0xffff) : "#corrupt"));
  }
  if (views->leftover > 0) batches.emplace_back("cut");
  return joined(batches, ",");
}

class Printer : public FieldSink {
 public:
  explicit Printer(const Aliases& names) : names_(names) {}

  void integer(std::string_view name, std::int64_t value) override {
    if (name == "producer_id" && value > 0) return put(name, text_of_producer(value, names_));
    if (value > 0 && (name == "last_timestamp" || name == "transaction_start_time_ms"))
      return put(name, "set");
    if (value != 0 || name.empty()) put(name, format("{}", value));
  }
  void boolean(std::string_view name, bool value) override {
    if (value) put(name, "true");
  }
  void text(std::string_view name, std::string_view value) override {
    const auto known = names_.find(std::string(value));
    if (value != "NONE")
      put(name, known == names_.end() ? std::string(value.substr(0, 40)) : known->second);
  }
  void duration(std::string_view name, Duration value) override { put(name, to_text(value)); }
  void bytes(std::string_view name, ByteView value) override {
    if (value.empty()) return;
    put(name, name == "bytes" ? text_of_batches(value, names_)
                              : format("#{:04x}", hash64(value) & 0xffff));
  }
  void absent(std::string_view) override {}
  void open_struct(std::string_view name) override { open_.push_back({std::string(name), {}}); }
  void open_list(std::string_view name) override { open_struct(name); }
  void close_struct() override { close("{", "}"); }
  void close_list() override {
    // Real brokers answer in the order of their hash tables, and followers catch up in any.
    auto& [name, parts] = open_.back();
    if (name == "isr_nodes" || name == "partitions" || name == "subscribed_topic_names" ||
        (!parts.empty() && parts.front().starts_with('{') && name != "protocols"))
      std::sort(parts.begin(), parts.end());
    close("[", "]");
  }
  std::string line() const { return joined(open_.front().parts, " "); }

 private:
  struct Open {
    std::string name;
    std::vector<std::string> parts;
  };
  void put(std::string_view name, const std::string& value) {
    if (name.empty()) return open_.back().parts.push_back(value);
    if (value.empty() || std::find(left_out.begin(), left_out.end(), name) != left_out.end())
      return;
    open_.back().parts.push_back(name == "bytes" ? value : format("{}={}", name, value));
  }
  void close(std::string_view before, std::string_view after) {
    const Open closed = std::move(open_.back());
    open_.pop_back();
    if (!closed.parts.empty() || closed.name.empty())
      put(closed.name, format("{}{}{}", before, joined(closed.parts, " "), after));
  }

  const Aliases& names_;
  std::vector<Open> open_{1};
};

}  // namespace

void Transcript::name_producer(ProducerId id) {
  names_.try_emplace(format("producer {}", id), format("P{}", names_.size() + 1));
}

std::string Transcript::text_of(const DescribedView& message) const {
  Printer printer(names_);
  message.to(printer);
  return printer.line();
}

std::string differences(const std::vector<std::string>& real,
                        const std::vector<std::string>& simulated, int most) {
  const auto at = [](const auto& lines, std::size_t index) {
    return index < lines.size() ? lines[index] : std::string("(nothing)");
  };
  std::string text;
  for (std::size_t index = 0; index < std::max(real.size(), simulated.size()) && most > 0;
       ++index) {
    if (at(real, index) == at(simulated, index)) continue;
    text += format("line {}\n  real:      {}\n  simulated: {}\n", index + 1, at(real, index),
                   at(simulated, index));
    --most;
  }
  return text;
}

}  // namespace logquake::kafka::conformance

// The descriptions of messages against Kafka's own: each field's place, type and versions.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "models/protocol/admin.h"
#include "models/protocol/allocate_producer_ids.h"
#include "models/protocol/alter_configs.h"
#include "models/protocol/alter_partition.h"
#include "models/protocol/api_versions.h"
#include "models/protocol/control.h"
#include "models/protocol/create_partitions.h"
#include "models/protocol/delete_records.h"
#include "models/protocol/describe_cluster.h"
#include "models/protocol/elect_leaders.h"
#include "models/protocol/fetch.h"
#include "models/protocol/group_admin.h"
#include "models/protocol/group_deletion.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/group_offsets.h"
#include "models/protocol/init_producer_id.h"
#include "models/protocol/list_offsets.h"
#include "models/protocol/metadata.h"
#include "models/protocol/offset_for_leader_epoch.h"
#include "models/protocol/partition_reassignments.h"
#include "models/protocol/produce.h"
#include "models/protocol/transaction_admin.h"
#include "models/protocol/transactions.h"
#include "models/protocol/wire/api.h"
#include "sim/base/format.h"

namespace logquake::kafka::wire {
namespace {

struct Versions {
  int from = 0;
  int to = 0;
  bool operator==(const Versions&) const = default;
  Versions within(Versions outer) const {
    return {std::max(from, outer.from), std::min(to, outer.to)};
  }
};

// One field as both sides tell it.
struct Field {
  std::size_t depth = 0;
  std::string name;
  std::string type;
  Versions versions{};
  std::string null;  // the versions in which it can be null
  int tag = -1;
  bool ignorable = false;

  std::string line(Versions outer) const {
    const bool is_lacking = versions != outer;
    return format("{}{} {} {}-{}{}{}{}\n", std::string(depth * 2, ' '), name, type, versions.from,
                  versions.to, null.empty() ? "" : " null=" + null,
                  tag < 0 ? "" : format(" tag={}", tag),
                  ignorable && is_lacking ? " ignorable" : "");
  }
};

std::string range_text(Versions versions) { return format("{}-{}", versions.from, versions.to); }

// "topicName" and "topic_name" are one name.
std::string bare(std::string_view name) {
  std::string letters;
  for (const char c : name) {
    if (c != '_') letters += static_cast<char>(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
  }
  return letters;
}

template <class T>
std::string type_of() {
  if constexpr (std::is_same_v<T, bool>) {
    return "bool";
  } else if constexpr (std::is_enum_v<T>) {
    return type_of<std::underlying_type_t<T>>();
  } else if constexpr (is_id<T>) {
    return type_of<typename T::rep>();
  } else if constexpr (std::is_integral_v<T>) {
    return format("int{}", sizeof(T) * 8);
  } else if constexpr (std::is_same_v<T, std::string>) {
    return "string";
  } else if constexpr (std::is_same_v<T, Bytes>) {
    return "bytes";
  } else if constexpr (std::is_same_v<T, RecordData>) {
    return "records";
  } else if constexpr (std::is_same_v<T, Uuid>) {
    return "uuid";
  } else if constexpr (logquake::detail::is_optional<T>) {
    return type_of<typename T::value_type>();
  } else if constexpr (logquake::detail::is_vector<T>) {
    return "[]" + type_of<typename T::value_type>();
  } else {
    return "structure";
  }
}

class Description {
 public:
  explicit Description(Versions versions) : outer_(versions) {}

  template <class T>
  void operator()(std::string_view name, T& field) {
    (*this)(FieldVersions{}, name, field);
  }
  template <class T>
  void operator()(const FieldVersions& versions, std::string_view name, T& field) {
    constexpr bool can_be_null = logquake::detail::is_optional<T> || std::is_same_v<T, RecordData>;
    add(versions, name, type_of<T>(), can_be_null);
    within(versions, field);
  }
  void operator()(const FieldVersions& versions, std::string_view name, std::string&, bool&) {
    add(versions, name, "string", true);
  }
  const std::string& text() const { return text_; }

 private:
  Versions range(const FieldVersions& versions) const {
    return Versions{versions.since, versions.until}.within(outer_);
  }
  void add(const FieldVersions& versions, std::string_view name, std::string type, bool is_null) {
    const auto here = range(versions);
    if (here.from > here.to) return;
    const auto null = Versions{versions.nullable_since, here.to}.within(here);
    text_ +=
        Field{
            depth_,       bare(name),        std::move(type), here, is_null ? range_text(null) : "",
            versions.tag, versions.ignorable}
            .line(outer_);
  }
  template <class T>
  void within(const FieldVersions& versions, T& field) {
    if constexpr (logquake::detail::is_optional<T> || logquake::detail::is_vector<T>) {
      typename T::value_type element{};
      within(versions, element);
    } else if constexpr (Described<T> && !std::is_same_v<T, RecordData>) {
      const auto outer = std::exchange(outer_, range(versions));
      ++depth_;
      if (outer_.from <= outer_.to) field.io(*this);
      --depth_;
      outer_ = outer;
    }
  }
  std::size_t depth_ = 1;
  Versions outer_;
  std::string text_;
};

using Layouts = std::map<std::string, std::string>;

// The layouts on file are those of 3.7.0. Golden messages cover the later versions.
int newest_on_file(const std::string& message) {
  std::ifstream file(LOGQUAKE_SOURCE_DIR + "/models/protocol/wire/testdata/layouts.txt");
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with(message + " ")) return std::stoi(line.substr(line.find('-') + 1));
  }
  return -1;
}

template <class... Requests>
Layouts described() {
  Layouts all;
  const auto add = [&all]<class Message>(Message message, ApiKey key, std::string_view kind) {
    Description description({0, newest_on_file(format("{}{}", name_of(key), kind))});
    message.io(description);
    all[std::string(name_of(key)) + std::string(kind)] = description.text();
  };
  (add(Requests{}, Requests::api_key, "Request"), ...);
  (add(typename Requests::Response{}, Requests::api_key, "Response"), ...);
  return all;
}

// What is called otherwise here.
std::string our_name(const std::string& name) {
  using Pair = std::pair<std::string_view, std::string_view>;
  constexpr std::array<Pair, 8> ours{{
      {"forgottentopicsdata", "forgottentopics"},
      {"generationidormemberepoch", "generationid"},
      {"logappendtimems", "logappendtime"},
      {"resultsbytopicv3andbelow", "resultsbytopic"},
      {"v3andbelowproducerepoch", "producerepoch"},
      {"v3andbelowproducerid", "producerid"},
      {"v3andbelowtopics", "topics"},
      {"v3andbelowtransactionalid", "transactionalid"},
  }};
  const auto* const found = std::ranges::find(ours, name, &Pair::first);
  return found == ours.end() ? name : std::string(found->second);
}

Versions versions_of(const std::string& text) {
  const auto dash = text.find('-');
  return {std::stoi(text.substr(0, dash)), std::stoi(text.substr(dash + 1))};
}

Layouts kafkas() {
  Layouts all;
  std::string* message = nullptr;
  std::vector<Versions> outer;
  std::ifstream file(LOGQUAKE_SOURCE_DIR + "/models/protocol/wire/testdata/layouts.txt");
  for (std::string line; std::getline(file, line);) {
    if (line.empty() || line.starts_with('#')) continue;
    std::istringstream words(line);
    Field field;
    std::string versions;
    field.depth = line.find_first_not_of(' ') / 2;
    words >> field.name;
    if (field.depth == 0) {
      words >> versions;
      message = &all[field.name];
      outer = {versions_of(versions)};
      continue;
    }
    words >> field.type >> versions;
    outer.resize(field.depth);
    field.versions = versions_of(versions).within(outer.back());
    outer.push_back(field.versions);
    if (field.versions.from > field.versions.to) continue;
    for (std::string word; words >> word;) {
      if (word.starts_with("null=")) {
        field.null = range_text(versions_of(word.substr(5)).within(field.versions));
      } else if (word.starts_with("tag=")) {
        field.tag = std::stoi(word.substr(4));
      } else {
        field.ignorable = true;
      }
    }
    const auto kind = field.type.find_first_not_of("[]");
    if (field.type[kind] >= 'A' && field.type[kind] <= 'Z')
      field.type.replace(kind, 99, "structure");
    field.name = our_name(bare(field.name));
    *message += field.line(outer[field.depth - 1]);
  }
  return all;
}

TEST(Layouts, AreKafkas) {
  const auto ours = described<
      ProduceRequest, FetchRequest, ListOffsetsRequest, MetadataRequest, LeaderAndIsrRequest,
      StopReplicaRequest, UpdateMetadataRequest, ControlledShutdownRequest, OffsetCommitRequest,
      OffsetFetchRequest, FindCoordinatorRequest, JoinGroupRequest, HeartbeatRequest,
      LeaveGroupRequest, SyncGroupRequest, DescribeGroupsRequest, ListGroupsRequest,
      ApiVersionsRequest, CreateTopicsRequest, DeleteTopicsRequest, DeleteRecordsRequest,
      InitProducerIdRequest, OffsetForLeaderEpochRequest, AddPartitionsToTxnRequest,
      AddOffsetsToTxnRequest, EndTxnRequest, WriteTxnMarkersRequest, TxnOffsetCommitRequest,
      DescribeConfigsRequest, AlterConfigsRequest, CreatePartitionsRequest, DeleteGroupsRequest,
      ElectLeadersRequest, IncrementalAlterConfigsRequest, AlterPartitionReassignmentsRequest,
      ListPartitionReassignmentsRequest, OffsetDeleteRequest, AlterPartitionRequest,
      DescribeClusterRequest, DescribeProducersRequest, DescribeTransactionsRequest,
      ListTransactionsRequest, AllocateProducerIdsRequest>();

  const auto theirs = kafkas();
  EXPECT_EQ(ours.size(), theirs.size());
  for (const auto& [name, layout] : theirs) EXPECT_EQ(ours.at(name), layout) << name;
}

}  // namespace
}  // namespace logquake::kafka::wire

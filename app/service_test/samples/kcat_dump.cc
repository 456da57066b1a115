// Records as `kcat -C -J` prints them, one envelope a line. Source: kcat(1), and its README.
#include <set>

#include "app/service_test/samples/readers.h"
#include "sim/base/format.h"

namespace logquake::scenario::service_test::samples {
namespace {

bool is_kcat_envelope(const Json& json) {
  return member(json, "topic").text() != nullptr && json.find("payload") != nullptr &&
         member(json, "partition").integer() != nullptr &&
         member(json, "offset").integer() != nullptr;
}

Sample record_in_envelope(const Json& envelope) {
  Sample record{.topic = text_member(envelope, "topic"),
                .key = plain(member(envelope, "key")),
                .body = plain(member(envelope, "payload"))};
  auto headers = members(member(envelope, "headers"));
  const auto& flat = elements(member(envelope, "headers"));  // name, value, name, value
  for (std::size_t at = 0; at + 1 < flat.size(); at += 2)
    headers.push_back({plain(flat[at]), flat[at + 1]});
  for (const auto& [name, value] : headers) {
    if (record.headers.contains(name))
      record.notes.push_back(format("only the last header {} is sent", name));
    if (value.is_null())
      record.notes.push_back(format("the header {} is empty instead of null", name));
    record.headers[name] = plain(value);
  }
  return record;
}

/// Records of one kind take the same path through a consumer.
std::string kind_of_record(const Sample& record) {
  constexpr auto names_kind = "(?i)type|^(event|op|action|kind)$";
  auto kind = record.topic;
  for (const auto& [name, value] : record.headers)
    kind += format("\n{}={}", name, has_match(name, names_kind) ? value : "");
  const auto body = connect::json_or_null(record.body);
  for (const auto& [name, value] : members(body))
    kind += format("\n{}:{}", name, has_match(name, names_kind) ? plain(value) : "");
  return kind;
}

}  // namespace

bool read_kcat_dump(ExampleFile& file) {
  constexpr std::size_t most_records = 3;  // chosen: each costs about thirty runs
  // One envelope may have been formatted, as by jq.
  const auto whole = connect::json_or_null(file.text);
  if (is_kcat_envelope(whole)) file.text = to_json_text(whole);
  if (!is_kcat_envelope(connect::json_or_null(file.line_at(0)))) return false;
  auto& records = file.found.samples;
  std::set<std::string> kinds;
  std::size_t lines = 0;
  std::string problem;
  for (std::size_t at = 0; at < file.text.size() && file.may_read_line(at);
       at += file.line_at(at).size() + 1) {
    if (trim(file.line_at(at)).empty()) continue;
    ++lines;
    const auto envelope = connect::json_or_null(file.line_at(at));
    if (!is_kcat_envelope(envelope)) {
      file.found.skipped.push_back(
          file.origin_at(at) +
          ": expected a line of kcat -J, with topic, partition, offset and payload");
      return true;
    }
    if (member(envelope, "payload").text() == nullptr) {
      problem = file.origin_at(at) +
                (member(envelope, "payload").is_null()
                     ? ": expected a payload, found a tombstone; --input can send one"
                     : ": kcat has decoded this payload, and its schema is not known; give the "
                       ".avsc file");
      continue;
    }
    auto record = record_in_envelope(envelope);
    if (records.size() == most_records || !kinds.insert(kind_of_record(record)).second) continue;
    record.origin = file.origin_at(at);
    records.push_back(std::move(record));
  }
  if (records.empty()) {
    file.found.skipped.push_back(problem);
  } else if (lines > records.size()) {
    records.front().notes.push_back(format(
        "{} of the file's {} records {} tried: the first of each kind, up to {}, and no tombstone",
        records.size(), lines, records.size() == 1 ? "is" : "are", most_records));
  }
  return true;
}

}  // namespace logquake::scenario::service_test::samples

#include "models/connect/stores/local_log.h"

#include "models/connect/data/json.h"
#include "sim/disk/disk.h"

namespace logquake::connect {

Result<std::map<std::string, std::string>> LocalLog::load() {
  if (file_.empty()) return values_;
  auto file = node_.disk().open(file_, sim::Open::create);
  const auto bytes = file ? file->read_all() : file.error();
  if (!bytes) return connect_error(to_string(bytes.error()));
  const auto json = parse_json(text_of(*bytes));
  if (!json || json->object() == nullptr) return values_;
  for (const auto& [key, value] : *json->object()) {
    if (value.text() != nullptr) values_[key] = *value.text();
  }
  return values_;
}

Status LocalLog::put(const std::string& key, const std::optional<std::string>& value) {
  if (file_.empty()) return {};
  writing_.lock();
  values_.erase(key);
  if (value) values_[key] = *value;
  Json json = Json::Object{};
  for (const auto& [name, text] : values_) json.set(name, text);
  auto file = node_.disk().open(file_, sim::Open::create);
  logquake::Status status = file ? file->truncate(0) : file.error();
  if (status) status = file->append(to_bytes(to_json_text(json)));
  writing_.unlock();
  return status ? Status() : connect_error(to_string(status.error()));
}

}  // namespace logquake::connect

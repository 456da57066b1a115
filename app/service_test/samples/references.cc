#include "app/service_test/samples/references.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

#include "app/service_test/samples/readers.h"
#include "app/service_test/samples/schema_example.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario::service_test::samples {
namespace {

constexpr auto included_key = "x-included-files";

class FileInclusion {
 public:
  explicit FileInclusion(const ExampleFile& file) : file_(file) {}

  void run(Json& document) {
    redirect(document, "");
    Json included = Json::Object();
    for (std::size_t at = 0; at < parts_.size(); ++at) {
      auto [path, part] = std::move(parts_[at]);
      redirect(part, path);
      included.set(std::to_string(at), std::move(part));
    }
    if (document.object() != nullptr) document.set(included_key, std::move(included));
  }

 private:
  /// `path` is that of the file that has the value; empty for the document itself.
  void redirect(Json& value, const std::string& path) {
    if (auto* list = value.array()) {
      for (auto& each : *list) redirect(each, path);
    }
    if (value.object() == nullptr) return;
    for (auto& [key, inner] : *value.object()) {
      if (key == "$ref" && inner.text() != nullptr)
        inner = Json(target_of(*inner.text(), path));
      else
        redirect(inner, path);
    }
  }

  std::string target_of(const std::string& reference, const std::string& from) {
    const auto hash = std::min(reference.find('#'), reference.size());
    const auto path = hash == 0
                          ? from
                          : (std::filesystem::path(from).parent_path() / reference.substr(0, hash))
                                .lexically_normal()
                                .string();
    if (path.empty() || contains(reference, ':')) return reference;
    const auto [place, is_new] = places_.try_emplace(path);
    if (const auto text = is_new ? file_.read(path) : std::string(); text && is_new) {
      place->second = format("#/{}/{}", included_key, parts_.size());
      parts_.emplace_back(path, json_or_yaml(*text));
    }
    if (place->second.empty()) return reference;
    return place->second + reference.substr(std::min(hash + 1, reference.size()));
  }

  const ExampleFile& file_;
  std::map<std::string, std::string> places_;  // by path; empty if the file cannot be read
  std::vector<std::pair<std::string, Json>> parts_;
};

}  // namespace

void include_referenced_files(const ExampleFile& file, Json& document) {
  FileInclusion(file).run(document);
}

std::vector<std::string> broken_references(const Json& document, const Json& operation) {
  constexpr std::size_t most_values = 3000;  // as many as an example is made of
  std::vector<std::string> broken;
  std::set<std::string> seen;
  std::vector all{&member(operation, "parameters"), &member(operation, "requestBody")};
  for (std::size_t at = 0; at < std::min(all.size(), most_values); ++at) {
    const auto& value = *all[at];
    for (const auto& each : elements(value)) all.push_back(&each);
    for (const auto& each : members(value)) all.push_back(&each.value);
    const auto reference = text_member(value, "$ref");
    if (reference.empty() || !seen.insert(reference).second) continue;
    all.push_back(&resolved(document, value));
    if (all.back()->is_null()) broken.push_back(reference);
  }
  return broken;
}

}  // namespace logquake::scenario::service_test::samples

#include "harness/scenario/tls_table.h"

#include <algorithm>
#include <filesystem>

namespace logquake::scenario {

void resolve_tls_paths(Value& document, const std::string& scenario_file) {
  auto* table = document.find(tls_key);
  if (table == nullptr) return;
  const auto folder = (std::filesystem::current_path() / scenario_file).parent_path();
  for (const auto& [key, place, path] : std::vector(table->entries())) {
    if (!path.is(Value::Kind::text) || path.text().empty() || path.text().contains("-----BEGIN"))
      continue;
    auto& resolved = *table->find(key) = Value::of_text((folder / path.text()).lexically_normal());
    resolved.place = path.place;
  }
}

void check_tls_table(TableReader& root) {
  auto table = root.table(tls_key);
  if (!table) return;
  for (const auto* key : {"certificate", "key", "ca"}) {
    if (table->text(key).contains("-----BEGIN"))
      table->fail(key, Phrase("expected the path of a PEM file, found its content"));
  }
  if (table->has("key") && !table->has("certificate"))
    table->fail("key", Phrase("needs a `certificate`"));
}

std::optional<TlsFiles> tls_files_of(const Value& document, const std::vector<Door>& doors) {
  const auto* table = document.find(tls_key);
  if (table == nullptr) {
    const auto has_listener = [](const Door& door) { return door.tls.has_listener; };
    return std::ranges::any_of(doors, has_listener) ? std::optional(TlsFiles()) : std::nullopt;
  }
  const auto path = [table](const char* key) {
    return table->find(key) == nullptr ? std::string() : table->find(key)->text();
  };
  return TlsFiles{path("certificate"), path("key"), path("ca")};
}

}  // namespace logquake::scenario

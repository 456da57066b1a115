#include "harness/scenario/content_hash.h"

#include <string>
#include <string_view>

#include "harness/scenario/covers_table.h"
#include "harness/scenario/stored_defaults.h"
#include "sim/base/format.h"
#include "sim/base/hash.h"

namespace logquake::scenario {

extern const std::string_view reworded_abouts_tsv;

// `about` is part of the hash. A shipped scenario whose `about` was reworded is hashed with the
// released wording, so that its run names stay valid and its stored hunts can be resumed.
std::uint64_t content_hash_of(const Value& document) {
  // The first two change no event of a run, and release 0.6 did not have the third.
  for (const auto key :
       {std::string_view(covers_key), std::string_view("allow-dead-links"), defaults_key}) {
    if (document.find(key) == nullptr || (key == defaults_key && !has_former_defaults(document)))
      continue;
    Value run_only = document;
    run_only.remove(key);
    return content_hash_of(run_only);
  }
  const auto* about = document.find("about");
  if (about == nullptr || !about->is(Value::Kind::text)) return hash64(canonical_text(document));
  const auto key = format("\n{}\t", about->text());
  const auto at = reworded_abouts_tsv.find(key);
  if (at == std::string_view::npos) return hash64(canonical_text(document));
  const auto rest = reworded_abouts_tsv.substr(at + key.size());
  Value released = document;
  released.set("about", Value::of_text(std::string(rest.substr(0, rest.find('\n')))));
  return hash64(canonical_text(released));
}

}  // namespace logquake::scenario

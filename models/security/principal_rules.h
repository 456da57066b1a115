// ssl.principal.mapping.rules: the user that a client certificate stands for.
// Source: KIP-371, and "Customizing SSL User Name" in Kafka's documentation.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/regex.h"

namespace logquake::kafka {

class PrincipalRules {
 public:
  /// Returns nothing if `text` is no list of DEFAULT and RULE:pattern/replacement/[LU].
  static std::optional<PrincipalRules> parse(std::string_view text);
  /// Returns nothing if no rule applies to the distinguished name.
  std::optional<std::string> user_of(const std::string& subject) const;

 private:
  struct Rule {
    std::optional<Regex> pattern{};  // DEFAULT has none
    std::string replacement{};
    std::string letters{};  // "L", "U" or empty
  };
  std::vector<Rule> rules_;  // none is the same as DEFAULT
};

}  // namespace logquake::kafka

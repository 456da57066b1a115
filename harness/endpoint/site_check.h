// The Host and Origin check of every HTTP port. A web page can make a browser send requests to a
// local port, and by DNS rebinding even under its own host name. Inline, because the doors do not
// link the engine.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/base/ascii.h"

namespace logquake::scenario {

enum class SitePolicy : std::uint8_t {
  unchecked,    // only to replay journals that were recorded without the check
  same_origin,  // under any host name: the user has bound the ports beyond loopback
  local,        // and only as localhost or by IP address
};

/// Whether a request with these headers is to be refused. A missing header is empty.
inline bool is_cross_site(std::string_view host, std::string_view origin, SitePolicy policy) {
  if (policy == SitePolicy::unchecked) return false;
  if (!origin.empty() && origin != "http://" + std::string(host)) return true;
  if (policy == SitePolicy::same_origin) return false;
  const std::string name =
      lower_case(host.substr(0, host.ends_with(']') ? host.size() : host.rfind(':')));
  const bool is_ipv6 = name.starts_with('[') && name.ends_with(']');
  return name != "localhost" &&
         name.find_first_not_of(is_ipv6 ? "[]:.0123456789abcdef" : ".0123456789") !=
             std::string::npos;
}

/// The text of a journal's `opens` entry. For an HTTP door it carries the policy, so that a replay
/// refuses the same requests.
inline std::string with_site_policy(const std::string& dialled, std::string_view protocol,
                                    bool is_loopback) {
  if (protocol != "connect" && protocol != "registry") return dialled;
  return dialled + (is_loopback ? " local" : " same-origin");
}

inline SitePolicy site_policy_in(std::string_view opens_text) {
  if (opens_text.ends_with(" local")) return SitePolicy::local;
  return opens_text.ends_with(" same-origin") ? SitePolicy::same_origin : SitePolicy::unchecked;
}

}  // namespace logquake::scenario

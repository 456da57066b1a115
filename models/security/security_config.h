// What a broker's server.properties says about listeners, SASL and the authorizer.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "models/security/principal_rules.h"
#include "sim/base/properties_text.h"
#include "sim/base/setting_table.h"

namespace logquake::kafka {

struct ClientListener {
  bool uses_tls = false;
  bool uses_sasl = false;
  bool asks_for_certificate = false;  // ssl.client.auth is `requested` or `required`
  bool needs_certificate = false;
};

/// A served broker has one port, which stands for all its client listeners.
struct SecurityConfig {
  using Passwords = std::map<std::string, std::string>;  // by user

  std::vector<ClientListener> listeners{{}};  // never empty
  PrincipalRules principal_rules{};
  std::map<std::string, Passwords> mechanisms{};  // empty without a SASL client listener
  bool has_authorizer = false;
  bool allows_if_no_acl = false;
  std::set<std::string> super_users{};
  bool auto_creates_topics = true;
};

/// Leaves out what check_security() refuses.
SecurityConfig read_security(const PropertiesText& text);
/// Adds to a report of check_settings(): what is not modelled, and whom the settings apply to.
void check_security(SettingsReport& report, const PropertiesText& text);

}  // namespace logquake::kafka

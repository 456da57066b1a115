#include "models/security/security_config.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/regex.h"
#include "sim/base/setting_values.h"

namespace logquake::kafka {

namespace {

/// "INTERNAL" of "INTERNAL://0.0.0.0:9092" and of "INTERNAL:PLAINTEXT".
std::string listener_name(std::string_view entry) {
  return upper_case(trimmed_value(entry.substr(0, entry.find(':'))));
}

bool is_modelled_mechanism(std::string_view name) {
  return name == "PLAIN" || name == "SCRAM-SHA-256" || name == "SCRAM-SHA-512";
}

/// The options of `MODULE FLAG name="value" ...;`, or nothing if the text has another form.
std::optional<std::map<std::string, std::string>> jaas_options(std::string_view text) {
  const auto head = Regex::parse(R"(^\s*[\w.$]+\s+(?i:required|requisite|sufficient|optional)\b)")
                        .value()
                        .find_in(text);
  if (!head) return std::nullopt;
  text.remove_prefix(head->end);
  const auto option =
      Regex::parse(
          R"re(^\s*"?([^\s=;"]+)"?\s*=\s*(?|"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|([^\s;"']+)))re")
          .value();
  std::map<std::string, std::string> options;
  while (const auto found = option.find_in(text)) {
    auto value = found->groups[2];
    for (auto at = value.find('\\'); at != std::string::npos; at = value.find('\\', at + 1))
      value.erase(at, 1);
    options[found->groups[1]] = value;
    text.remove_prefix(found->end);
  }
  if (trimmed_value(text) != ";") return std::nullopt;
  return options;
}

class SecurityReader {
 public:
  SecurityReader(const PropertiesText& text, SettingsReport& report)
      : text_(text), report_(report) {}

  SecurityConfig read() {
    auto listeners = read_listeners("listeners");
    listeners.merge(read_listeners("advertised.listeners"));
    for (const auto* key : {"control.plane.listener.name", "inter.broker.listener.name"}) {
      // On one port, only the transport tells the clients of two listeners apart.
      const auto own = upper_case(value(key));
      if (std::ranges::any_of(listeners, [&](const auto& other) {
            return other.first != own && uses_tls(other.first) == uses_tls(own);
          }))
        listeners.erase(own);
    }
    if (!listeners.empty()) config_.listeners.clear();
    for (const auto& [name, entry] : listeners) {
      auto& listener =
          config_.listeners.emplace_back(uses_tls(name), protocol_of(name).starts_with("SASL"));
      if (listener.uses_tls) read_tls(name, *entry, listener);
      if (listener.uses_sasl) read_sasl(name, *entry);
    }
    read_authorizer();
    if (config_.has_authorizer || !config_.mechanisms.empty()) refuse_own_classes();
    return config_;
  }

 private:
  using Kind = SettingRemark::Kind;

  std::string value(std::string_view key, std::string_view otherwise = {}) const {
    const auto* entry = text_.find(key);
    return std::string(entry != nullptr ? trimmed_value(entry->value) : otherwise);
  }

  /// Withdraws the notice that the setting has no effect.
  std::string_view used(std::string_view key) {
    std::erase_if(report_.notices, [key](const SettingRemark& notice) {
      return notice.kind == Kind::without_effect && notice.key == key;
    });
    return key;
  }

  void notice(const PropertyEntry& entry, std::string message) {
    report_.notices.push_back({Kind::surprising, entry.key, entry.value_place, std::move(message)});
  }

  void refuse(const PropertyEntry& entry, std::string message, std::string found) {
    report_.problems.push_back(
        {Kind::refused, entry.key, entry.value_place, std::move(message), std::move(found)});
  }

  std::string protocol_of(const std::string& listener) const {
    const auto* map = text_.find("listener.security.protocol.map");
    if (map == nullptr) return listener;  // by default each protocol is a name
    for (const auto& entry : list_value(map->value)) {
      if (listener_name(entry) == listener) return listener_name(entry.substr(entry.find(':') + 1));
    }
    return {};
  }

  bool uses_tls(const std::string& listener) const {
    return protocol_of(listener).ends_with("SSL");
  }

  std::vector<std::string> mechanisms_of(const std::string& listener) {
    const auto own = format("listener.name.{}.sasl.enabled.mechanisms", lower_case(listener));
    return list_value(value(used(own), value(used("sasl.enabled.mechanisms"), "GSSAPI")));
  }

  std::map<std::string, const PropertyEntry*> read_listeners(std::string_view key) {
    // No client connects to a KRaft controller. Kafka's sample files call its listener CONTROLLER.
    const auto of_controllers =
        list_value(upper_case(value("controller.listener.names", "CONTROLLER")));
    const auto* entry = text_.find(key);
    std::map<std::string, const PropertyEntry*> accepted;
    if (entry == nullptr) return accepted;
    for (const auto& listener : list_value(entry->value)) {
      const auto name = listener_name(listener);
      if (contains(of_controllers, name)) continue;
      const auto protocol = protocol_of(name);
      if (protocol != "PLAINTEXT" && protocol != "SSL" && protocol != "SASL_PLAINTEXT" &&
          protocol != "SASL_SSL") {
        refuse(*entry,
               "expected NAME://HOST:PORT with a name that listener.security.protocol.map maps to "
               "PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL",
               listener);
      } else if (protocol.starts_with("SASL") &&
                 std::ranges::none_of(mechanisms_of(name), is_modelled_mechanism)) {
        refuse(*entry,
               "GSSAPI and OAUTHBEARER are not modelled; expected a listener whose "
               "sasl.enabled.mechanisms has PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512",
               listener);
      } else {
        accepted[name] = entry;
      }
    }
    return accepted;
  }

  void read_tls(const std::string& name, const PropertyEntry& entry, ClientListener& listener) {
    if (std::ranges::count(config_.listeners, true, &ClientListener::uses_tls) == 1)
      notice(
          entry,
          "TLS applies to programs and to real clients of `logquake serve`, with a test CA or the "
          "files of [tls] in place of the key stores");
    used(entry.key);
    used("listener.security.protocol.map");
    // Only its own setting applies to a SASL_SSL listener (KIP-684).
    const auto own = format("listener.name.{}.ssl.client.auth", lower_case(name));
    const auto wanted = lower_case(
        value(used(own), listener.uses_sasl ? "none" : value(used("ssl.client.auth"), "none")));
    listener.needs_certificate = wanted == "required";
    listener.asks_for_certificate = listener.needs_certificate || wanted == "requested";
    const auto* rules = text_.find(used("ssl.principal.mapping.rules"));
    if (rules == nullptr) return;
    if (const auto parsed = PrincipalRules::parse(trimmed_value(rules->value))) {
      config_.principal_rules = *parsed;
    } else {
      refuse(*rules, "expected a list of DEFAULT and RULE:pattern/replacement/[LU]", rules->value);
    }
  }

  void read_sasl(const std::string& listener, const PropertyEntry& entry) {
    if (config_.mechanisms.empty())
      notice(entry,
             "SASL applies to real clients of `logquake serve`; simulated clients and brokers are "
             "trusted");
    used(entry.key);
    used("listener.security.protocol.map");
    used("inter.broker.listener.name");
    for (const auto& mechanism : mechanisms_of(listener)) {
      if (!is_modelled_mechanism(mechanism)) {
        notice(entry,
               format("the SASL mechanism {} is not modelled and is not offered", mechanism));
        continue;
      }
      auto& users = config_.mechanisms[mechanism];
      const auto key =
          lower_case(format("listener.name.{}.{}.sasl.jaas.config", listener, mechanism));
      if (const auto* jaas = text_.find(used(key))) read_users(*jaas, mechanism != "PLAIN", users);
      if (users.empty())
        notice(
            entry,
            format(
                "{} starts without users, as JAAS files are not read; add user_NAME options to {}",
                mechanism, key));
    }
  }

  void read_users(const PropertyEntry& jaas, bool is_scram, SecurityConfig::Passwords& users) {
    // From a compose file, the value still has the line continuations of a properties file.
    auto text = jaas.value;
    for (auto at = text.find("\\\n"); at != std::string::npos; at = text.find("\\\n", at))
      text[at] = ' ';
    const auto options = jaas_options(text);
    if (!options)
      return refuse(jaas,
                    "expected a login module, a flag such as required, NAME=\"VALUE\" options and "
                    "a semicolon",
                    "[hidden]");
    // On a real cluster, `kafka-storage format --add-scram` has created the broker's own account.
    if (is_scram && options->contains("username") && options->contains("password"))
      users[options->at("username")] = options->at("password");
    constexpr std::string_view prefix = "user_";
    for (const auto& [name, password] : *options) {
      if (name.starts_with(prefix)) users[name.substr(prefix.size())] = password;
    }
  }

  void read_authorizer() {
    constexpr std::string_view key = "authorizer.class.name";
    if (value(key).empty() || std::ranges::count(report_.problems, key, &SettingRemark::key) > 0)
      return;
    notice(*text_.find(used(key)),
           "ACLs apply to real clients of `logquake serve`; simulated clients and brokers are "
           "trusted");
    config_.has_authorizer = true;
    config_.allows_if_no_acl =
        boolean_value(value(used("allow.everyone.if.no.acl.found"))).value_or(false);
    config_.auto_creates_topics = boolean_value(value("auto.create.topics.enable")).value_or(true);
    for (auto rest = value(used("super.users")) + ";"; !rest.empty();
         rest.erase(0, rest.find(';') + 1))
      config_.super_users.emplace(trimmed_value(rest.substr(0, rest.find(';'))));
  }

  void refuse_own_classes() {
    for (const auto& [key, name] : text_.values()) {
      const bool decides = key.ends_with("principal.builder.class") ||
                           (key.ends_with("sasl.server.callback.handler.class") &&
                            key.find(".oauthbearer.") == std::string::npos);
      if (decides && !name.empty() && !name.starts_with("org.apache.kafka."))
        refuse(*text_.find(used(key)), "classes of your own are not modelled", name);
    }
  }

  const PropertiesText& text_;
  SettingsReport& report_;
  SecurityConfig config_;
};

}  // namespace

SecurityConfig read_security(const PropertiesText& text) {
  SettingsReport unused;
  return SecurityReader(text, unused).read();
}

void check_security(SettingsReport& report, const PropertiesText& text) {
  SecurityReader(text, report).read();
}

}  // namespace logquake::kafka

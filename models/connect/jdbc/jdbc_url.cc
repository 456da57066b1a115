#include "models/connect/jdbc/jdbc_url.h"

#include <algorithm>

#include "models/connect/api/http.h"
#include "models/connect/jdbc/jdbc_parameters.h"
#include "models/database/values/engine_kind.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::connect {
namespace {

constexpr std::string_view scheme = "jdbc:";

std::size_t subprotocol_end(std::string_view url) {
  return url.starts_with(scheme) ? url.find(':', scheme.size()) : std::string_view::npos;
}

/// The URL for a message: without credentials before the host or among the parameters.
std::string printable_url(std::string_view url) {
  std::string text(url);
  const auto parameters = text.find_first_of("?;");
  if (lower_case(text).find("password", parameters) != std::string::npos) text.resize(parameters);
  if (const auto at = text.rfind('@'); at != std::string::npos) text.replace(0, at, "...");
  return text;
}

Error sql_error(std::string message) {
  return {ErrorCode::connect, "java.sql.SQLException: " + std::move(message)};
}
Error unreadable(std::string_view why) { return sql_error(format("error parsing url : {}", why)); }

std::optional<std::string> parameter_in(const Properties& parameters, const std::string& name) {
  const auto at = parameters.find(name);
  return at == parameters.end() ? std::nullopt : std::optional(at->second);
}

/// Zero is for ever. The text was looked at before.
std::optional<Duration> timeout_in(const Properties& parameters, const std::string& name) {
  const auto text = parameter_in(parameters, name);
  if (!text) return std::nullopt;
  const auto digits = std::string_view(*text).substr(text->starts_with('+') ? 1 : 0);
  const auto milliseconds = parse_number<std::int32_t>(digits).value_or(0);
  return milliseconds == 0 ? Duration::max() : Duration(std::chrono::milliseconds(milliseconds));
}

/// Host and port out of "db", "db:3307", "[::1]:3307".
Status read_host(std::string_view text, JdbcUrl& url) {
  const auto bracket = text.starts_with('[') ? text.find(']') : std::string_view::npos;
  std::string_view port;
  if (bracket != std::string_view::npos) {
    url.host = text.substr(1, bracket - 1);
    if (text.substr(bracket + 1).starts_with(':')) port = text.substr(bracket + 2);
  } else {
    const auto colon = std::min(text.find(':'), text.size());
    url.host = text.substr(0, colon);
    if (colon == text.size()) return {};
    port = text.substr(colon + 1);
  }
  const auto number = parse_number<int>(port);
  if (!number) return unreadable(format("Incorrect port value : {}", port));
  url.port = *number;
  if (url.port < 0 || url.port > 65535) {
    return Error{ErrorCode::connect,
                 format("java.lang.IllegalArgumentException: port out of range:{}", url.port)};
  }
  return {};
}

/// `rest` follows "jdbc:postgresql:". The driver declines a URL that it cannot parse.
Result<JdbcUrl> parse_postgres_url(std::string_view rest, const std::string& whole,
                                   Properties parameters) {
  JdbcUrl url{.subprotocol = "postgresql", .host = "localhost", .port = 5432};
  if (const auto query = rest.find('?'); query != std::string_view::npos) {
    url.parameters = rest.substr(query + 1);
    rest = rest.substr(0, query);
  }
  if (rest.starts_with("//")) {
    const auto slash = rest.find('/', 2);
    const auto host = rest.substr(2, slash - 2);
    if (host.find(',') != std::string_view::npos)
      return sql_error(format("Not modelled by this simulation: several hosts in {}", whole));
    if (slash == std::string_view::npos || host.find_first_of("@;") != std::string_view::npos ||
        (!host.empty() && !read_host(host, url)))
      return sql_error(format("Unable to parse URL {}", whole));
    rest.remove_prefix(slash + 1);
  }
  if (rest.find_first_of("/;") != std::string_view::npos)
    return sql_error(format("Unable to parse URL {}", whole));
  for (auto [name, value] : parameters_of(url.parameters)) {
    std::ranges::replace(value, '+', ' ');
    parameters[name] = percent_decoded(value);
  }
  parameters.try_emplace("connectTimeout", "10");
  for (const auto& [name, timeout] : {std::pair("connectTimeout", &url.connect_timeout),
                                      std::pair("socketTimeout", &url.socket_timeout)}) {
    const auto text = parameter_in(parameters, name).value_or("0");
    const auto seconds = parse_number<std::int32_t>(text);
    if (!seconds)
      return sql_error(format("{} parameter value must be an integer but was: {}", name, text));
    *timeout = *seconds <= 0 ? Duration::max() : Duration(std::chrono::seconds(*seconds));
  }
  url.user = parameter_in(parameters, "user");
  url.password = parameter_in(parameters, "password");
  url.database = rest.empty() ? url.user.value_or("") : percent_decoded(rest);
  url.search_path = setting_in(parameters, "currentSchema");
  return url;
}

}  // namespace

const database::EngineKind& engine_of_url(std::string_view url) {
  return trimmed_value(url).starts_with("jdbc:postgresql:") ? database::postgres_engine
                                                            : database::mariadb_engine;
}

std::string JdbcUrl::host_and_port() const { return format("{}:{}", host, port); }

Status check_jdbc_url(std::string_view url) {
  const auto end = subprotocol_end(url);
  if (end != std::string_view::npos && end > scheme.size()) return {};
  return Error{ErrorCode::connect, format("Not a valid JDBC URL: {}", printable_url(url))};
}

Result<JdbcUrl> parse_jdbc_url(std::string_view url, const Properties& beside) {
  if (auto checked = check_jdbc_url(url); !checked.ok()) return checked.error();
  const std::string whole = printable_url(url);
  JdbcUrl parsed;
  parsed.subprotocol = url.substr(scheme.size(), subprotocol_end(url) - scheme.size());
  url.remove_prefix(subprotocol_end(url) + 1);
  if (parsed.subprotocol == database::postgres_engine.url_scheme)
    return parse_postgres_url(url, whole, beside);
  if (parsed.subprotocol != "mysql" && parsed.subprotocol != "mariadb")
    return sql_error(format("No suitable driver found for {}", whole));
  const auto slashes = url.find("//");
  if (slashes == std::string_view::npos) {
    return unreadable(format("url parsing error : '//' is not present in the url {}", whole));
  }
  const std::string_view mode = url.substr(0, slashes);
  url.remove_prefix(slashes + 2);
  const auto query = std::min(url.find('?'), url.size());
  if (query < url.size()) parsed.parameters = url.substr(query + 1);
  url = url.substr(0, query);
  const auto slash = std::min(url.find('/'), url.size());
  if (slash < url.size()) parsed.database = url.substr(slash + 1);
  url = url.substr(0, slash);

  const Properties parameters = parameters_of(parsed.parameters, beside);
  if (const auto complaint = parameter_complaint(parameters); !complaint.empty())
    return unreadable(complaint);
  if (!mode.empty() || url.starts_with("address=") || url.find(',') != std::string_view::npos) {
    return sql_error(format("Not modelled by this simulation: {} in {}; a URL has one host here",
                            mode.empty() ? url : mode, whole));
  }
  if (url.empty()) {
    return Error{ErrorCode::connect,
                 "java.sql.SQLNonTransientConnectionException: No host is defined and pipe option "
                 "is not set. Check if connection string respect format (jdbc:(mysql|mariadb):"
                 "[replication:|loadbalance:|sequential:|aurora:]//<hostDescription>"
                 "[,<hostDescription>...]/[database][?<key1>=<value1>[&<key2>=<value2>]])"};
  }
  if (url.find_first_of("@;") != std::string_view::npos)
    return unreadable("expected host:port, with user and password as parameters after '?'");
  if (auto read = read_host(url, parsed); !read.ok()) return read.error();
  parsed.connect_timeout = timeout_in(parameters, "connectTimeout");
  parsed.socket_timeout = timeout_in(parameters, "socketTimeout");
  parsed.user = parameter_in(parameters, "user");
  parsed.password = parameter_in(parameters, "password");
  parsed.tiny_int_is_bit =
      driver_boolean(parameter_in(parameters, "tinyInt1isBit").value_or("true")) == "true";
  return parsed;
}

}  // namespace logquake::connect

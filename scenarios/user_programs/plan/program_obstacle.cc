#include "scenarios/user_programs/plan/program_obstacle.h"

#include "harness/programs/program_host.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {

std::string ProgramObstacle::name() const {
  if (kind == Kind::host) return loader::unknown_host_prefix + host;
  if (kind == Kind::address) return format("{}:{}", host, port);
  return kind == Kind::protocol ? "protocol error" : subject;
}

std::string ProgramObstacle::text() const {
  if (kind == Kind::protocol) return format("{} ({}: {})", name(), host, detail);
  return kind == Kind::sql || !detail.empty() ? format("{} ({})", name(), detail) : name();
}

ProgramObstacle obstacle_in_frame(std::string_view bytes) {
  auto name = bytes;
  std::string_view detail;
  if (const auto open = bytes.find(" (");
      open != std::string_view::npos && bytes.ends_with(')') && open + 3 < bytes.size()) {
    name = bytes.substr(0, open);
    detail = bytes.substr(open + 2, bytes.size() - open - 3);
  }
  if (name.starts_with(failed_tls_prefix))
    return {.kind = ProgramObstacle::Kind::protocol,
            .reason = ProgramObstacle::Reason::failed_tls,
            .host = std::string(name.substr(failed_tls_prefix.size())),
            .detail = format("TLS has failed: {}", detail)};
  constexpr std::string_view host_prefix = loader::unknown_host_prefix;
  if (!name.starts_with(host_prefix))
    return {.subject = std::string(name), .detail = std::string(detail)};

  // Older journals have no port.
  constexpr std::string_view port_prefix = loader::unknown_host_port_prefix;
  const auto port = detail.starts_with(port_prefix) ? detail.substr(port_prefix.size()) : "";
  return {.kind = ProgramObstacle::Kind::host,
          .host = std::string(name.substr(host_prefix.size())),
          .port = parse_number<std::uint16_t>(port.substr(0, port.find(';'))).value_or(0),
          .detail = std::string(detail)};
}

}  // namespace logquake::scenario

#include "harness/programs/program_tls.h"

#include <arpa/inet.h>

#include <string>
#include <utility>
#include <vector>

#include "harness/programs/user_cache.h"
#include "harness/tls/tls_edge.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

using loader::FrameKind;

class EdgeProcess final : public ProgramProcess {
 public:
  EdgeProcess(std::unique_ptr<ProgramProcess> process, const ProgramLaunch& launch,
              std::shared_ptr<TlsAuthority> authority)
      : process_(std::move(process)),
        authority_(std::move(authority)),
        port_at_(launch.tls->port_at),
        hosts_(launch.hosts) {}

  std::vector<ProgramFrame> turn(const std::vector<ProgramFrame>& input) override {
    wall_offset_ = input.back().value;
    std::vector<ProgramFrame> next;
    for (const auto& frame : input) encrypt(frame, next);
    std::vector<ProgramFrame> output;
    for (;;) {
      for (auto& frame : process_->turn(next)) decrypt(std::move(frame), output);
      next = std::exchange(replies_, {});
      if (next.empty() || output.back().kind != FrameKind::wait) return output;
      const auto now = output.back().at;
      output.pop_back();
      for (auto& reply : next) reply.at = now;
      next.push_back({FrameKind::go, 0, now, wall_offset_});
    }
  }

 private:
  struct Connection {
    std::string host;
    std::unique_ptr<TlsEdge> edge;
  };

  void encrypt(ProgramFrame frame, std::vector<ProgramFrame>& input) {
    const auto found = connections_.find(frame.id);
    if (found != connections_.end() && frame.kind == FrameKind::data) {
      frame.bytes = found->second.edge->from_server(frame.bytes);
      if (frame.bytes.empty()) return;
    } else if (found != connections_.end() && frame.kind == FrameKind::end) {
      if (auto last = found->second.edge->close(); !last.empty() && frame.value == 0)
        input.push_back({FrameKind::data, frame.id, frame.at, 0, std::move(last)});
      connections_.erase(found);
    }
    input.push_back(std::move(frame));
  }

  void decrypt(ProgramFrame frame, std::vector<ProgramFrame>& output) {
    if (frame.kind == FrameKind::connect) open(frame);
    const auto found = connections_.find(frame.id);
    if (found != connections_.end() && frame.kind == FrameKind::send) {
      auto passed = found->second.edge->from_client(frame.bytes);
      if (!passed.to_client.empty())
        replies_.push_back({FrameKind::data, frame.id, 0, 0, std::move(passed.to_client)});
      if (!passed.failure.empty())
        output.push_back(
            {FrameKind::unsupported, 0, frame.at, 0,
             format("{}{} ({})", failed_tls_prefix, found->second.host, passed.failure)});
      frame.bytes = std::move(passed.to_server);
      if (frame.bytes.empty()) return;
    } else if (found != connections_.end() && frame.kind == FrameKind::close) {
      connections_.erase(found);
      std::erase_if(replies_, [&frame](const ProgramFrame& each) { return each.id == frame.id; });
    }
    output.push_back(std::move(frame));
  }

  void open(const ProgramFrame& connect) {
    const auto address = static_cast<std::uint32_t>(connect.value >> 16);
    const auto server = port_at_(address, static_cast<std::uint16_t>(connect.value));
    if (!server) return;
    // Java names no host in its handshake if the name has no dot.
    std::set<std::string> names{"localhost", ::inet_ntoa({htonl(address)})};
    for (const auto& [name, own] : hosts_) {
      if (own == address) names.insert(name);
    }
    const auto now = (connect.at + wall_offset_) / 1'000'000'000;
    connections_[connect.id] = {
        server->first,
        std::make_unique<TlsEdge>(authority_, TlsEdge::Server{server->second, names, now})};
  }

  std::unique_ptr<ProgramProcess> process_;
  std::shared_ptr<TlsAuthority> authority_;
  decltype(ProgramTls::port_at) port_at_;
  std::map<std::string, std::uint32_t> hosts_;
  std::map<std::int32_t, Connection> connections_;
  std::vector<ProgramFrame> replies_;  // of the edge itself
  std::int64_t wall_offset_ = 0;
};

}  // namespace

Result<ProgramTrust::Prepared> ProgramTrust::prepare(const TlsFiles& files) {
  const auto authority = TlsAuthority::create(files, TlsAuthority::Randomness::seeded);
  if (!authority) return authority.error();
  for (const auto& cache : cache_folders()) {
    const auto folder = cache / format("tls-{:016x}", (*authority)->digest());
    if (make_private_folder(cache) && make_private_folder(folder) &&
        (*authority)->write_client_files(folder))
      return Prepared{*authority, folder};
  }
  return Error{ErrorCode::io_error,
               "no folder takes the test CA's certificate; set XDG_CACHE_HOME to a writable one"};
}

Result<std::shared_ptr<TlsAuthority>> ProgramTrust::hand_to(ProgramLaunch& launch) {
  const auto& files = launch.tls->files;
  if (!prepared_.contains(files)) prepared_.emplace(files, prepare(files));
  const auto& prepared = prepared_.at(files);
  if (!prepared) return Error{prepared.error().code, "[tls]: " + prepared.error().message};
  const std::filesystem::path inside = "/run/logquake-tls";
  launch.mounts.emplace(inside, prepared->folder);
  // librdkafka's packages read no variable. They take the first bundle that they find.
  for (const auto* bundle :
       {"/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/certs/ca-certificates.crt"})
    launch.mounts.emplace(bundle, prepared->folder / TlsAuthority::ca_file);
  for (const auto* name :
       {"CURL_CA_BUNDLE", "NODE_EXTRA_CA_CERTS", "REQUESTS_CA_BUNDLE", "SSL_CERT_FILE"})
    launch.environment.emplace(name, inside / TlsAuthority::ca_file);
  launch.environment["JAVA_TOOL_OPTIONS"].insert(
      0,
      format("-Djavax.net.ssl.trustStore={} ", (inside / TlsAuthority::truststore_file).string()));
  return prepared->authority;
}

std::unique_ptr<ProgramProcess> behind_tls_edge(std::unique_ptr<ProgramProcess> process,
                                                const ProgramLaunch& launch,
                                                std::shared_ptr<TlsAuthority> authority) {
  return std::make_unique<EdgeProcess>(std::move(process), launch, std::move(authority));
}

}  // namespace logquake::scenario

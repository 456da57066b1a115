#include "commands/serve/gateway.h"

#include <sys/resource.h>
#include <unistd.h>

#include <boost/asio/posix/stream_descriptor.hpp>
#include <fstream>
#include <list>
#include <optional>
#include <utility>

#include "commands/serve/client_sockets.h"
#include "commands/serve/control_server.h"
#include "commands/serve/port_wishes.h"
#include "commands/serve/served_tls.h"
#include "commands/serve/stop_signals.h"
#include "harness/document/document_secrets.h"
#include "harness/document/text_files.h"
#include "harness/endpoint/site_check.h"
#include "harness/inspect/run_directory.h"
#include "harness/run/failure.h"
#include "harness/run/open_run.h"
#include "harness/run/runner.h"
#include "harness/scenario/fault_words.h"
#include "harness/scenario/first_start.h"
#include "harness/scenario/program_tables.h"
#include "harness/scenario/tls_table.h"
#include "harness/steps/control.h"
#include "harness/steps/fact_feed.h"
#include "reports/machine/json_report.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/injector.h"

namespace logquake::scenario {
namespace {

namespace asio = boost::asio;
using boost::system::error_code;
using RealClock = std::chrono::steady_clock;

/// The scenario with a journal that has only begun.
Result<Scenario> session_of(const Scenario& platform, const ServeRequest& request) {
  if (platform.journal) {
    return Error{ErrorCode::invalid_argument,
                 format("{} is a recorded session: replay it with `{} run`", platform.asked_for,
                        platform.catalog->program())};
  }
  const auto own = for_seed(platform, request.seed);
  if (!own) return own.error();
  auto document = own->document;
  const auto now = std::chrono::floor<std::chrono::milliseconds>(std::chrono::system_clock::now());
  document.set("name", Value::of_text(platform.name));
  document.set(
      journal_key,
      Value::of_text(text_of_journal(Journal{request.seed, WallTime(now.time_since_epoch())})));
  // Other strategies hold tasks back for milliseconds, which clients would feel.
  if (!platform.strategy) document.set("strategy", Value::of_text("fifo"));
  settle_by_default(document);
  Problems problems(platform.asked_for);
  auto session = read_scenario(std::move(document), request.directory + "/scenario.toml",
                               *platform.catalog, {}, problems);
  if (!session) return Error{ErrorCode::invalid_argument, problems.to_text()};
  if (session->setup->doors().empty()) {
    return Error{ErrorCode::invalid_argument,
                 format("{} has nothing that a real client could talk to", platform.name)};
  }
  return std::move(*session);
}

/// No client can fill the terminal, nor move its cursor.
Say tamed(const Say& say) {
  constexpr int most_a_second = 20;
  struct Second {
    RealClock::time_point end;
    int lines = 0;
  };
  return [say, second = std::make_shared<Second>()](const std::string& line) {
    if (const auto now = RealClock::now(); now > second->end) *second = {now + 1s, 0};
    if (++second->lines <= most_a_second) say(report::readable(line));
    if (second->lines == most_a_second + 1) say("further messages are suppressed for one second");
  };
}

StopSignals::Farewell farewell_of(const Scenario& session, const ServeRequest& request,
                                  const Addresses& addresses, const std::string& replay_command) {
  auto report = report_of_dead_run(
      session, request.seed, strategy_for(session, request.seed),
      Phrase("interrupted: the platform was still busy {} s after the signal, and was not checked",
             StopSignals::grace_seconds));
  report.verdict = report::Verdict::unknown;
  report.replay_command = replay_command;
  auto to_remove = request.ready_files;
  for (const auto& [key, path] : addresses.tls_files) to_remove.push_back(path);
  return {format("logquake: {}\n", report.stop), request.directory + "/verdict.json",
          report::json_report(report), exit_code_of(report.verdict), to_remove};
}

void allow_many_sockets() {
  rlimit files{};
  if (::getrlimit(RLIMIT_NOFILE, &files) != 0) return;
  files.rlim_cur = files.rlim_max;
  ::setrlimit(RLIMIT_NOFILE, &files);
}

class Gateway {
 public:
  Gateway(const ServeRequest& request, asio::ip::address bind)
      : request_(request),
        bind_(std::move(bind)),
        say_(tamed(request.say)),
        server_(
            {.obey = [this](const auto& words, auto respond) { obey(words, std::move(respond)); },
             .state = [this] { return control_ ? control_->state_json() : final_state_; },
             .ready = [this] { return addresses_.json(); },
             .facts = [this](std::int64_t after) { return facts_after(after); }},
            !bind_.is_loopback()) {}

  Status open(const std::vector<Door>& doors, const std::optional<TlsFiles>& tls) {
    const auto wishes = wished_ports(request_.ports, doors);
    if (!wishes) return Error{wishes.error().code, "--ports: " + wishes.error().message};
    addresses_ = {.host = bind_.is_unspecified() ? "127.0.0.1" : bind_.to_string(),
                  .session = request_.directory};
    if (tls) {
      auto served = ServedTls::create(*tls);
      if (!served) return served.error();
      tls_ = std::move(*served);
      addresses_.tls_files = tls_->client_files();
    }
    for (const auto& door : doors) {
      const auto& name = door.inside.host;
      const auto port =
          open(name, wishes->at(name),
               [this, name, protocol = door.protocol,
                tls_port = door.tls](ListeningPort::Socket socket) {
                 error_code gone;
                 const auto dialled =
                     bind_.is_unspecified() ? socket.local_endpoint(gone).address() : bind_;
                 if (sockets_ && !gone)
                   sockets_->admit(
                       name, with_site_policy(dialled.to_string(), protocol, bind_.is_loopback()),
                       std::move(socket),
                       tls_ ? tls_->edge_for(tls_port, dialled.to_string()) : nullptr);
               });
      if (!port) return port.error();
      addresses_.doors.push_back({door, *port});
    }
    const std::string name(control_door);
    const auto port = open(name, wishes->at(name), [this](ListeningPort::Socket socket) {
      server_.admit(std::move(socket));
    });
    if (!port) return port.error();
    addresses_.control_port = *port;
    return {};
  }

  Status host(Stage& stage, JournalFile& journal) {
    Entrance entrance(stage, journal, request_.speed);
    std::map<std::string, std::string> where;
    for (const auto& [door, port] : addresses_.doors) where[door.inside.host] = addresses_.at(port);
    sockets_.emplace(entrance, say_);
    control_.emplace(entrance, std::move(where), say_);
    stage.visitors().listen(
        {.on_bytes = [this](auto connection,
                            Bytes bytes) { sockets_->queue(connection, std::move(bytes)); },
         .on_end = [this](auto connection) { sockets_->note_end(connection); },
         .port_of = [this](const Door& door) { return ports_.at(door.inside.host).port(); },
         .on_deadline = [&entrance](const ClientDeadline& each) { entrance.note(each); }});

    if (request_.ends_with_input) watch_input();
    auto ready = request_.on_ready(addresses_);
    while (!StopSignals::take() && ready && !is_over_ && stage.goes_on()) turn(entrance);
    (void)entrance.enter({.kind = JournalEntry::Kind::ends, .text = cut_short_});
    skipped_ = entrance.skipped();
    control_->give_up();
    stage.visitors().listen({});
    control_.reset();
    sockets_.reset();
    for (auto& [name, port] : ports_) port.answer(false);
    return ready;
  }

  /// Returns the request for a run whose events and pictures the page gets.
  RunRequest watched_run(const Scenario& session) {
    constexpr std::size_t most_bytes = 8 << 20;  // chosen: minutes of a tutorial
    feed_.emplace(Film::Options{.has_metrics = true}, secrets_of(session.document), most_bytes);
    return {.seed = request_.seed,
            .watch = [this](sim::Simulation& simulation) { feed_->watch(simulation); },
            .film = feed_->film()};
  }

  const Addresses& addresses() const { return addresses_; }
  Duration skipped() const { return skipped_; }

  /// To open pages and to the callers of `end`.
  void tell_verdict(const report::RunReport& report) {
    for (const auto& respond : std::exchange(enders_, {}))
      respond({exit_code_of(report.verdict), request_.tell(report)});
    const auto deadline = RealClock::now() + 1s;
    final_state_ = format(R"({{"verdict":{}}})", final_verdict_json(report));
    // A page takes no new event until the write of the previous one has completed.
    finish_writes(deadline);
    server_.tell_pages();
    finish_writes(deadline);
  }

 private:
  ControlServer::NewFacts facts_after(std::int64_t after) {
    // A frame reads every log, so an open page gets at most a twentieth of the time.
    if (const auto began = RealClock::now(); control_ && began >= next_frame_) {
      feed_->film()->take();
      next_frame_ = began + 20 * (RealClock::now() - began);
    }
    return {feed_->json_after(after), feed_->count()};
  }

  void finish_writes(RealClock::time_point deadline) {
    while (server_.is_writing() && io_.run_one_until(deadline) > 0) {
    }
  }

  Result<std::uint16_t> open(const std::string& name, std::uint16_t wish,
                             std::function<void(ListeningPort::Socket)> take) {
    auto& port = ports_.try_emplace(name, io_, std::move(take)).first->second;
    if (const auto opened = port.open(bind_, wish); !opened) return opened.error();
    if (wish != 0 && port.port() != wish)
      request_.say(format("port {} is taken: {} is at {}", wish, name, port.port()));
    return port.port();
  }

  void obey(const std::string& words, Control::Respond respond) {
    if (!control_) return respond({1, "the session is over"});
    if (words_of(words) != std::vector<std::string>{"end"})
      return control_->obey(words, std::move(respond));
    is_over_ = true;
    enders_.push_back(std::move(respond));
  }

  void watch_input() {
    error_code trouble;
    if (!input_.is_open() && input_.assign(::dup(STDIN_FILENO), trouble)) is_over_ = true;
    input_.async_read_some(asio::buffer(unheeded_), [this](error_code ended, std::size_t) {
      if (!ended) return watch_input();
      is_over_ = true;
    });
  }

  /// A failover moves a host name, and so its port, to another machine.
  static sim::NodeId machine_behind(sim::Simulation& simulation, const std::string& host) {
    const auto& roles = simulation.injector().roles();
    const auto moved = roles.contains("host") ? roles.at("host")(host) : std::vector<sim::NodeId>();
    return moved.empty() ? simulation.node(host).id() : moved.front();
  }

  void turn(Entrance& entrance) {
    constexpr auto between_pictures = 250ms;  // chosen: the page seems to follow at once
    constexpr int most_deeds = 64;            // chosen: then answers are written again
    entrance.catch_up();
    sockets_->attend();
    auto& simulation = entrance.stage().simulation();
    for (const auto& [door, port] : addresses_.doors) {
      const auto& name = door.inside.host;
      ports_.at(name).answer(simulation.state_of(machine_behind(simulation, name)) !=
                             sim::Simulation::NodeState::down);
    }
    control_->attend();  // after the ports: a caller may connect as soon as its wait is over
    const auto now = RealClock::now();
    if (now >= next_picture_) {
      next_picture_ = now + between_pictures;
      server_.tell_pages();
      bound_memory();
    }
    // No later than the next picture, so that a signal is noticed at any speed.
    if (const auto due = std::min<RealClock::time_point>(entrance.next_due(), next_picture_);
        due > now) {
      // One that is set for earlier only costs a turn.
      if (!is_alarm_set_ || due < alarm_.expiry()) set_alarm(due);
      io_.run_one();
    }
    for (int deeds = 0; deeds < most_deeds && io_.poll_one() > 0; ++deeds) {
    }
  }

  void bound_memory() {
    const auto most =
        request_.memory.value_or(::sysconf(_SC_PHYS_PAGES) * ::sysconf(_SC_PAGESIZE) / 2);
    std::int64_t pages = 0;
    std::ifstream("/proc/self/statm") >> pages >> pages;  // the second: those that are resident
    if (most == 0 || pages * ::sysconf(_SC_PAGESIZE) <= most) return;
    cut_short_ = format(
        "it uses more than {} MiB (simulated disks are kept in memory); raise the limit with "
        "--memory",
        most >> 20);
    request_.say("the session ends: " + cut_short_);
    is_over_ = true;
  }

  void set_alarm(RealClock::time_point due) {
    is_alarm_set_ = true;
    alarm_.expires_at(due);
    alarm_.async_wait([this](error_code cancelled) { is_alarm_set_ = is_alarm_set_ && cancelled; });
  }

  const ServeRequest& request_;
  asio::ip::address bind_;
  Say say_;
  asio::io_context io_{1};
  asio::steady_timer alarm_{io_};
  asio::posix::stream_descriptor input_{io_};
  std::array<char, 256> unheeded_{};
  std::map<std::string, ListeningPort> ports_;  // by door
  Addresses addresses_;
  std::unique_ptr<ServedTls> tls_;
  ControlServer server_;
  std::optional<ClientSockets> sockets_;  // these two while the load lasts
  std::optional<Control> control_;
  std::optional<FactFeed> feed_;
  std::vector<Control::Respond> enders_;
  RealClock::time_point next_picture_;
  RealClock::time_point next_frame_;
  std::string cut_short_;  // why, where it was
  std::string final_state_ = "{}";
  Duration skipped_{};
  bool is_alarm_set_ = false;
  bool is_over_ = false;
};

}  // namespace

Result<report::RunReport> serve(const Scenario& platform, const ServeRequest& request) {
  error_code no_address;
  const auto bind =
      asio::ip::make_address(request.bind == "localhost" ? "127.0.0.1" : request.bind, no_address);
  if (no_address) {
    return Error{ErrorCode::invalid_argument,
                 format("--bind: expected an address such as 127.0.0.1 or 0.0.0.0, found \"{}\"",
                        request.bind)};
  }
  const auto session = session_of(platform, request);
  if (!session) return session.error();
  if (!bind.is_loopback()) {
    request.say(
        format("warning: anyone who can reach {} can read and change all data and inject faults, "
               "without a password",
               request.bind));
  }
  allow_many_sockets();
  Gateway gateway(request, bind);
  const auto doors = session->setup->doors();
  if (const auto opened = gateway.open(doors, tls_files_of(session->document, doors)); !opened)
    return opened.error();
  if (const auto written = write_directory(request.directory, files_of_scenario(*session));
      !written)
    return written.error();

  JournalFile journal(format("{}/{}", request.directory, journal_file), request.say);
  const auto replay_command = format("{} replay {}", shell_quoted(platform.catalog->program()),
                                     shell_quoted(request.directory));
  const StopSignals signals(farewell_of(*session, request, gateway.addresses(), replay_command));
  Status hosted;
  ProgramJournal programs;
  auto report = [&] {
    OpenRun open(*session, gateway.watched_run(*session), {.record = &programs});
    open.on_stage([&](Stage& stage, StepPlayer&) { hosted = gateway.host(stage, journal); });
    return open.finish().report;
  }();
  if (!hosted) return hosted.error();
  journal.end_with(report.fingerprint);
  if (has_programs(session->document)) {
    const auto path = format("{}/{}", request.directory, program_journal_file);
    if (!(std::ofstream(path, std::ios::binary) << programs.encode() << std::flush))
      request.say(format("warning: {}: cannot be written", path));
  }
  if (gateway.skipped() > Duration::zero())
    report.covers.left_out.push_back(
        format("the clients' own timers, which did not see the {} that `wait` skipped",
               report::rounded_text(gateway.skipped())));
  report.replay_command = replay_command;
  std::ofstream(request.directory + "/verdict.json") << report::json_report(report);
  gateway.tell_verdict(report);
  return report;
}

}  // namespace logquake::scenario

#include "commands/serve/play_server.h"

#include <algorithm>
#include <boost/asio/signal_set.hpp>
#include <list>

#include "commands/serve/control_server.h"
#include "commands/serve/tab_process.h"

namespace logquake::scenario {
namespace {

/// The tab that has been silent longest loses its run.
class BrowserTabs {
 public:
  BrowserTabs(const Catalog& catalog, const SharedRun& first) : catalog_(catalog), first_(first) {}

  TabProcess& playground_of(const std::string& name) {
    constexpr std::size_t most_tabs = 8;  // chosen: a run takes tens of megabytes
    if (const auto known = std::ranges::find(tabs_, name, &Tab::name); known != tabs_.end()) {
      tabs_.splice(tabs_.begin(), tabs_, known);
    } else {
      if (tabs_.size() == most_tabs) tabs_.pop_back();
      tabs_.push_front({name, std::make_unique<TabProcess>(catalog_, first_)});
    }
    return *tabs_.front().playground;
  }

 private:
  struct Tab {
    std::string name;
    std::unique_ptr<TabProcess> playground;
  };
  const Catalog& catalog_;
  const SharedRun& first_;
  std::list<Tab> tabs_;
};

}  // namespace

Status serve_playground(const Catalog& catalog, const SharedRun& first, std::uint16_t port,
                        const std::function<void(std::uint16_t port)>& on_ready) {
  boost::asio::io_context io(1);
  BrowserTabs tabs(catalog, first);
  const auto call = [&tabs](const std::string& tab, const std::string& request) {
    return tabs.playground_of(tab).reply_to(request);
  };
  ControlServer server({.call = call}, false);
  ListeningPort listener(
      io, [&server](ListeningPort::Socket socket) { server.admit(std::move(socket)); });
  if (auto opened = listener.open(boost::asio::ip::address_v4::loopback(), port); !opened)
    return opened;
  boost::asio::signal_set signals(io, SIGINT, SIGTERM);
  signals.async_wait([&io](boost::system::error_code, int) { io.stop(); });
  on_ready(listener.port());
  io.run();
  return {};
}

}  // namespace logquake::scenario

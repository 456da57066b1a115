#include "scenarios/zookeeper/views/znode_picture.h"

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>

#include "models/zookeeper/client/client_facts.h"
#include "models/zookeeper/client/recipes/recipe_facts.h"
#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"
#include "reports/plain_text.h"
#include "scenarios/common/nodes.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

using picture::Tone;

class ZnodePicture final : public PictureSource {
 public:
  void on_event(const sim::TraceEvent& event) override {
    if (const auto* created = event.as<zookeeper::ZnodeCreated>()) {
      add(created->path, {created->zxid, true, created->data, created->ephemeral_owner, event.at});
    } else if (const auto* changed = event.as<zookeeper::ZnodeChanged>()) {
      const auto& known = znodes_[changed->path];
      const auto owner = known.empty() ? zookeeper::SessionId() : known.back().owner;
      add(changed->path, {changed->zxid, true, changed->data, owner, event.at});
    } else if (const auto* deleted = event.as<zookeeper::ZnodeDeleted>()) {
      add(deleted->path, {deleted->zxid, false});
    } else if (const auto* established = event.as<zookeeper::LeaderEstablished>()) {
      forget_after(established->zxid);
    } else if (const auto* started = event.as<zookeeper::ServerStarted>()) {
      if (started->mode == "standalone") forget_after(started->zxid);
    } else if (const auto* opened = event.as<zookeeper::SessionCreated>()) {
      // Only the server to which the client is connected knows its node.
      const Session session{{}, opened->timeout, opened->zxid, event.at};
      auto& client = sessions_.try_emplace(opened->session, session).first->second.client;
      if (client.empty()) client = opened->client;
    } else if (const auto* expired = event.as<zookeeper::SessionExpired>()) {
      end(expired->session, Phrase("expired"), event.at);
    } else if (const auto* closed = event.as<zookeeper::SessionClosed>()) {
      end(closed->session, Phrase("closed"), event.at);
    }
  }

  void draw(picture::Picture& picture) override {
    if (sessions_.empty()) return;
    picture.work += std::ssize(znodes_) / 10 + std::ssize(sessions_) / 10;
    picture.cards["znodes 1"] = znode_card();
    std::vector<picture::Item> items;
    for (const auto& [id, session] : sessions_) {
      const bool is_over = !session.end.empty();
      items.push_back({session.client, Phrase("timeout {}", session.timeout),
                       is_over ? session.end : Phrase("open"),
                       is_over ? Tone::warning : Tone::plain, session.client, session.at});
      picture.outline += session.end.text();
    }
    std::ranges::stable_sort(items, {}, &picture::Item::at);
    picture::RecentItems recent;
    for (auto& item : items) recent.add(std::move(item));
    picture.cards["znodes 2"] =
        recent.in({picture::Subject::znodes, "1", "sessions", Phrase("Sessions")});
  }

 private:
  struct Version {
    zookeeper::Zxid zxid;
    bool exists = false;
    std::string data{};
    zookeeper::SessionId owner{};
    Instant at{};
  };
  struct Session {
    std::string client;
    Duration timeout{};
    zookeeper::Zxid zxid;
    Instant at{};
    Phrase end{};
  };

  /// Each server reports each transaction, and some do so much later.
  void add(const std::string& path, Version version) {
    auto& versions = znodes_[path];
    if (!versions.empty() && versions.back().zxid >= version.zxid) return;
    versions.push_back(std::move(version));
  }

  void forget_after(zookeeper::Zxid last) {
    for (auto& [path, versions] : znodes_)
      std::erase_if(versions, [last](const Version& each) { return each.zxid > last; });
    std::erase_if(sessions_, [last](const auto& each) { return each.second.zxid > last; });
  }

  void end(zookeeper::SessionId id, Phrase how, Instant now) {
    const auto session = sessions_.find(id);
    if (session == sessions_.end() || !session->second.end.empty()) return;
    session->second.end = std::move(how);
    session->second.at = now;
  }

  /// Shows the ephemeral znodes, and then those that have changed last.
  picture::Card znode_card() const {
    std::vector<std::pair<const std::string*, const Version*>> shown;
    for (const auto& [path, versions] : znodes_) {
      if (!versions.empty() && versions.back().exists) shown.emplace_back(&path, &versions.back());
    }
    picture::Card card{picture::Subject::znodes, "1", "znodes", Phrase("Znodes")};
    std::ranges::stable_sort(shown, std::ranges::greater(), [](const auto& each) {
      return std::tuple(each.second->owner != zookeeper::SessionId(), each.second->zxid);
    });
    card.more = std::ssize(shown);
    shown.resize(std::min(shown.size(), picture::most_items));
    card.more -= std::ssize(shown);
    std::ranges::sort(shown, {}, [](const auto& each) { return *each.first; });
    for (const auto& [path, version] : shown) {
      auto& item = card.items.emplace_back(picture::Item{.at = version->at});
      item.text = report::without_middle(report::readable(*path), 44);
      if (!version->data.empty()) item.text += " = " + picture::excerpt(version->data, 16);
      if (const auto owner = sessions_.find(version->owner); owner != sessions_.end()) {
        item.key = owner->second.client;
        item.flag = Phrase("ephemeral, {}", item.key);
      }
    }
    return card;
  }

  std::map<std::string, std::vector<Version>> znodes_;
  std::map<zookeeper::SessionId, Session> sessions_;
};

class ZookeeperClientPicture final : public PictureSource {
 public:
  void on_event(const sim::TraceEvent& event) override {
    const auto client = [&]() -> Client& { return clients_[std::string(event.node_name)]; };
    const auto add = [&](Phrase text, Tone tone = Tone::plain, Phrase flag = {}) {
      client().calls.add({{}, std::move(text), std::move(flag), tone, {}, event.at});
    };
    if (const auto* reply = event.as<zookeeper::ReplyReceived>()) {
      if (reply->op == zookeeper::OpCode::get_data && reply->stat)
        add(Phrase("reads {} = {}", picture::excerpt(reply->path),
                   picture::excerpt(reply->data, 12)));
    } else if (event.as<zookeeper::WriteAcknowledged>() != nullptr) {
      ++client().writes;
    } else if (const auto* added = event.as<zookeeper::CounterAdded>()) {
      add(Phrase("writes {} = {}", added->path, added->value), Tone::good);
    } else if (const auto* seen = event.as<zookeeper::MembersSeen>()) {
      add(Phrase("sees {}", joined(seen->members)));
    } else if (const auto* headed = event.as<zookeeper::LineHeaded>()) {
      client().holds = Phrase("believes that it holds {}", headed->line);
      add(Phrase("acquires {} with token {}", headed->line, headed->token.value() & UINT32_MAX),
          Tone::good);
    } else if (const auto* left = event.as<zookeeper::LineLeft>()) {
      client().holds = {};
      add(Phrase("releases {}", left->line));
    } else if (const auto* used = event.as<zookeeper::ResourceUsed>()) {
      add(Phrase("writes to the file with token {}", used->token.value() & UINT32_MAX),
          used->accepted ? Tone::plain : Tone::wrong,
          used->accepted ? Phrase() : Phrase("refused"));
    } else if (const auto* connected = event.as<zookeeper::ClientConnected>()) {
      client().server = connected->server.substr(0, connected->server.find(':'));
    } else if (event.as<zookeeper::ClientDisconnected>() != nullptr) {
      client().server.clear();
    } else if (event.as<zookeeper::ClientExpired>() != nullptr) {
      client().server.clear();
      add(Phrase("learns that its session has expired"), Tone::warning);
    } else if (const auto lost = clients_.find(machine_lost(event)); lost != clients_.end()) {
      lost->second.server.clear();
      lost->second.holds = {};
    }
  }

  void draw(picture::Picture& picture) override {
    for (const auto& [node, client] : clients_) {
      if (!picture.nodes.contains(node)) continue;
      picture::Card card{
          .subject = picture::Subject::znodes, .row = "2", .kind = "client", .node = node};
      if (client.server.empty()) {
        card.error = Phrase("not connected");
        picture::add_role(picture, node, card.error);
      } else {
        card.note = Phrase("on {}, {} acknowledged", client.server,
                           report::counted(client.writes, "write"));
      }
      if (!client.holds.empty()) card.title = client.holds;
      picture.cards["znodes client " + node] = client.calls.in(std::move(card));
    }
  }

 private:
  struct Client {
    std::string server;
    Phrase holds;
    std::int64_t writes = 0;
    picture::RecentItems calls{4};
  };
  std::map<std::string, Client> clients_;
};

}  // namespace

std::unique_ptr<PictureSource> znode_picture() { return std::make_unique<ZnodePicture>(); }

std::unique_ptr<PictureSource> zookeeper_client_picture() {
  return std::make_unique<ZookeeperClientPicture>();
}

}  // namespace logquake::scenario

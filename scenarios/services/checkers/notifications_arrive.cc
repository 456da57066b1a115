// What a service tells an audience is shown on its devices: all of it, and on all in one order.
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "harness/scenario/grants.h"
#include "models/services/facts.h"
#include "scenarios/services/checkers/checkers.h"
#include "scenarios/services/excuses.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class NotificationsArrive : public Checker {
 public:
  explicit NotificationsArrive(const AppsPlan* plan) : plan_(*plan) {}

  void on_fact(const sim::TraceEvent& event, Findings& /*findings*/) override {
    if (const auto* notified = event.as<services::Notified>()) {
      auto& told =
          told_[{notified->audience,
                 notified->is_push ? "" : std::string(without_number(notified->instance))}];
      if (!told.facts.try_emplace(notified->id, event.id).second) return;
      const auto number = services::number_in(notified->id);
      told.is_in_order = told.is_in_order && number && *number > told.last;
      told.last = number.value_or(0);
    } else if (const auto* received = event.as<services::DeviceReceived>()) {
      shown_.emplace(received->device, received->id);
    } else if (const auto* dropped = event.as<services::PushDropped>()) {
      dropped_[{dropped->audience, dropped->id}] = dropped->why;
    } else if (const auto* changed = event.as<services::DeviceChanged>()) {
      if (changed->to == "given up") given_up_.insert(changed->device);
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    if (!ending.pending.empty()) return;
    std::size_t due = 0;
    for (std::size_t at = 0; at < plan_.devices.size(); ++at) {
      const auto& device = plan_.devices[at];
      const auto name = format("device-{}", at + 1);
      const auto& told = told_[{device.audience, device.service}];
      due += told.facts.size();
      for (const auto& [id, fact] : told.facts) {
        if (shown_.contains({name, id})) continue;
        const auto grant = excuse(device, name, id, told.is_in_order);
        findings.breach(
            {"S-INV-55",
             Harm::loss,
             grant ? Phrase("a device never shows a notification")
                   : Phrase("{} never shows {} (audience {})", name, id, device.audience),
             {},
             1,
             {fact}},
            grant);
      }
    }
    if (due == 0)
      return findings.unknown(Phrase("nothing was emitted or pushed to any device's audience"));
    findings.promise("S-INV-55",
                     Phrase("devices have shown {} of {} notifications", shown_.size(), due));
  }

 private:
  struct Told {
    std::map<std::string, sim::EventId> facts;
    std::int64_t last = 0;
    bool is_in_order = true;
  };

  Grant excuse(const DeviceWorkload& device, const std::string& name, const std::string& id,
               bool is_in_order) const {
    if (device.service.empty()) {
      const auto dropped = dropped_.find({device.audience, id});
      if (dropped == dropped_.end()) return {};
      return {&excuses::dropped_push, dropped->second};
    }
    const auto& service = *plan_.service(device.service);
    const bool reaches_all = std::ranges::any_of(
        service.listeners, [](const auto& each) { return each.group_on("") != each.group; });
    if (given_up_.contains(name))
      return {&excuses::missed_notification,
              Phrase("its EventSource stopped reconnecting after a response other than 200")};
    if (service.instances > 1 && !reaches_all)
      return {&excuses::other_instance,
              Phrase("the device is connected to another instance, or to none")};
    if (service.replay.empty())
      return {&excuses::missed_notification,
              Phrase("it was not connected, and nothing is replayed")};
    if (!is_in_order)
      return {&excuses::missed_notification,
              Phrase("ids were not assigned in commit order, so the replay skips one")};
    return {};
  }

  const AppsPlan& plan_;
  std::map<std::pair<std::string, std::string>, Told> told_;  // by audience, and service or none
  std::set<std::pair<std::string, std::string>> shown_;       // device and id
  std::map<std::pair<std::string, std::string>, std::string> dropped_;
  std::set<std::string> given_up_;
};

class SameOrderForAll : public Checker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    if (const auto* notified = event.as<services::Notified>()) {
      if (!emitted_.emplace(notified->instance, notified->audience, notified->id).second)
        repeated_.insert(notified->id);
    }
    const auto* received = event.as<services::DeviceReceived>();
    // Who has missed the first of two copies sees the second, later.
    if (received == nullptr || repeated_.contains(received->id)) return;
    auto& members = rooms_[received->audience];
    auto& own = members[received->device];
    for (const auto& [device, other] : members) {
      const auto there = other.shown.find(received->id);
      if (there == other.shown.end()) continue;
      ++compared_;
      auto& [latest, id] = own.latest_of[device];
      if (there->second < latest) {
        findings.violation(
            "S-INV-54",
            Phrase("in audience {}, {} shows {} after {}, but {} shows them in the opposite order",
                   received->audience, received->device, received->id, id, device),
            {there->second, latest});
      }
      latest = there->second;
      id = received->id;
      members[device].latest_of[received->device] = {event.id, received->id};
    }
    own.shown[received->id] = event.id;
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    if (compared_ == 0)
      return findings.unknown(Phrase("no two devices have shown the same message"));
    findings.promise(
        "S-INV-54",
        Phrase("{} comparisons found two devices showing messages in the same order", compared_));
  }

 private:
  struct Member {
    std::map<std::string, sim::EventId> shown;
    /// Of what both have shown, the last that the other has.
    std::map<std::string, std::pair<sim::EventId, std::string>> latest_of;
  };

  std::map<std::string, std::map<std::string, Member>> rooms_;
  std::set<std::tuple<std::string, std::string, std::string>> emitted_;
  std::set<std::string> repeated_;
  std::int64_t compared_ = 0;
};

}  // namespace

CheckerFactory notifications_arrive(const AppsPlan& plan) {
  return factory_of<NotificationsArrive>("notifications-arrive", &plan);
}

CheckerFactory same_order_for_all() { return factory_of<SameOrderForAll>("same-order-for-all"); }

}  // namespace logquake::scenario

// What a broker obeys at each instant: its own file, and on top what was set for brokers and for
// topics while they run. Whoever obeys a setting holds on to this and asks each time. Source:
// K-OPS-40 to 45.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <utility>

#include "models/broker/config.h"

namespace logquake::kafka {

/// One topic's settings as they are now; made of a TopicConfig they stay as they are there.
class CurrentTopicConfig {
 public:
  CurrentTopicConfig(TopicConfig fixed)  // NOLINT(google-explicit-constructor): one that never
                                         // changes will do wherever one is asked for
      : now_(std::make_shared<const TopicConfig>(std::move(fixed))) {}
  explicit CurrentTopicConfig(std::shared_ptr<const TopicConfig> now) : now_(std::move(now)) {}
  const TopicConfig& operator*() const { return *now_; }
  const TopicConfig* operator->() const { return now_.get(); }
  operator const TopicConfig&() const { return *now_; }  // NOLINT(google-explicit-constructor)

 private:
  std::shared_ptr<const TopicConfig> now_;
};

class CurrentConfig {
 public:
  /// Defects; right as they stand.
  struct Mistakes {
    bool forgets_overrides = false;
  };
  explicit CurrentConfig(BrokerConfig file) : CurrentConfig(std::move(file), {}) {}
  CurrentConfig(BrokerConfig file, Mistakes mistakes);
  CurrentConfig(const CurrentConfig&) = delete;
  CurrentConfig& operator=(const CurrentConfig&) = delete;

  /// The same object for as long as this lives; what it says changes.
  const BrokerConfig& broker() const { return now_; }
  /// As set_topic() said last, else the defaults. It follows what is set later.
  CurrentTopicConfig topic(const std::string& name);

  /// What the topic has of its own; all else is the broker's default, and everything where the
  /// settings cannot be obeyed.
  void set_topic(const std::string& name, Properties own);
  /// What was set for all brokers, and for this one. What is in neither is as the file says.
  void set_brokers(Properties of_all, Properties own);

  /// A group keeps the broker's defaults if its own settings cannot be obeyed.
  void set_group(const std::string& name, Properties own);
  const ShareGroupConfig& group(const std::string& name) const;
  Properties of_group(const std::string& name) const;

  const Properties& of_all() const { return of_all_; }
  const Properties& own() const { return own_; }
  Properties of_topic(const std::string& name) const;

 private:
  struct Topic {
    Properties own;
    std::shared_ptr<TopicConfig> now;
  };
  void renew(Topic& topic) const;

  const BrokerConfig file_;
  Properties of_all_;
  Properties own_;
  BrokerConfig now_;
  Mistakes mistakes_;
  std::map<std::string, Topic> topics_;
  std::map<std::string, std::pair<Properties, ShareGroupConfig>> groups_;
};

}  // namespace logquake::kafka

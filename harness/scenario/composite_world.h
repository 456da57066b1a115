// A World that consists of the worlds of several systems.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "harness/scenario/kit.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

/// Passes each call to all parts, in the order of add(). That order decides the order in which
/// client nodes are created, so changing it changes fingerprints.
class CompositeWorld : public World {
 public:
  bool is_ready() const override;
  Phrase preparing() const override;
  std::vector<Pending> warm_up() override;
  void start_load() override;
  bool load_done() const override;
  void stop_load() override;
  void healed(const std::set<std::string>& gone) override;
  std::vector<DeadEnd> dead_ends() const override;
  std::vector<Phrase> idle() const override;
  bool has_load() const override;
  std::vector<Pending> pending() const override;
  bool is_settled() const override;
  bool has_work_in_flight() const override;
  std::vector<Outage> outages(const std::vector<report::Timing>& timings) const override;
  std::vector<report::LinkStatus> links() const override;
  std::map<std::string, std::int64_t> counts() const override;
  std::vector<report::SeenProgram> seen_programs() const override;
  std::vector<report::Flow> flows(bool has_settled) const override;
  std::vector<report::Timing> timings(const std::vector<report::Flow>& flows) const override;
  void add_picture_sources(PictureSources& sources) const override;

 protected:
  /// The part must live as long as this world.
  void add(World& part) { parts_.push_back(&part); }

 private:
  std::vector<World*> parts_;
};

}  // namespace logquake::scenario

#include "models/streams/operators/patterns.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "models/streams/topology/timed_store.h"

namespace logquake::streams {
namespace {

class Ticker : public Processor {
 public:
  Ticker(Duration interval, PunctuationType type) : interval_(interval), type_(type) {}

  void init(ProcessorContext& context) override {
    context.schedule(interval_, type_, [&context](Timestamp time) {
      context.forward({"tick", std::to_string(time), time});
    });
  }
  void process(const Record& /*record*/, ProcessorContext& /*context*/) override {}

 private:
  Duration interval_;
  PunctuationType type_;
};

class KeyTimer : public Processor {
 public:
  KeyTimer(std::string store, Duration after, Duration interval, PunctuationType type)
      : store_(std::move(store)), after_(after), interval_(interval), type_(type) {}

  void init(ProcessorContext& context) override {
    context.schedule(interval_, type_, [this, &context](Timestamp now) {
      auto& store = context.state_store(store_);
      for (const auto& [key, entry] : StateStore::Entries(store.all())) {
        if (entry.timestamp > now) continue;
        context.forward({key, entry.value, now});
        store.put(key, std::nullopt, now);
      }
    });
  }

  void process(const Record& record, ProcessorContext& context) override {
    if (!record.key) return context.drop(record, "S-PRO-7", "its key is null");
    const auto now =
        type_ == PunctuationType::stream_time ? record.timestamp : context.current_system_time();
    context.state_store(store_).put(*record.key, record.value, now + after_ / 1ms);
  }

 private:
  std::string store_;
  Duration after_;
  Duration interval_;
  PunctuationType type_;
};

}  // namespace

ProcessorSupplier ticker(Duration interval, PunctuationType type) {
  return [=] { return std::make_unique<Ticker>(interval, type); };
}

ProcessorSupplier deduplicator(std::string store,
                               std::function<Data(const Data& key, const Data& value)> id) {
  return supplier_of([store = std::move(store), id = std::move(id)](const Record& record,
                                                                    ProcessorContext& context) {
    if (const auto name = id(record.key, record.value)) {
      auto& state = context.state_store(store);
      const auto span = state.spec().retention;
      TimedStore seen(state);
      if (!seen.fetch(*name, record.timestamp - span, record.timestamp + span).empty())
        return context.drop(record, "S-PRO-8", "it was here before");
      seen.put(*name, record.timestamp, 0, "", record.timestamp);
    }
    context.forward(record);
  });
}

ProcessorSupplier timer_per_key(std::string store, Duration after, Duration interval) {
  return [=] {
    return std::make_unique<KeyTimer>(store, after, interval, PunctuationType::wall_clock_time);
  };
}

ProcessorSupplier stream_timer_per_key(std::string store, Duration after, Duration interval) {
  return [=] {
    return std::make_unique<KeyTimer>(store, after, interval, PunctuationType::stream_time);
  };
}

}  // namespace logquake::streams

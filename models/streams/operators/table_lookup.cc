#include "models/streams/operators/table_lookup.h"

#include <optional>
#include <string>

#include "models/streams/topology/timed_store.h"

namespace logquake::streams {

Lookup lookup_in(const std::string& store) {
  return {{store},
          [store](ProcessorContext& context, const std::string& key,
                  std::optional<Timestamp> as_of) -> std::optional<Stamped> {
            auto& state = context.state_store(store);
            const auto kind = state.spec().kind;
            if (kind == StoreKind::key_value) return state.get(key);
            if (kind == StoreKind::versioned) return TimedStore(state).version(key, as_of);
            const auto window = Windowed::parse(key);
            if (!window) return std::nullopt;
            const bool is_session = kind == StoreKind::session;
            const auto time = is_session ? window->end : window->start;
            for (const auto& entry : TimedStore(state).fetch(window->key, time, time)) {
              if (!is_session || entry.second == window->start) return entry.content;
            }
            return std::nullopt;
          }};
}

}  // namespace logquake::streams

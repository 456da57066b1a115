// Each system sees only its own fields of the platform's plan (KafkaPlan), by reference: as a "plan"
// to read them, or as a "draft" while the scenario file is being read. KafkaPlan converts to both
// and must outlive them.
#pragma once

namespace logquake::scenario {

template <class Field>
using ReadOnly = const Field&;
template <class Field>
using Writable = Field&;

}  // namespace logquake::scenario

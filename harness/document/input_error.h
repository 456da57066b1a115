// Why something that a person has typed cannot be used, as a phrase that a page can translate.
#pragma once

#include <stdexcept>
#include <string>
#include <utility>

#include "sim/base/phrase.h"
#include "sim/base/result.h"

namespace logquake::scenario {

struct InputError {
  using Code = Error::Code;
  Code code = Code::invalid_argument;
  Phrase message;
};

inline InputError refused(Phrase why) { return {.message = std::move(why)}; }
inline std::string to_string(const InputError& error) { return error.message; }

template <class T>
using Checked = Result<T, InputError>;

/// The same as an exception.
class InvalidInput : public std::invalid_argument {
 public:
  explicit InvalidInput(Phrase why) : std::invalid_argument(why.text()), why_(std::move(why)) {}
  const Phrase& why() const { return why_; }

 private:
  Phrase why_;
};

}  // namespace logquake::scenario

// Why a member is gone. Trace events record these texts, so they are part of fingerprints.
#pragma once

namespace logquake::kafka::removal_reasons {

inline constexpr const char* left = "left";
inline constexpr const char* removed = "was removed";
inline constexpr const char* session_expired = "let its session expire";
inline constexpr const char* did_not_rejoin = "did not rejoin";
inline constexpr const char* did_not_sync = "did not sync";
inline constexpr const char* rebalance_timeout = "exceeded its rebalance timeout";

/// The reasons for a rebalance that removes no single member.
inline constexpr const char* assignment_not_stored = "the assignment could not be stored";
inline constexpr const char* members_did_not_sync = "members did not sync";

}  // namespace logquake::kafka::removal_reasons

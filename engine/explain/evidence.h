#pragma once

// Provenance of events from real servers: where they were observed, and which parts were inferred.

#include "host/trace.h"

#include <string>

namespace halab::explain {

/// The event field that names the data source: "log", "/api/v2/alerts" or "/metrics".
inline constexpr char sourceField[] = "source";
/// The event field that names the inferred part: "all", "from" (the sender) or "group". Absent if everything was
/// observed.
inline constexpr char inferredField[] = "concluded";

/// Returns true if the event or its sender was inferred. An inferred group alone does not count.
bool isInferred(const Event& event);
/// Returns display text such as "its group is concluded", or an empty string if everything was observed.
std::string describeInference(const Event& event);

} // namespace halab::explain

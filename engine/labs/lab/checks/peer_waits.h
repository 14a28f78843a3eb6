#pragma once

#include "lab/evidence/evidence.h"

#include <map>
#include <string>
#include <vector>

namespace halab::lab {

/// Finds the Alertmanagers that were waiting for their turn when one of `notifications` arrived. Returns, by node, the
/// latest time at which a duplicate from that node can arrive. A count of notifications is not final before then.
std::map<std::string, Time> findPeerDeadlines(const std::vector<const Event*>& notifications, const Evidence& evidence);

} // namespace halab::lab

#pragma once

// Formats gossiped records in protobuf's text format, as upstream Alertmanager's debug log shows them.

#include "alertmanager/state.pb.h"
#include "alertmanager/traits.h"

#include <string>

namespace halab::alertmanager {

std::string formatGossipRecord(const pb::MeshEntry& record, const Traits& traits);
std::string formatGossipRecord(const pb::MeshSilence& record, const Traits& traits);

} // namespace halab::alertmanager

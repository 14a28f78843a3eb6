#pragma once

// Reads Alertmanager's nflog and silences snapshots into a ClusterHistory.

#include "base/result.h"
#include "explain/history/cluster_history.h"

#include <string>
#include <string_view>

namespace halab::explain {

/// Adds the entries of an nflog snapshot. Returns the error that an Alertmanager would report on loading it.
Status readNotificationLog(
    std::string_view bytes, const std::string& member, const std::string& file, ClusterHistory& clusterHistory);
Status readSilences(std::string_view bytes, ClusterHistory& clusterHistory);
/// Adds the silences from GET /api/v2/silences or `amtool silence query -o json`. Returns false for any other text.
bool readSilenceList(std::string_view text, ClusterHistory& clusterHistory);

} // namespace halab::explain

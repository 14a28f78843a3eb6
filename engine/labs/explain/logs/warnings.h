#pragma once

// Collects the warnings and errors of a log that no HistoryEvent stands for, so that the report can quote them.

#include "explain/history/cluster_history.h"
#include "explain/logs/saved_lines.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::explain {

/// Keeps the first line with each message from one file.
class WarningCollector {
public:
    /// Call this for every line. `event` is the event that the line gave, if any.
    void add(const SavedLine& saved, const std::optional<HistoryEvent>& event);
    /// Appends the warnings to `out`. Omits those of other programs, if the file's lines tell them apart.
    void finish(const std::string& file, std::vector<QuotedWarning>& out) const;

private:
    std::map<std::pair<LogOrigin, std::string>, QuotedWarning> m_warnings; ///< By origin and message.
    std::set<LogOrigin> m_serverOrigins; ///< The origins that are known to be an Alertmanager or a Prometheus.
    bool m_hasJoinFailure = false;
};

/// The time of a pasted line that has none.
inline constexpr Time unknownLogTime{};

/// Returns `text` with unknownLogTime added to its warnings and errors. All other lines become empty.
std::string addMissingTimestamps(std::string_view text);

} // namespace halab::explain

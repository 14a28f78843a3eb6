#pragma once

// Uses file names to recognize Alertmanager logs and snapshots, and to derive the member that wrote them.

#include <string>
#include <string_view>

namespace halab::explain {

/// Returns true if a file found in a folder should be read. Accepts logs, Grafana downloads, and the snapshots `nflog`
/// and `silences`. Rotation and compression suffixes are ignored.
bool isNamedLikeALog(std::string_view path);

/// Derives an Alertmanager's name from the path of its log or data file. "logs/alertmanager-1.log.2.gz" and
/// "alertmanager-1/data/nflog" both give "alertmanager-1". Falls back to "alertmanager".
std::string memberNameFromPath(const std::string& path);

/// Returns true for names that identify no particular server, such as "alertmanager" or "stdout".
bool isGenericName(std::string_view name);

} // namespace halab::explain

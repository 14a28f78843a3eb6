#pragma once

// Parses the notification log entries that Alertmanager prints in its "gossiping new entry" log lines.

#include "base/json.h"
#include "explain/history/cluster_history.h"

#include <optional>
#include <string_view>

namespace halab::explain {

/// Parses a notification log entry in Protocol Buffers text format. Alertmanager encloses nested messages in <> up to
/// 0.27, and in {} later. Returns std::nullopt if `text` is not such an entry.
std::optional<NflogEntry> parseNflogEntryText(std::string_view text);

/// Parses a notification log entry as Alertmanager 0.28 writes it to JSON logs, with byte fields in base64. Returns
/// std::nullopt if `value` is not such an entry.
std::optional<NflogEntry> parseNflogEntryJson(const json::Value& value);

/// Joins an integration's type and index into its name, such as "webhook[0]".
std::string integrationName(std::string_view integration, std::uint32_t index);

} // namespace halab::explain

#pragma once

// A watched cluster on the command line: how it is now, and what happens there, for people and for scripts.

#include "running/watcher.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::running {

/// How the cluster is: its servers, their alerts, and who reaches whom.
std::vector<std::string> stateText(const Watcher& watcher);
std::string stateJson(const Watcher& watcher);
/// "alertmanager-1: /api/v2/alerts answers with status 429", for each page that a server has not given at this look.
std::vector<std::string> unreadText(const Look& look);

/// One thing that happened, with where it was observed, or that it was concluded. Nothing for what only fills a table.
std::optional<std::string> eventText(const Event& event, std::size_t nameColumns);
std::string eventJson(const Event& event);
/// For eventText(): room for the longest name.
std::size_t nameColumns(const Watcher& watcher);

} // namespace halab::running

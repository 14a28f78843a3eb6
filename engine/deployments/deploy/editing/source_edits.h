#pragma once

// Changes flags and embedded configuration files in the text of a deployment: Compose files, manifests, units, scripts.

#include "base/edit/text_edit.h"
#include "deploy/deployment.h"

#include <optional>
#include <string>

namespace halab::deploy {

/// Returns the position of `word` in `text` where it is not part of a longer name, address or flag, or npos.
std::size_t findWholeWord(const std::string& text, const std::string& word);

/// Returns the user's `original` with the changes from `before` to `after`, where `before` is the lab's version of it.
/// Returns std::nullopt if the changed lines do not have the same meaning there.
std::optional<std::string> transferChanges(
    const std::string& original, const std::string& before, const std::string& after);

/// Returns `file` with `document` replaced by `updated`. The document is the whole file, or one indented block in it.
/// Returns std::nullopt if it is neither.
std::optional<std::string> replaceDocument(
    const std::string& file, const std::string& document, const std::string& updated);

/// `argument` is a flag as on a command line, such as "--cluster.peer=am-2:9094".
bool hasArgument(const DeployedServer& server, const std::string& argument);
/// Writes `argument` after another flag of the server, in the same style. Returns false if none stands in `texts`.
bool addArgument(edit::FileTexts& texts, const DeployedServer& server, const std::string& argument);
bool replaceArgument(edit::FileTexts& texts, const ServerFlag& flag, const std::string& argument);
bool removeArgument(edit::FileTexts& texts, const DeployedServer& server, const std::string& argument);

} // namespace halab::deploy

#pragma once

// Edits of the user's texts by lines and columns, so that they also fit a file that stands within another one.

#include "base/result.h"
#include "deploy/causes/cause.h"
#include "deploy/rules/view.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace halab::deploy {

using FileTexts = std::map<std::string, std::string>;

/// Fails where a text is not at hand, or does not say what an edit expects. Equal edits count once.
Result<FileTexts> withEdits(FileTexts texts, std::vector<lint::Edit> edits);
/// Of edits that withEdits() takes.
std::vector<ChangedLines> changedLines(const FileTexts& texts, std::vector<lint::Edit> edits);

/// The map that begins at this place in a file of the server; null for none.
const yaml::Node* mapAt(const Server& server, const Place& place);

lint::Edit newValue(const yaml::Node& scalar, const std::string& file, const std::string& value);

// Of the item of a list that begins at a place, behind its dash. Nothing for a list in brackets.

/// Its lines, without what indents them.
std::vector<std::string> linesOfItem(const lint::View& view, const Place& item);
std::optional<lint::Edit> withoutItem(const lint::View& view, const Place& item);
std::optional<lint::Edit> itemBefore(const lint::View& view, const Place& item, const std::vector<std::string>& lines);

} // namespace halab::deploy

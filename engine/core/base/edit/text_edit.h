#pragma once

// The repairs that `halab check` and the drill propose. Unlike the edits of YamlEditor, they address text by line and
// column, so they also work in YAML that is embedded in a ConfigMap, and in scripts and systemd units.

#include "base/result.h"
#include "base/source_location.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::yaml {
struct Node;
} // namespace halab::yaml

namespace halab::edit {

using FileTexts = std::map<std::string, std::string>; ///< File contents by path.

/// Replaces the text `before` at `location` with `after`. If `before` is empty, the edit is an insertion.
struct TextEdit {
    SourceLocation location;
    std::string before, after;
};

/// The whole lines that a TextEdit removes and adds, for display.
struct ChangedLines {
    SourceLocation location; ///< The first affected line of the unedited file.
    std::vector<std::string> before, after;
};

/// Applies `edits`, ignoring duplicates. Fails if a file is missing or lacks the text that an edit expects.
Result<FileTexts> withEdits(FileTexts texts, std::vector<TextEdit> edits);
/// Returns the lines that each edit changes. Precondition: `edits` apply to `texts` without an error (see withEdits()).
std::vector<ChangedLines> changedLines(const FileTexts& texts, std::vector<TextEdit> edits);

/// Returns the edit that gives a YAML scalar a new value and keeps its quotes.
TextEdit newValue(const yaml::Node& scalar, const std::string& file, const std::string& value);

/// Reads lines of a set of files, and proposes edits in the style that each file uses.
/// A proposal is std::nullopt if the text at the location does not have the expected form.
class SourceFiles {
public:
    /// Keeps a reference to the file contents `texts`, which must outlive this object.
    explicit SourceFiles(const FileTexts& texts)
        : m_texts(texts)
    {
    }

    /// Returns the line of `location`, or an empty string if it does not exist.
    std::string_view lineAt(const SourceLocation& location) const;
    /// Returns the unindented lines of the block list item whose content begins at `item`.
    std::vector<std::string> linesOfItem(const SourceLocation& item) const;

    /// Proposes adding `element` to a list, after the existing element at `location`. That existing element must begin
    /// with the text `last`.
    std::optional<TextEdit> addElement(
        const SourceLocation& location, const std::string& last, const std::string& element) const;
    /// Proposes adding `member` at the start of the mapping that begins at `map`.
    std::optional<TextEdit> addMember(const SourceLocation& map, const std::string& member) const;
    /// Proposes replacing `before` with `after`. `before` must occur exactly once between `location` and the end of
    /// that line.
    std::optional<TextEdit> replace(
        const SourceLocation& location, const std::string& before, const std::string& after) const;
    /// Proposes inserting `lines` as a new block list item. It goes before the existing item whose content begins at
    /// `item`.
    std::optional<TextEdit> insertItem(const SourceLocation& item, const std::vector<std::string>& lines) const;
    std::optional<TextEdit> removeItem(const SourceLocation& item) const;

private:
    std::string_view textBefore(const SourceLocation& location) const;
    std::string listItemPrefix(const SourceLocation& item) const;

    const FileTexts& m_texts;
    /// Cache of each file's text split into lines, keyed by file path.
    mutable std::map<std::string_view, std::vector<std::string_view>> m_lines;
};

} // namespace halab::edit

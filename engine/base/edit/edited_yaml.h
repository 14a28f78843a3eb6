#pragma once

// Edits a user's YAML file while preserving everything else: comments, order, quotes and blank lines. New content
// follows the user's indentation. Each line records how it was changed, and why.

#include "base/edit/line.h"
#include "base/result.h"
#include "base/yaml.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::edit {

/// A path of map keys and list indices, such as {"receivers", "0", "name"}.
using YamlPath = std::vector<std::string>;

inline YamlPath operator/(YamlPath path, std::string_view name)
{
    path.emplace_back(name);
    return path;
}

inline YamlPath operator/(YamlPath path, std::size_t index)
{
    path.push_back(std::to_string(index));
    return path;
}

class EditedYaml {
public:
    enum class Where { First, Last };

    /// Parses `text`. Accepts UTF-16 and any line endings, and strips insignificant trailing whitespace.
    static Result<EditedYaml> open(std::string_view text, std::string file);
    /// Like open(), but keeps line endings and trailing whitespace.
    static Result<EditedYaml> openVerbatim(std::string_view text, std::string file);

    const yaml::Node& root() const { return m_root; }
    /// Returns the node at `path`, or nullptr if it is missing or null.
    const yaml::Node* at(const YamlPath& path) const;
    /// Returns true if `path` exists, even with a null value.
    bool has(const YamlPath& path) const { return find(path).value != nullptr; }
    /// Returns whether a node of root() defines an anchor.
    bool hasAnchor(const yaml::Node& node) const;
    const Lines& lines() const { return m_lines; }

    // A `block` argument is YAML with two-space indentation and unindented lists. Its comments precede the line that
    // they describe; when adding to a flow collection, they go above the collection's line. An empty first line is
    // preserved.

    /// Adds one or more "key: value" members to a map. Creates the map if it is missing or null.
    Status addMembers(const YamlPath& map, std::string_view block, const Reason& reason, Where where = Where::Last);
    /// Adds a "- item" block to an existing list.
    Status addItem(const YamlPath& list, std::string_view block, const Reason& reason, Where where = Where::Last);
    /// Removes a list item and the comments above it. In a flow list, the item must be a scalar. An emptied list
    /// becomes [].
    Status removeItem(const YamlPath& item, const Reason& reason);
    /// Removes a member of a block mapping, if it exists. Its key must be the first thing on its line.
    Status removeMember(const YamlPath& member);
    /// Calls `edit` with each block mapping in a list, as a document of its own. Every edit parses its document again,
    /// so this keeps edits to all items of a long list linear.
    Status editItems(const YamlPath& list, const std::function<Status(EditedYaml& item)>& edit);
    /// Replaces a scalar with the YAML text `source`, which is neither quoted nor reformatted. A missing last key
    /// becomes the first member of its mapping. The path may lead through merge keys.
    Status substitute(const YamlPath& scalar, std::string_view source);
    /// Replaces a scalar's value and preserves its quoting style. Does nothing if it already has that value.
    Status replace(const YamlPath& scalar, std::string_view value, const Reason& reason);
    /// Replaces both the key and the scalar value of a member, for example password with password_file.
    Status replaceMember(const YamlPath& scalar, std::string_view key, std::string_view value, const Reason& reason);
    /// Replaces any node, including a list or a block, with `value`. It is inserted verbatim if YAML can parse it that
    /// way ("[a, b]" is a list), otherwise in quotes. Does nothing if the file already has that value.
    Status set(const YamlPath& path, std::string_view value, const Reason& reason);
    /// Inserts `text` as a comment above the first line of an item or member, unless it is already there. Each line is
    /// prefixed with "# ".
    void comment(const YamlPath& path, std::string_view text, const Reason& reason);
    /// Removes the comment at the end of the line on which a scalar ends.
    void removeCommentAfter(const YamlPath& scalar, const Reason& reason);
    /// Inserts `text` as a comment at the top of the file.
    void head(std::string_view text, const Reason& reason);

private:
    /// The node at a path. `value` is nullptr if the path does not exist.
    struct Found {
        const yaml::Node* key = nullptr; ///< nullptr unless the node is a member of a map.
        const yaml::Node* value = nullptr;
    };
    /// A position in m_lines. Both numbers are 0-based, and `byte` can be one past the end of the line.
    struct Spot {
        std::size_t line = 0, byte = 0;
    };

    EditedYaml() = default;

    /// Parses m_lines into m_root.
    Status read();
    Found find(const YamlPath& path) const;
    static Found findChild(const yaml::Node& parent, const std::string& name);
    Spot spotOf(const yaml::Node& node) const;
    char at(Spot spot) const;
    /// Returns where the node's value begins, after any anchor and tag.
    Spot valueOf(const yaml::Node& node) const;
    bool isInBraces(const yaml::Node& node) const;
    std::size_t lineOf(const Found& found) const; ///< Returns the line of the node's key or list dash.
    /// Returns the index of the line after the last line of a map or list.
    std::size_t endOf(const yaml::Node& node) const;
    /// Returns the position after the closing quote of the scalar that starts at `open`.
    Spot endOfQuoted(Spot open) const;
    Spot endOfScalar(const Found& found, bool isInBraces) const;
    Spot closingOf(Spot open) const;
    /// Returns true if an ancestor of the node at `path` is a flow collection.
    bool isPathInBraces(const YamlPath& path) const;

    /// Returns the lines of `block`, converted to the user's indentation style and indented by `indent`.
    std::vector<std::string> inUsersStyle(std::string_view block, std::size_t indent) const;
    void insert(std::size_t line, const std::vector<std::string>& texts, const Reason& reason);
    void put(Spot from, Spot to, std::string_view text, const Reason& reason);
    /// Replaces a member's block or null value with `text` on the key's line. A comment on that line is preserved.
    void replaceBlock(const Found& found, const std::string& text, const Reason& reason);
    Status addInBraces(const yaml::Node& node, std::string_view block, const Reason& reason, Where where);
    void learnStyle(const yaml::Node& node);

    std::string m_file;
    Lines m_lines;
    yaml::Node m_root;
    std::size_t m_step = 0, m_dash = 0; ///< The user's indentation of maps within maps, and of lists within maps.
    bool m_isDashKnown = false;
};

} // namespace halab::edit

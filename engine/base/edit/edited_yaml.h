#pragma once

// A YAML file of a user to which something is added. All else stays as it is: comments, order, quotes, blank lines;
// what is new is indented as the user does it. Each line remembers what was done to it, and why.

#include "base/edit/line.h"
#include "base/result.h"
#include "base/yaml.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::edit {

/// Keys, and positions in lists: {"receivers", "0", "name"}.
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

    /// Takes UTF-16 and other line ends, and drops blanks at the end of lines where they mean nothing.
    static Result<EditedYaml> open(std::string_view text, std::string file);
    /// Like open(), but keeps line endings and trailing whitespace.
    static Result<EditedYaml> openVerbatim(std::string_view text, std::string file);

    const yaml::Node& root() const { return m_root; }
    /// Null where it is missing or says nothing.
    const yaml::Node* at(const YamlPath& path) const;
    /// Whether it is there, if only as a key that says nothing.
    bool has(const YamlPath& path) const { return find(path).value != nullptr; }
    /// Returns whether a node of root() defines an anchor.
    bool hasAnchor(const yaml::Node& node) const;
    const Lines& lines() const { return m_lines; }

    // Blocks are written with steps of two blanks and lists that are not indented. Comments in them stand above the
    // line that they are about; beside a map or list in braces they go above its line. An empty first line stays one.

    /// "key: value", one or several, into a map; a missing map, or one that is null, is made.
    Status addMembers(const YamlPath& map, std::string_view block, const Reason& reason, Where where = Where::Last);
    /// "- item" into a list that is there.
    Status addItem(const YamlPath& list, std::string_view block, const Reason& reason, Where where = Where::Last);
    /// Takes an item out of a list, in braces only a scalar. Comments above it go, too; a list without any is [].
    Status removeItem(const YamlPath& item, const Reason& reason);
    /// Removes a member of a block mapping, if it exists. Its key must be the first thing on its line.
    Status removeMember(const YamlPath& member);
    /// Calls `edit` with each block mapping in a list, as a document of its own. Every edit parses its document again,
    /// so this keeps edits to all items of a long list linear.
    Status editItems(const YamlPath& list, const std::function<Status(EditedYaml& item)>& edit);
    /// Replaces a scalar with the YAML text `source`, which is neither quoted nor reformatted. A missing last key
    /// becomes the first member of its mapping. The path may lead through merge keys.
    Status substitute(const YamlPath& scalar, std::string_view source);
    /// Another value for a scalar, in the quotes that it had. Nothing happens if it has the value already.
    Status replace(const YamlPath& scalar, std::string_view value, const Reason& reason);
    /// Another key for it, too: password becomes password_file.
    Status replaceMember(const YamlPath& scalar, std::string_view key, std::string_view value, const Reason& reason);
    /// Whatever stands there, a word, a list or a whole block, becomes this: as it is given where YAML reads it so
    /// ("[a, b]" is a list), else in quotes. Nothing happens if the file says the same already.
    Status set(const YamlPath& path, std::string_view value, const Reason& reason);
    /// Above the line in which an item or a member begins, unless it stands there already. "# " is put before each
    /// line.
    void comment(const YamlPath& path, std::string_view text, const Reason& reason);
    /// Removes the comment at the end of the line on which a scalar ends.
    void removeCommentAfter(const YamlPath& scalar, const Reason& reason);
    /// Above all.
    void head(std::string_view text, const Reason& reason);

private:
    struct Found {
        const yaml::Node* key = nullptr; ///< of a member
        const yaml::Node* value = nullptr;
    };
    /// Both from 0; a byte may be the one behind the line's last.
    struct Spot {
        std::size_t line = 0, byte = 0;
    };

    EditedYaml() = default;

    Status read();
    Found find(const YamlPath& path) const;
    static Found findChild(const yaml::Node& parent, const std::string& name);
    Spot spotOf(const yaml::Node& node) const;
    char at(Spot spot) const;
    /// Behind anchors and tags, where the value itself begins.
    Spot valueOf(const yaml::Node& node) const;
    bool isInBraces(const yaml::Node& node) const;
    std::size_t lineOf(const Found& found) const; ///< of its key or dash
    std::size_t endOf(const yaml::Node& node) const; ///< of a map or list: behind its last line
    Spot endOfQuoted(Spot open) const;
    Spot endOfScalar(const Found& found, bool isInBraces) const;
    Spot closingOf(Spot open) const;
    bool isPathInBraces(const YamlPath& path) const;

    std::vector<std::string> inUsersStyle(std::string_view block, std::size_t indent) const;
    void insert(std::size_t line, const std::vector<std::string>& texts, const Reason& reason);
    void put(Spot from, Spot to, std::string_view text, const Reason& reason);
    void replaceBlock(const Found& found, const std::string& text, const Reason& reason);
    Status addInBraces(const yaml::Node& node, std::string_view block, const Reason& reason, Where where);
    void learnStyle(const yaml::Node& node);

    std::string m_file;
    Lines m_lines;
    yaml::Node m_root;
    std::size_t m_step = 0, m_dash = 0; ///< how the user indents maps in maps, and lists in maps
    bool m_isDashKnown = false;
};

} // namespace halab::edit

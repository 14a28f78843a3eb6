#pragma once

// Edits a user's YAML file while preserving everything else: comments, order, quotes and blank lines. New content
// follows the user's indentation. Each line records how it was changed, and why.

#include "base/edit/annotated_line.h"
#include "base/edit/yaml_path.h"
#include "base/result.h"
#include "base/yaml.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::edit {

/// A member of a map, an item of a list, or a whole document.
struct YamlElement {
    const yaml::Node* key = nullptr; ///< nullptr unless it is a member.
    const yaml::Node* value = nullptr; ///< nullptr if the element does not exist.
};

/// What becomes of one element in YamlEditor::revise(). Without `donor`, it stays as it is. Without `own`, it is added.
/// With both, it gets the value of `donor`, or consists of `parts` if it is divided.
struct YamlRevision {
    YamlElement own = {}, donor = {};
    bool isDivided = false;
    std::vector<YamlRevision> parts = {};
};

class YamlEditor {
public:
    enum class InsertAt { First, Last };

    /// Parses `text`. Accepts UTF-16 and any line endings, and strips insignificant trailing whitespace.
    static Result<YamlEditor> open(std::string_view text, std::string file);
    /// Parses `text` for editing, and keeps its line endings and trailing whitespace unchanged. Accepts UTF-8 and
    /// UTF-16.
    static Result<YamlEditor> openVerbatim(std::string_view text, std::string file);

    const yaml::Node& root() const { return m_root; }
    /// Returns the node at `path`, or nullptr if the node is missing or null. Members that a merge key adds count as
    /// missing.
    const yaml::Node* at(const YamlPath& path) const;
    /// Returns true if `path` exists, even with a null value.
    bool has(const YamlPath& path) const { return find(path).value != nullptr; }
    /// Returns whether a node of root() defines an anchor.
    bool hasAnchor(const yaml::Node& node) const;
    const AnnotatedLines& lines() const { return m_lines; }

    // A `block` argument is YAML with two-space indentation and unindented lists. A comment in a block stands above the
    // line that it describes. If the block is added to a flow collection, its comments go above the collection's line.
    // An empty first line in a block is preserved.

    /// Adds one or more "key: value" members to a map. Creates the map if it is missing or null.
    Status addMembers(
        const YamlPath& map, std::string_view block, const EditReason& reason, InsertAt where = InsertAt::Last);
    /// Adds a "- item" block to an existing list.
    Status addItem(
        const YamlPath& list, std::string_view block, const EditReason& reason, InsertAt where = InsertAt::Last);
    /// Adds a "- item" block before the item `index` of a block list, and above that item's comments. If there is no
    /// such item, appends it. In a flow list, it becomes the first item if `index` is 0, and otherwise the last.
    Status insertItem(const YamlPath& list, std::size_t index, std::string_view block, const EditReason& reason);
    /// Removes a list item and the comments above it. In a flow list, the item must be a scalar. An emptied list
    /// becomes [].
    Status removeItem(const YamlPath& item, const EditReason& reason);
    /// Removes a member of a block mapping, if it exists. Its key must be the first thing on its line.
    Status removeMember(const YamlPath& member);
    /// Edits the items of a list one by one. `edit` is called with an editor that contains only one item. Items that
    /// are not block mappings are skipped. Every edit reparses the editor's whole document, so an editor per item keeps
    /// the total time linear in the length of the list.
    Status editItems(const YamlPath& list, const std::function<Status(YamlEditor& item)>& edit);
    /// Replaces the scalar at a path with the YAML text `source`, which is neither quoted nor reformatted. If the last
    /// key of the path is missing, it is added as the first member of its mapping. The path may lead through merge
    /// keys.
    Status substitute(const YamlPath& scalar, std::string_view source);
    /// Replaces a scalar's value and preserves its quoting style. Does nothing if it already has that value.
    Status replace(const YamlPath& scalar, std::string_view value, const EditReason& reason);
    /// Replaces both the key and the scalar value of a member, for example password with password_file.
    Status replaceMember(
        const YamlPath& scalar, std::string_view key, std::string_view value, const EditReason& reason);
    struct MemberReplacement {
        YamlPath scalar;
        std::string key, value;
    };
    /// Like replaceMember() for each of `replacements`, but parses the document only once.
    Status replaceMembers(const std::vector<MemberReplacement>& replacements, const EditReason& reason);
    /// Replaces any node, including a list or a block, with `value`. A valid plain scalar or flow collection is
    /// inserted verbatim, so "[a, b]" becomes a list. Any other value is quoted. Does nothing if the node already has
    /// that value.
    Status set(const YamlPath& path, std::string_view value, const EditReason& reason);
    /// Inserts `text` as a comment above the first line of an item or member, unless it is already there. Each line is
    /// prefixed with "# ".
    void addCommentAbove(const YamlPath& path, std::string_view text, const EditReason& reason);
    /// Removes the comment at the end of the line on which a scalar ends.
    void removeCommentAfter(const YamlPath& scalar, const EditReason& reason);
    /// Inserts `text` as a comment at the top of the file.
    void addHeaderComment(std::string_view text, const EditReason& reason);
    /// Makes any number of changes in linear time. `revision` describes the root. New values bring their lines and
    /// comments from `donor`. Fails if another value would change too, as through an anchor. The editor is then of no
    /// further use.
    Status revise(const YamlRevision& revision, const YamlEditor& donor);

private:
    class Layout;
    class RevisionWriter;

    /// A position in m_lines. Both numbers are 0-based, and `byte` can be one past the end of the line.
    struct TextPosition {
        std::size_t line = 0, byte = 0;
    };

    YamlEditor() = default;

    /// Parses m_lines into m_root.
    Status reparse();
    YamlElement find(const YamlPath& path) const;
    static YamlElement findChild(const yaml::Node& parent, const std::string& name);
    TextPosition positionOf(const yaml::Node& node) const;
    /// Returns where the first key of a block mapping is written. That may be a merge key, which has no node.
    TextPosition firstKeyOf(const yaml::Node& map) const;
    char charAt(TextPosition position) const;
    /// Returns where the node's value begins, after any anchor and tag.
    TextPosition valueStart(const yaml::Node& node) const;
    bool isFlowStyle(const yaml::Node& node) const;
    std::size_t firstLineOf(const YamlElement& found) const; ///< Returns the line of the node's key or list dash.
    /// Returns the index of the line after the last line of a map or list.
    std::size_t endLineOf(const yaml::Node& node) const;
    /// Returns the position after the closing quote of the scalar that starts at `open`.
    TextPosition endOfQuoted(TextPosition open) const;
    TextPosition endOfScalar(const YamlElement& found, bool isInFlow) const;
    TextPosition findClosingBracket(TextPosition open) const;
    /// Returns true if an ancestor of the node at `path` is a flow collection.
    bool isPathInFlow(const YamlPath& path) const;

    /// Returns the lines of `block`, converted to the user's indentation style and indented by `indent`.
    std::vector<std::string> reindent(std::string_view block, std::size_t indent) const;
    void insertLines(std::size_t line, const std::vector<std::string>& texts, const EditReason& reason);
    void replaceRange(TextPosition from, TextPosition to, std::string_view text, const EditReason& reason);
    /// Replaces the value of the mapping key `found` with `text`, written on the key's line. The old value is either an
    /// indented block or null. A comment on the key's line is preserved.
    void replaceBlock(const YamlElement& found, const std::string& text, const EditReason& reason);
    Status addToFlowCollection(
        const yaml::Node& node, std::string_view block, const EditReason& reason, InsertAt where);
    void detectIndentation(const yaml::Node& node);

    std::string m_file;
    AnnotatedLines m_lines;
    yaml::Node m_root;
    /// The user's indentation of maps within maps, and of lists within maps.
    std::size_t m_mapIndent = 0, m_listIndent = 0;
    bool m_isListIndentKnown = false;
};

} // namespace halab::edit

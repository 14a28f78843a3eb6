#include "deploy/editing/yaml_place.h"

#include "base/edit/line_diff.h"
#include "base/edit/yaml_nodes.h"
#include "base/i18n.h"
#include "base/text.h"
#include "deploy/sources/source.h"

#include <algorithm>
#include <span>

namespace halab::deploy {

namespace {

bool isLiteralBlock(const yaml::Node& node, const SourceDocument& embedded)
{
    return embedded.location.line == node.line + 1 && embedded.root;
}

std::optional<YamlPlace> searchPlace(
    const SourceDocument& document, const yaml::Node& node, const YamlPlace& place, const SourceLocation& wanted)
{
    const auto isWanted = [&](const yaml::Node& other) {
        return other.line == wanted.line && other.column == wanted.column;
    };
    if (isWanted(node))
        return place;
    if (node.line > wanted.line || node.anchorLine != 0)
        return std::nullopt;
    for (std::size_t i = 0; i < node.items.size(); ++i)
        if (auto found = searchPlace(document, node.items[i], place.at(place.path / i), wanted))
            return found;
    for (const auto& [key, value] : node.members)
        if (auto found = isWanted(key) ? place / key.scalar : searchPlace(document, value, place / key.scalar, wanted))
            return found;
    if (!node.quoted || node.line + std::ranges::count(node.scalar, '\n') + 1 < wanted.line)
        return std::nullopt;
    const auto embedded = embeddedDocument(document, node);
    YamlPlace inner = place.at({});
    inner.blocks.push_back(place.path);
    return isLiteralBlock(node, embedded) ? searchPlace(embedded, *embedded.root, inner, wanted) : std::nullopt;
}

/// Returns `outer` with the lines in which `edited` differs from `part`, which is a document or a block of `outer`.
std::string replacePart(const std::string& outer, const SourceDocument& part, const std::string& edited)
{
    auto lines = splitAt(outer, '\n');
    auto updated = edit::splitLines(edited);
    auto hunks = edit::findHunks(updated, edit::splitLines(part.text));
    for (std::string& line : updated)
        line.insert(0, line.empty() ? 0 : std::size_t(part.location.column - 1), ' ');
    std::ranges::reverse(hunks);
    for (const edit::DiffHunk& hunk : hunks) {
        const auto first = lines.begin() + part.location.line - 1;
        lines.insert(lines.erase(first + hunk.originalFrom, first + hunk.originalTo), updated.begin() + hunk.from,
            updated.begin() + hunk.to);
    }
    return joined(lines, "\n");
}

Result<std::string> editInnermost(
    const SourceDocument& document, std::span<const edit::YamlPath> blocks, const YamlChange& change)
{
    const std::string& file = document.location.file;
    auto editor = edit::YamlEditor::openVerbatim(document.text, file);
    HALAB_TRY(editor);
    if (blocks.empty()) {
        HALAB_TRY(change(*editor));
        return edit::textOf(editor->lines());
    }
    const yaml::Node* node = editor->at(blocks.front());
    if (node == nullptr)
        return refuseToChange(file);
    const auto embedded = embeddedDocument({.text = document.text, .location = {file, 1, 1}, .root = {}}, *node);
    if (!isLiteralBlock(*node, embedded))
        return refuseToChange(file);
    const auto edited = editInnermost(embedded, blocks.subspan(1), change);
    HALAB_TRY(edited);
    return replacePart(document.text, embedded, *edited);
}

/// Fails if a change at `path` would also change the users of an anchor, or hide a map that a merge key has brought.
Status checkIsUnshared(const edit::YamlEditor& editor, const edit::YamlPath& path)
{
    edit::YamlPath prefix;
    for (const std::string& key : path) {
        const yaml::Node* merged = yaml::memberOf(editor.at(prefix), key);
        prefix.push_back(key);
        const yaml::Node* own = editor.at(prefix);
        const bool isBorrowed = own == nullptr ? merged != nullptr : own->anchorLine != 0;
        if (isBorrowed ? prefix != path : own != nullptr && editor.hasAnchor(*own))
            return fail(ErrorKind::Unsupported,
                formatText(
                    I18n::tr("A YAML anchor shares %1, so a change could reach other settings. Write it out first."),
                    {joined(prefix, ".")}));
    }
    return {};
}

} // namespace

std::unexpected<Error> refuseToChange(const std::string& file)
{
    return fail(ErrorKind::Limit, formatText(I18n::tr("HA Lab finds no safe way to change %1."), {file}));
}

std::optional<YamlPlace> findPlace(const std::string& text, const SourceLocation& location)
{
    const auto documents = splitDocuments(text, location.file);
    for (std::size_t i = 0; i < documents.size(); ++i)
        if (documents[i].root)
            if (auto found =
                    searchPlace(documents[i], *documents[i].root, {.file = location.file, .document = i}, location))
                return found;
    return std::nullopt;
}

Result<std::string> editDocumentOf(const std::string& text, const YamlPlace& place, const YamlChange& change)
{
    const auto documents = splitDocuments(text, place.file);
    if (place.document >= documents.size())
        return refuseToChange(place.file);
    const auto edited = editInnermost(documents[place.document], place.blocks, change);
    HALAB_TRY(edited);
    return replacePart(text, documents[place.document], *edited);
}

Status appendItems(edit::YamlEditor& editor, const edit::YamlPath& list, const std::string& items)
{
    HALAB_TRY(checkIsUnshared(editor, list));
    const yaml::Node* own = editor.at(list);
    if (own != nullptr && own->anchorLine == 0)
        return editor.addItem(list, items, {});
    if (own == nullptr && editor.has(list)) // null, perhaps with a comment
        return editor.addMembers(list, items, {});
    const edit::YamlPath parent(list.begin(), list.end() - 1);
    const yaml::Node* borrowed = own != nullptr ? own : yaml::memberOf(editor.at(parent), list.back());
    const std::string block = list.back() + ":\n" + (borrowed == nullptr ? "" : yaml::formatYaml(*borrowed)) + items;
    HALAB_TRY(editor.removeMember(list));
    return editor.addMembers(parent, block, {});
}

Status prependItems(edit::YamlEditor& editor, const edit::YamlPath& list, const std::string& items)
{
    HALAB_TRY(checkIsUnshared(editor, list / "0"));
    return editor.at(list) == nullptr ? appendItems(editor, list, items)
                                      : editor.addItem(list, items, {}, edit::YamlEditor::InsertAt::First);
}

Status setValue(edit::YamlEditor& editor, const edit::YamlPath& path, const std::string& value)
{
    HALAB_TRY(checkIsUnshared(editor, path));
    return editor.has(path) ? editor.set(path, value, {})
                            : editor.addMembers({path.begin(), path.end() - 1}, path.back() + ": " + value + "\n", {});
}

} // namespace halab::deploy

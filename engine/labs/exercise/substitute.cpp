#include "exercise/substitute.h"

#include "base/edit/yaml_editor.h"
#include "base/letters.h"
#include "base/text.h"
#include "base/yaml.h"

#include <charconv>
#include <vector>

namespace halab::lab {

namespace {

/// Returns the map value or list item that the path segment `name` selects, or nullptr.
const yaml::Node* childOf(const yaml::Node& node, const std::string& name)
{
    if (node.kind == yaml::Node::Kind::Map)
        return node.find(name);
    std::size_t index = 0;
    const auto parsed = std::from_chars(name.data(), name.data() + name.size(), index);
    if (node.kind == yaml::Node::Kind::Sequence && parsed.ptr == name.data() + name.size() && index < node.items.size())
        return &node.items[index];
    return nullptr;
}

} // namespace

const yaml::Node* valueAt(const yaml::Node& root, std::string_view path)
{
    const auto* node = &root;
    if (path.empty())
        return node;
    for (const auto& name : splitAt(path, '.')) {
        if (node)
            node = childOf(*node, name);
    }
    return node;
}

Result<std::string> substituteScalar(const std::string& file, std::string_view path, const std::string& value)
{
    auto editor = edit::YamlEditor::openVerbatim(file, "configuration");
    HALAB_TRY(editor);
    HALAB_TRY(editor->substitute(splitAt(path, '.'), value));
    auto text = edit::textOf(editor->lines());
    if (!toUtf8(file).ends_with('\n'))
        text.pop_back();
    return text;
}

Result<std::string> replaceValue(const std::string& file, std::string_view path, const std::string& value)
{
    auto editor = edit::YamlEditor::open(file, "the file");
    HALAB_TRY(editor);
    const auto before = edit::textOf(editor->lines());
    const auto names = splitAt(path, '.');
    const edit::YamlPath valuePath(names.begin(), names.end()), parentPath(names.begin(), names.end() - 1);
    if (!editor->has(valuePath)) {
        const bool isItem = names.back().find_first_not_of("0123456789") == std::string::npos;
        const auto* parent = editor->at(parentPath);
        if (isItem || (parent && parent->kind != yaml::Node::Kind::Map))
            return fail(ErrorKind::NotFound, "the file has no “" + std::string(path) + "”");
        HALAB_TRY(editor->addMembers(parentPath, names.back() + ": new\n", {}));
    }
    HALAB_TRY(editor->set(valuePath, value, {}));
    auto after = edit::textOf(editor->lines());
    return after == before ? file : after;
}

} // namespace halab::lab

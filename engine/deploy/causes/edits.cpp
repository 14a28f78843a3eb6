#include "deploy/causes/edits.h"

#include "base/text.h"
#include "base/words.h"
#include "deploy/line.h"

#include <algorithm>
#include <tuple>

namespace halab::deploy {

namespace edits_detail {

/// The last first, so that none moves another.
void order(std::vector<lint::Edit>& edits)
{
    const auto key = [](const lint::Edit& one) { return std::tie(one.place, one.before, one.after); };
    std::ranges::sort(edits, std::greater{}, key);
    const auto twice = std::ranges::unique(edits, {}, key);
    edits.erase(twice.begin(), twice.end());
}

/// Columns are bytes here: where they are not, `before` is not found.
std::size_t offsetOf(const std::string& text, const Place& place)
{
    std::size_t at = 0;
    for (int line = 1; line < place.line && at < text.size(); ++line)
        at = std::min(text.find('\n', at), text.size()) + 1;
    return std::min(at + static_cast<std::size_t>(std::max(place.column, 1) - 1), text.size());
}

const yaml::Node* mapIn(const yaml::Node& node, const Place& place)
{
    if (node.kind == yaml::Node::Kind::Map && node.line == place.line && node.column == place.column)
        return &node;
    const yaml::Node* out = nullptr;
    for (std::size_t i = 0; i < node.items.size() && out == nullptr; ++i)
        out = mapIn(node.items[i], place);
    for (std::size_t i = 0; i < node.members.size() && out == nullptr; ++i)
        out = mapIn(node.members[i].value, place);
    return out;
}

/// "    - "; empty where something else stands before the item.
std::string dashOf(const lint::View& view, const Place& item)
{
    const auto before = view.lineAt(item).substr(0, static_cast<std::size_t>(std::max(item.column, 1) - 1));
    return trimmed(before) == "-" ? std::string(before) : std::string();
}

} // namespace edits_detail

Result<FileTexts> withEdits(FileTexts texts, std::vector<lint::Edit> edits)
{
    edits_detail::order(edits);
    for (const auto& [place, before, after] : edits) {
        const auto file = texts.find(place.file);
        const auto at = file == texts.end() ? 0 : edits_detail::offsetOf(file->second, place);
        if (file == texts.end() || place.line <= 0 || file->second.compare(at, before.size(), before) != 0)
            return fail(ErrorKind::InvalidInput, filled(Words::tr("The repair does not fit %1."), {place.file}));
        file->second.replace(at, before.size(), after);
    }
    return texts;
}

std::vector<ChangedLines> changedLines(const FileTexts& texts, std::vector<lint::Edit> edits)
{
    edits_detail::order(edits);
    std::ranges::reverse(edits);
    std::vector<ChangedLines> out;
    for (const auto& [place, before, after] : edits) {
        const std::string& text = texts.at(place.file);
        const auto at = edits_detail::offsetOf(text, place), behind = at + before.size();
        const auto first = edits_detail::offsetOf(text, {.file = {}, .line = place.line});
        const std::string head = text.substr(first, at - first);
        const std::string tail = text.substr(behind, text.find('\n', behind) - behind);
        ChangedLines one{.place = {.file = place.file, .line = place.line},
            .before = splitLines(head + before + tail + "\n"),
            .after = splitLines(head + after + tail + "\n")};
        const auto has = [&] { return !one.before.empty() && !one.after.empty(); };
        for (; has() && one.before.back() == one.after.back(); one.after.pop_back())
            one.before.pop_back();
        for (; has() && one.before.front() == one.after.front(); ++one.place.line) {
            one.before.erase(one.before.begin());
            one.after.erase(one.after.begin());
        }
        out.push_back(std::move(one));
    }
    return out;
}

const yaml::Node* mapAt(const Server& server, const Place& place)
{
    std::vector<const Document*> documents;
    documents.reserve(server.files.size());
    for (const File& file : server.files)
        documents.push_back(&file.document);
    for (std::size_t i = 0; server.prometheus && i < server.prometheus->ruleResources.size(); ++i)
        documents.push_back(&server.prometheus->ruleResources[i]);
    for (const Document* document : documents)
        if (document->root && document->place.file == place.file)
            if (const auto* found = edits_detail::mapIn(*document->root, place))
                return found;
    return nullptr;
}

lint::Edit newValue(const yaml::Node& scalar, const std::string& file, const std::string& value)
{
    return {.place = {.file = file, .line = scalar.line, .column = scalar.column + (scalar.quoted ? 1 : 0)},
        .before = scalar.scalar,
        .after = value};
}

std::vector<std::string> linesOfItem(const lint::View& view, const Place& item)
{
    const std::size_t indent = edits_detail::dashOf(view, item).size();
    std::vector<std::string> out;
    for (Place place = item; indent > 0; ++place.line) {
        const auto line = view.lineAt(place);
        if (!out.empty() && (line.size() <= indent || indentOf(line) < indent))
            break;
        out.emplace_back(line.substr(indent));
    }
    return out;
}

std::optional<lint::Edit> withoutItem(const lint::View& view, const Place& item)
{
    auto out = itemBefore(view, item, linesOfItem(view, item));
    if (out)
        std::swap(out->before, out->after);
    return out;
}

std::optional<lint::Edit> itemBefore(const lint::View& view, const Place& item, const std::vector<std::string>& lines)
{
    const std::string dash = edits_detail::dashOf(view, item);
    if (dash.empty() || lines.empty())
        return std::nullopt;
    return lint::Edit{.place = {.file = item.file, .line = item.line, .column = 1},
        .before = {},
        .after = dash + joined(lines, "\n" + std::string(dash.size(), ' ')) + "\n"};
}

} // namespace halab::deploy

#include "running/twin_lines.h"

#include "base/edit/line.h"
#include "base/text.h"
#include "base/yaml.h"

#include <algorithm>

namespace halab::running::shown {

namespace twin_lines {

bool startsMember(const std::string& line, std::size_t indent)
{
    return edit::indentOf(line) == indent && line.size() > indent && !line.ends_with(' ') && line[indent] != '-';
}

/// The first line of an item has a dash where the others have a blank.
Parts partsOf(Lines item, std::size_t indent)
{
    item.front()[indent] = ' ';
    Parts out;
    for (std::string& line : item) {
        if (out.empty() || startsMember(line, indent + 2))
            out.push_back({.key = line.substr(indent + 2, line.find(':') - indent - 2), .lines = {}});
        out.back().lines.push_back(std::move(line));
    }
    return out;
}

Lines linesOfItem(const Parts& members, std::size_t indent)
{
    Lines out;
    for (const Part& member : members)
        out.insert(out.end(), member.lines.begin(), member.lines.end());
    if (!out.empty())
        out.front()[indent] = '-';
    return out;
}

} // namespace twin_lines

Lines withItems(const Lines& lines, const std::string& head, const std::function<void(Parts&)>& change)
{
    Lines out;
    const auto indent = edit::indentOf(head);
    const auto isItem = [&](const std::string& one) { return edit::indentOf(one) == indent && one[indent] == '-'; };
    const auto isNext = [&](const std::string& one) { return !one.empty() && edit::indentOf(one) <= indent; };
    for (auto line = lines.begin(); line != lines.end();) {
        out.push_back(*line++);
        for (const bool isList = out.back() == head; isList && line != lines.end() && isItem(*line);) {
            const auto end = std::find_if(line + 1, lines.end(), isNext);
            auto members = twin_lines::partsOf({line, end}, indent);
            change(members);
            const auto changed = twin_lines::linesOfItem(members, indent);
            out.insert(out.end(), changed.begin(), changed.end());
            line = end;
        }
    }
    return out;
}

std::string valueOf(const Parts& members, const std::string& key)
{
    const auto member = std::ranges::find(members, key, &Part::key);
    const auto root = member == members.end() ? Result<yaml::Node>() : yaml::load(textOf(member->lines), {});
    const auto* value = root ? root->find(key) : nullptr;
    return value == nullptr ? std::string() : value->scalar;
}

std::string textOf(const Lines& lines) { return lines.empty() ? std::string() : joined(lines, "\n") + "\n"; }

} // namespace halab::running::shown

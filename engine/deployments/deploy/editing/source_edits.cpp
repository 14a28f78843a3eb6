#include "deploy/editing/source_edits.h"

#include "base/edit/line_diff.h"
#include "base/text.h"
#include "base/yaml.h"

#include <algorithm>
#include <cctype>
#include <map>

namespace halab::deploy {

namespace {

/// A flag as it stands in a line of a file.
struct WrittenFlag {
    std::string* file;
    std::vector<std::string> lines;
    std::size_t line, begin, end; ///< `begin` and `end` include the quotes, if the flag has its own.
    bool isQuoted;

    std::string before() const { return lines[line].substr(0, begin); }
    std::string after() const { return lines[line].substr(end); }
    /// Returns true if the line has only this flag: as a list item, in a folded text or with a line continuation.
    bool isAlone() const
    {
        const std::string head = before(), tail = after();
        const auto rest = trimmed(tail, " \t\r\\,");
        return trimmed(head, " \t-").empty() && (rest.empty() || rest.starts_with('#'));
    }
    bool isInFlowList() const
    {
        const std::string head = before();
        return trimmed(head).ends_with(',') || trimmed(head).ends_with('[') || after().starts_with(',');
    }
    void write() const { *file = joined(lines, "\n"); }
};

/// Returns the range of `flag` in `line`, in any of its spellings. It begins at npos if the line lacks the flag.
std::pair<std::size_t, std::size_t> findFlagInLine(const std::string& line, const ServerFlag& flag)
{
    const std::string name = "--" + flag.name, &value = flag.value.value;
    for (const std::string& text : {name + "=\"" + value + '"', name + "='" + value + "'", name + "=" + value,
             value.empty() ? name : name + " " + value})
        if (const auto begin = findWholeWord(line, text); begin != std::string::npos)
            return {begin, begin + text.size()};
    return {std::string::npos, 0};
}

/// Returns false if `argument` has a character that could mean something in YAML, in a shell or in a unit.
bool isHarmlessArgument(const std::string& argument)
{
    return std::ranges::all_of(argument,
        [](unsigned char c) { return std::isalnum(c) != 0 || std::string_view("-_.:/=[]").contains(char(c)); });
}

std::optional<WrittenFlag> findWrittenFlag(edit::FileTexts& texts, const ServerFlag& flag)
{
    constexpr std::size_t linesSearchedMax = 40; // The location of a flag in a folded text is that of its start.
    const auto file = texts.find(flag.value.location.file);
    if (file == texts.end() || flag.value.location.line <= 0 || flag.value.origin() == ValueOrigin::Default)
        return std::nullopt;
    auto lines = splitAt(file->second, '\n');
    const auto first = std::size_t(flag.value.location.line - 1);
    for (std::size_t i = first; i < std::min(lines.size(), first + linesSearchedMax); ++i) {
        const std::string& line = lines[i];
        const auto [begin, end] = findFlagInLine(line, flag);
        if (begin == std::string::npos || trimmed(line).starts_with('#'))
            continue;
        const bool isQuoted = begin > 0 && (line[begin - 1] == '"' || line[begin - 1] == '\'') &&
            line[end] == line[begin - 1] && (begin < 2 || line[begin - 2] != '=');
        const std::size_t quotes = isQuoted ? 1 : 0;
        return WrittenFlag{&file->second, std::move(lines), i, begin - quotes, end + quotes, isQuoted};
    }
    return std::nullopt;
}

/// Adds `weight` to the count of each scalar in `node`, by its value and the keys that lead to it.
void countScalars(const yaml::Node& node, const std::string& path, int weight, std::map<std::string, int>& counts)
{
    if (node.kind == yaml::Node::Kind::Scalar)
        counts[path + "=" + node.scalar] += weight;
    for (const yaml::Node& item : node.items)
        countScalars(item, path + "[]", weight, counts);
    for (const yaml::Member& member : node.members)
        countScalars(member.value, path + "." + member.key.scalar, weight, counts);
}

} // namespace

std::optional<std::string> transferChanges(
    const std::string& original, const std::string& before, const std::string& after)
{
    auto merged = edit::mergeLineChanges(original, before, after);
    if (merged && !original.empty() && !original.ends_with('\n') && merged->ends_with('\n'))
        merged->pop_back();
    if (!merged || original == before)
        return merged;
    std::map<std::string, int> counts; // All cancel out if both pairs of texts differ in the same way.
    for (const auto& [text, weight] :
        {std::pair<const std::string*, int>{&original, 1}, {&*merged, -1}, {&before, -1}, {&after, 1}}) {
        const auto root = yaml::load(*text, {}, yaml::Dialect::GoV2);
        if (!root)
            return std::nullopt;
        countScalars(*root, {}, weight, counts);
    }
    return std::ranges::all_of(counts, [](const auto& entry) { return entry.second == 0; }) ? merged : std::nullopt;
}

std::size_t findWholeWord(const std::string& text, const std::string& word)
{
    const auto isWordPart = [&](std::size_t i) {
        return i < text.size() &&
            (std::isalnum(static_cast<unsigned char>(text[i])) != 0 || text[i] == '-' || text[i] == '_' ||
                text[i] == '.');
    };
    auto at = text.find(word);
    while (at != std::string::npos && (isWordPart(at - 1) || isWordPart(at + word.size())))
        at = text.find(word, at + 1);
    return at;
}

std::optional<std::string> replaceDocument(
    const std::string& file, const std::string& document, const std::string& updated)
{
    if (file == document)
        return updated;
    const auto linesOf = [](const std::string& text) {
        return splitAt(text.substr(0, text.find_last_not_of('\n') + 1), '\n');
    };
    auto lines = splitAt(file, '\n');
    const auto block = linesOf(document);
    std::vector<std::pair<std::size_t, std::string>> matches; // The first line, and the indentation.
    for (std::size_t i = 0; !block.empty() && i + block.size() <= lines.size(); ++i) {
        if (!lines[i].ends_with(block.front()))
            continue;
        const std::string indent = lines[i].substr(0, lines[i].size() - block.front().size());
        const auto isSameLine = [&](const std::string& own, const std::string& line) {
            return line == indent + own || (trimmed(own).empty() && trimmed(line).empty());
        };
        if (trimmed(indent).empty() &&
            std::equal(block.begin(), block.end(), lines.begin() + std::ptrdiff_t(i), isSameLine))
            matches.emplace_back(i, indent);
    }
    if (matches.size() != 1)
        return std::nullopt;
    const auto& [first, indent] = matches.front();
    auto replacement = linesOf(updated);
    for (std::string& line : replacement)
        line.insert(0, line.empty() ? "" : indent);
    const auto begin = lines.begin() + std::ptrdiff_t(first);
    lines.insert(lines.erase(begin, begin + std::ssize(block)), replacement.begin(), replacement.end());
    return joined(lines, "\n");
}

bool hasArgument(const DeployedServer& server, const std::string& argument)
{
    return std::ranges::any_of(server.flags,
        [&](const ServerFlag& flag) { return flag.argument() == argument || flag.argument() + "=" == argument; });
}

bool addArgument(edit::FileTexts& texts, const DeployedServer& server, const std::string& argument)
{
    std::optional<WrittenFlag> anchor;
    for (auto flag = server.flags.rbegin(); !anchor && flag != server.flags.rend(); ++flag)
        anchor = findWrittenFlag(texts, *flag);
    if (!anchor || !isHarmlessArgument(argument))
        return false;
    std::string& line = anchor->lines[anchor->line];
    const std::string quote = anchor->isQuoted ? line.substr(anchor->begin, 1) : "", head = anchor->before(),
                      tail = anchor->after();
    const bool isListItem = trimmed(head) == "-";
    if (anchor->isAlone() && (isListItem || trimmed(tail, " \r").ends_with('\\') || tail.starts_with(',')))
        anchor->lines.insert(anchor->lines.begin() + std::ptrdiff_t(anchor->line) + 1,
            head + quote + argument + quote +
                (!isListItem                   ? tail
                        : tail.ends_with('\r') ? "\r"
                                               : ""));
    else if (anchor->isAlone() && anchor->line > 0 && anchor->lines[anchor->line - 1].ends_with('\\'))
        line.insert(anchor->end, " \\\n" + head + quote + argument + quote);
    else if (anchor->isInFlowList() || (anchor->isAlone() && anchor->isQuoted))
        line.insert(anchor->end, ", \"" + argument + '"');
    else
        line.insert(anchor->end - quote.size(), " " + argument);
    anchor->write();
    return true;
}

bool replaceArgument(edit::FileTexts& texts, const ServerFlag& flag, const std::string& argument)
{
    auto written = findWrittenFlag(texts, flag);
    if (!written || !isHarmlessArgument(argument))
        return false;
    const std::size_t quotes = written->isQuoted ? 1 : 0;
    written->lines[written->line].replace(
        written->begin + quotes, written->end - written->begin - 2 * quotes, argument);
    written->write();
    return true;
}

bool removeArgument(edit::FileTexts& texts, const DeployedServer& server, const std::string& argument)
{
    const auto flag = std::ranges::find(server.flags, argument, &ServerFlag::argument);
    auto written = flag == server.flags.end() ? std::nullopt : findWrittenFlag(texts, *flag);
    if (!written)
        return false;
    std::string head = written->before(), tail = written->after();
    const auto line = written->lines.begin() + std::ptrdiff_t(written->line);
    if (written->isAlone()) {
        const bool endsCommand = written->line > 0 && (line - 1)->ends_with('\\') && !tail.ends_with('\\');
        if (endsCommand)
            (line - 1)->erase((line - 1)->find_last_not_of(" \\") + 1);
        written->lines.erase(line);
    } else if (const auto last = head.find_last_not_of(' '); last != std::string::npos &&
               (head[last] == ',' || (last + 1 < head.size() && !written->isInFlowList()))) {
        *line = head.erase(head[last] == ',' ? last : last + 1) + tail;
    } else {
        *line = head + tail.erase(0, tail.find_first_not_of(", "));
    }
    written->write();
    return true;
}

} // namespace halab::deploy

#include "pairing/undo/outline.h"

#include "base/edit/annotated_line.h"
#include "base/edit/line_diff.h"
#include "base/hash.h"
#include "base/text.h"

#include <algorithm>
#include <optional>
#include <span>
#include <unordered_set>

namespace halab::pairing {

namespace {

using OutlineKind = OutlineNode::Kind;

std::uint64_t mixHashes(std::uint64_t first, std::uint64_t second)
{
    const std::uint64_t product = (first * 31 + second + 1) * 0x9E3779B97F4A7C15ULL;
    return product ^ (product >> 29);
}

void computeDigests(OutlineNode& node)
{
    node.digest = xxh64(node.label);
    std::uint64_t members = 0;
    for (OutlineNode& child : node.children) {
        computeDigests(child);
        if (child.kind == OutlineKind::Member)
            members += child.digest;
        else
            node.digest = mixHashes(node.digest, child.digest);
    }
    node.digest = mixHashes(node.digest, members);
}

void collectMarks(const OutlineNode& node, std::uint64_t path, std::vector<OutlineMark>& out)
{
    path = mixHashes(path, xxh64(node.label));
    if (node.children.empty())
        out.push_back({shortenHash(path), node.begin});
    for (const OutlineNode& child : node.children)
        collectMarks(child, path, out);
}

class OutlineParser {
public:
    explicit OutlineParser(std::string_view text)
        : m_text(text)
    {
        for (const std::string_view line : edit::splitKeepingBreaks(text))
            if (const auto content = trimmed(line, asciiSpace); !content.empty() && !content.starts_with('#')) {
                const auto begin = std::size_t(content.data() - text.data());
                m_rows.push_back({std::size_t(line.data() - text.data()), begin, begin + content.size()});
            }
    }

    std::vector<OutlineNode> parseLines() const
    {
        std::vector<OutlineNode> out;
        bool continues = false;
        for (const Row& row : m_rows) {
            if (!continues)
                out.push_back({.kind = OutlineKind::Line, .begin = row.begin, .valueBegin = row.begin});
            out.back().end = row.end;
            addWords(row.begin, row.end, out.back());
            continues = m_text[row.end - 1] == '\\';
        }
        return out;
    }

    std::vector<OutlineNode> parseDocuments()
    {
        const auto isSeparator = [&](const Row& row) {
            return row.column() == 0 && textOf(row).starts_with("---") && isSpaceAt(row.begin + 3);
        };
        std::vector<OutlineNode> out;
        for (auto first = m_rows.begin(); first != m_rows.end();) {
            const auto last = std::find_if(first + 1, m_rows.end(), isSeparator);
            OutlineNode document{.begin = first->begin, .end = (last - 1)->end, .valueBegin = first->begin};
            parseValue({first + (isSeparator(*first) ? 1 : 0), last}, true, 1, document);
            if (!document.children.empty())
                out.push_back(std::move(document));
            first = last;
        }
        return out;
    }

private:
    /// A line that is neither blank nor a comment. `begin` is the offset of its first unparsed character.
    struct Row {
        std::size_t lineBegin, begin, end;

        std::size_t column() const { return begin - lineBegin; }
    };
    using Rows = std::span<Row>;

    static bool isQuote(char c) { return c == '"' || c == '\''; }
    std::string_view textOf(const Row& row) const { return m_text.substr(row.begin, row.end - row.begin); }
    bool isSpaceAt(std::size_t at) const
    {
        return at >= m_text.size() || m_text[at] == ' ' || m_text[at] == '\n' || m_text[at] == '\t';
    }
    bool isCommentAt(std::size_t at) const { return m_text[at] == '#' && (at == 0 || isSpaceAt(at - 1)); }

    /// Returns the next position before `end` that is neither white space nor in a comment.
    std::size_t skipSpace(std::size_t at, std::size_t end) const
    {
        while (at < end && (isSpaceAt(at) || isCommentAt(at)))
            at = isSpaceAt(at) ? at + 1 : m_text.find('\n', at);
        return std::min(at, end);
    }

    /// Returns the position after the quoted string that starts at `at`, or `at` if none does.
    std::size_t skipQuoted(std::size_t at, std::size_t end) const
    {
        while (at < end && isQuote(m_text[at])) { // YAML doubles a single quote to escape it
            const char quote = m_text[at++];
            while (at < end && m_text[at] != quote)
                at += quote == '"' && m_text[at] == '\\' ? 2U : 1U;
            ++at;
        }
        return std::min(at, end);
    }

    /// Returns the position of the colon or the flow indicator that ends the scalar at `at`.
    std::size_t skipScalar(std::size_t at, std::size_t end, bool isInFlow) const
    {
        const std::size_t start = at;
        at = skipQuoted(at, end);
        const std::size_t afterQuote = at;
        for (; at < end && !isCommentAt(at); ++at) {
            const char c = m_text[at];
            if (c == ':' ? isSpaceAt(at + 1) || (at == afterQuote && at > start)
                         : isInFlow && (c == ',' || c == ']' || c == '}'))
                break;
        }
        return at;
    }

    std::optional<std::size_t> findColon(std::size_t at, std::size_t end, bool isInFlow) const
    {
        if (m_text[at] == '[' || m_text[at] == '{')
            return std::nullopt;
        const std::size_t stop = skipScalar(at, end, isInFlow);
        return stop < end && m_text[stop] == ':' ? std::optional(stop) : std::nullopt;
    }

    void makeMember(std::size_t colon, OutlineNode& node) const
    {
        node.kind = OutlineKind::Member;
        node.label = trimmed(m_text.substr(node.begin, colon - node.begin), " \t\"'");
        node.valueBegin = colon + 1;
    }

    void addWords(std::size_t at, std::size_t end, OutlineNode& parent) const
    {
        const auto endsWord = [&](std::size_t i) {
            return isSpaceAt(i) || isQuote(m_text[i]) || (m_text[i] == '\\' && isSpaceAt(i + 1));
        };
        const std::size_t quotedEnd = skipQuoted(at, end);
        for (; at < end && (at < quotedEnd || !isCommentAt(at)); ++at) {
            const std::size_t begin = at;
            while (at < end && !endsWord(at))
                ++at;
            if (at > begin)
                parent.children.push_back({.kind = OutlineKind::Word,
                    .begin = begin,
                    .end = at,
                    .valueBegin = begin,
                    .label = m_text.substr(begin, at - begin)});
        }
    }

    /// Parses a value in flow style, and returns the position after it.
    std::size_t parseFlow(std::size_t at, std::size_t end, int depth, OutlineNode& parent) const
    {
        if (at >= end || depth >= outlineDepthMax)
            return end;
        if (m_text[at] != '[' && m_text[at] != '{') {
            const auto scalar = trimmed(m_text.substr(at, skipScalar(at, end, true) - at), asciiSpace);
            addWords(at, at + scalar.size(), parent);
            return at + scalar.size();
        }
        const bool isMap = m_text[at] == '{';
        for (at = skipSpace(at + 1, end); at < end; at = skipSpace(at, end)) {
            if (m_text[at] == ']' || m_text[at] == '}')
                return at + 1;
            if (m_text[at] == ',' || m_text[at] == ':') {
                ++at;
                continue;
            }
            OutlineNode node{.kind = OutlineKind::Item, .begin = at, .valueBegin = at, .isInFlow = true};
            if (const auto colon = isMap ? findColon(at, end, true) : std::nullopt)
                makeMember(*colon, node);
            node.end = at = std::max(at + 1, parseFlow(skipSpace(node.valueBegin, end), end, depth + 1, node));
            parent.children.push_back(std::move(node));
        }
        return end;
    }

    /// Skips the anchor, the tag and the header of a literal block that `row` starts with.
    void skipProperties(Row& row) const
    {
        row.begin = skipSpace(row.begin, row.end);
        while (row.begin < row.end && std::string_view("&!|>").find(m_text[row.begin]) != std::string_view::npos) {
            while (!isSpaceAt(row.begin))
                ++row.begin;
            row.begin = skipSpace(row.begin, row.end);
        }
    }

    /// `mayNest` is false if the first row follows a key, so that no block collection can start in it.
    void parseValue(Rows rows, bool mayNest, int depth, OutlineNode& parent) const
    {
        if (rows.empty() || depth >= outlineDepthMax)
            return;
        skipProperties(rows.front());
        if (rows.front().begin == rows.front().end)
            return parseValue(rows.subspan(1), true, depth + (mayNest ? 1 : 0), parent);
        const Row& first = rows.front();
        if (m_text[first.begin] == '[' || m_text[first.begin] == '{')
            parseFlow(first.begin, rows.back().end, depth, parent);
        else if (mayNest && (edit::isListItem(textOf(first)) || findColon(first.begin, first.end, false)))
            parseEntries(rows, depth, parent);
        else
            for (const Row& row : rows)
                addWords(row.begin, row.end, parent);
    }

    void parseEntries(Rows rows, int depth, OutlineNode& parent) const
    {
        while (!rows.empty()) {
            Row& first = rows.front();
            const bool isItem = edit::isListItem(textOf(first));
            const auto isOutside = [&](const Row& row) {
                const bool closesFlow = m_text[row.begin] == ']' || m_text[row.begin] == '}';
                return row.column() < first.column() ||
                    (row.column() == first.column() && !closesFlow && (isItem || !edit::isListItem(textOf(row))));
            };
            const Rows own(rows.begin(), std::find_if(rows.begin() + 1, rows.end(), isOutside));
            OutlineNode node{.kind = isItem ? OutlineKind::Item : OutlineKind::Line,
                .begin = first.begin,
                .end = own.back().end,
                .valueBegin = first.begin + (isItem ? 1 : 0)};
            if (const auto colon = isItem ? std::nullopt : findColon(first.begin, first.end, false))
                makeMember(*colon, node);
            first.begin = node.valueBegin;
            parseValue(own, isItem, depth + 1, node);
            parent.children.push_back(std::move(node));
            rows = rows.subspan(own.size());
        }
    }

    std::string_view m_text;
    std::vector<Row> m_rows;
};

} // namespace

OutlineNode parseOutline(std::string_view fileName, std::string_view text)
{
    const bool isYaml = fileName.ends_with(".yml") || fileName.ends_with(".yaml") || fileName.ends_with(".json") ||
        fileName.ends_with(".rules");
    OutlineParser parser(text);
    OutlineNode root{.end = text.size(), .children = isYaml ? parser.parseDocuments() : parser.parseLines()};
    computeDigests(root);
    return root;
}

std::uint32_t shortenHash(std::uint64_t hash) { return std::uint32_t(hash >> 40); }

std::uint32_t hashShortly(std::string_view text) { return shortenHash(xxh64(text)); }

std::vector<OutlineMark> listMarks(const OutlineNode& node)
{
    std::vector<OutlineMark> all, out;
    collectMarks(node, 0, all);
    std::unordered_set<std::uint32_t> seen;
    for (const OutlineMark& mark : all)
        if (seen.insert(mark.hash).second)
            out.push_back(mark);
    return out;
}

bool isInQuotes(std::string_view text, std::size_t begin, std::size_t end)
{
    return begin > 0 && end < text.size() && text[begin - 1] == text[end] && (text[end] == '"' || text[end] == '\'');
}

std::size_t columnAt(std::string_view text, std::size_t offset)
{
    return offset - (text.substr(0, offset).rfind('\n') + 1);
}

std::string_view lineAround(std::string_view text, std::size_t offset)
{
    const std::size_t begin = offset - columnAt(text, offset), end = text.find('\n', offset);
    return end == std::string_view::npos ? text.substr(begin) : text.substr(begin, end + 1 - begin);
}

} // namespace halab::pairing

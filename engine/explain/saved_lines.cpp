#include "explain/saved_lines.h"

#include "base/text.h"
#include "explain/colours.h"
#include "explain/file_names.h"
#include "explain/journal_fields.h"
#include "explain/pieces.h"
#include "explain/table.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>

namespace halab::explain {

namespace saved_lines_detail {

constexpr int depthMax = 12; ///< Limit on the nesting of JSON values.
/// Trimmed from lines: whitespace, NUL bytes left by a crash, and the record separator of `journalctl -o json-seq`.
constexpr std::string_view noise{" \t\r\n\0\x1e", 6};
/// The byte order mark that starts some files from Windows.
constexpr std::string_view mark = "\xef\xbb\xbf";

bool isJson(std::string_view text)
{
    if (text.size() < 2 || (text.front() != '{' && text.front() != '['))
        return false;
    const auto next = text.find_first_not_of(" \t\r\n", 1);
    return next != std::string_view::npos &&
        std::string_view(text.front() == '{' ? "\"}" : "{[\"]").find(text[next]) != std::string_view::npos;
}

/// Returns the JSON value at the start of `text`, or std::nullopt if it is truncated.
std::optional<std::string_view> firstValue(std::string_view text)
{
    int depth = 0;
    bool isQuoted = false;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const char c = text[i];
        if (isQuoted && c == '\\')
            ++i;
        else if (c == '"')
            isQuoted = !isQuoted;
        else if (!isQuoted && (c == '{' || c == '['))
            ++depth;
        else if (!isQuoted && (c == '}' || c == ']'))
            --depth;
        if (depth <= 0 && !isQuoted)
            return text.substr(0, i + 1);
    }
    return std::nullopt;
}

/// Returns the offset after a logcli label prefix such as {level="INFO", pod="am-0"}, which may repeat the line's
/// fields. Returns 0 if none starts before `limit`.
std::size_t endOfLabels(std::string_view line, std::size_t limit)
{
    const auto brace = line.find('{');
    const auto equals = line.find_first_of("= \"", brace);
    if (brace >= limit || equals == std::string_view::npos || !line.substr(equals).starts_with("=\""))
        return 0;
    const auto labels = firstValue(line.substr(brace));
    return labels ? brace + labels->size() : 0;
}

/// Returns the offset of the original log line after any prefix, or npos.
std::size_t beginOf(std::string_view line)
{
    static constexpr std::array<std::string_view, 4> starts{"ts=", "time=", "level=", "{\""};
    if (isJson(line) || std::ranges::any_of(starts, [&](auto start) { return line.starts_with(start); }))
        return 0;
    const auto firstFrom = [line](std::size_t from) {
        auto begin = std::string_view::npos;
        for (const auto start : starts)
            for (auto at = line.find(start, from); at < begin; at = line.find(start, at + 1))
                if (at == 0 || std::string_view(" \t:|]>").find(line[at - 1]) != std::string_view::npos)
                    begin = at;
        return begin;
    };
    const auto begin = firstFrom(0), behindLabels = endOfLabels(line, begin);
    return behindLabels > begin ? firstFrom(behindLabels) : begin;
}

/// Decodes an array of byte values, which journalctl writes for a message with colours. Returns std::nullopt for other
/// arrays.
std::optional<std::string> bytesOf(const json::Value::Array& items)
{
    std::string out;
    for (const auto& item : items) {
        const auto* number = item.number();
        if (number == nullptr || *number < 0 || *number > 255)
            return std::nullopt;
        out += static_cast<char>(static_cast<unsigned char>(*number));
    }
    return out.empty() ? std::nullopt : std::optional(std::move(out));
}

/// Adds the string fields of `value` to `labels`, including nested ones such as "host": {"name": "mon1"}.
void addLabels(const json::Value& value, OriginLabels& labels, const std::string& parent = {}, int depth = 0)
{
    static constexpr int labelsDepthMax = 4;
    if (value.object() == nullptr || depth > labelsDepthMax)
        return;
    // After `| logfmt` or `| json`, Loki has the fields of a line among its labels.
    const bool hasFields = LogLine::from(value).has_value();
    for (const auto& [key, member] : *value.object()) {
        const auto name = key == "name" ? parent + key : key;
        if (const auto* text = member.string())
            hasFields ? labels.addBesideFields(name, *text) : labels.add(name, *text);
        else if (!hasFields)
            addLabels(member, labels, name, depth + 1);
    }
}

/// Returns `labels` plus the fields that a log collector has merged into a JSON log line.
OriginLabels labelsBeside(const json::Value& line, OriginLabels labels)
{
    for (const auto& [key, member] : *line.object())
        if (const auto* text = member.string())
            labels.addBesideFields(key, *text);
    addLabels(line["kubernetes"], labels);
    return labels;
}

/// Detects the format of a saved log and extracts its lines. The process…() functions return the number of lines found.
class Reader {
public:
    Reader(std::string_view text, const TakeLine& take)
        : m_text(text)
        , m_take(take)
        , m_lineEnd(std::ranges::count(text, '\r') > 2 * std::ranges::count(text, '\n') ? '\r' : '\n')
    {
    }

    void read()
    {
        auto text = m_text;
        if (text.starts_with(mark))
            text.remove_prefix(mark.size());
        const auto begin = text.substr(std::min(text.find_first_not_of(noise), text.size()));
        if (isJson(begin) && !firstValue(begin.substr(0, begin.find('\n'))))
            readValues(begin);
        else if (!readJournal() && !readTable())
            readLines(text);
    }

private:
    void readLines(std::string_view rest)
    {
        while (!rest.empty()) {
            const auto end = std::min(rest.find(m_lineEnd), rest.size());
            moveTo(rest);
            const auto line = rest.substr(0, end);
            if (const auto piece = pieceOf(line); piece && belongs(*piece))
                takePiece(*piece, {});
            else
                takeLine(line, {});
            rest.remove_prefix(std::min(end + 1, rest.size()));
        }
    }

    bool belongs(const Piece& piece) const { return piece.goesOn || m_pieces.isOpen(); }

    std::size_t takePiece(const Piece& piece, const OriginLabels& labels)
    {
        const auto line = m_pieces.add(piece);
        return line ? takeLine(*line, labels) : 0;
    }

    /// Reads multi-line JSON, either an array or a sequence of values. If a value is truncated, reads the complete
    /// values inside it.
    void readValues(std::string_view rest)
    {
        static constexpr std::string_view between{" \t\r\n,[]\0\x1e", 9};
        int cuts = 0;
        while (true) {
            rest.remove_prefix(std::min(rest.find_first_not_of(between), rest.size()));
            if (rest.empty())
                return;
            moveTo(rest);
            const auto one = firstValue(rest);
            if (!one && ++cuts > depthMax)
                return;
            m_json = one.value_or(std::string_view());
            if (const auto value = json::parse(m_json))
                if (takeValue(*value, {}) == 0 && cuts > 0)
                    readLabels(*value);
            rest.remove_prefix(one ? one->size() : 1);
        }
    }

    /// Uses the labels in `value` as the origin of the lines that follow.
    void readLabels(const json::Value& value)
    {
        OriginLabels labels;
        addLabels(value, labels);
        if (auto origin = labels.origin(); !origin.empty())
            m_outer = std::move(origin);
    }

    bool readJournal()
    {
        auto journal = JournalFields::begin(m_text);
        if (!journal)
            return false;
        while (const auto entry = journal->next()) {
            moveTo(m_text.substr(entry->offset));
            takeLine(entry->message, entry->labels);
        }
        return true;
    }

    bool readTable()
    {
        auto table = Table::begin(
            m_text, [](std::string_view cell) { return beginOf(cell) == 0 && LogLine::parse(cell).has_value(); });
        if (!table)
            return false;
        while (const auto row = table->next()) {
            moveTo(m_text.substr(row->offset));
            OriginLabels labels;
            for (std::size_t i = 0; i < row->cells.size(); ++i) {
                const auto& cell = row->cells[i];
                table->hasColumn("msg") ? labels.addBesideFields(table->column(i), cell)
                                        : labels.add(table->column(i), cell);
                if (const auto value = json::parse(isJson(cell) ? cell : "null"))
                    addLabels(*value, labels);
            }
            for (const auto& cell : row->cells)
                if (takeLine(cell, labels) > 0)
                    break;
        }
        return true;
    }

    /// Advances the current offset and line number to `rest`. Must not move backwards.
    void moveTo(std::string_view rest)
    {
        const auto offset = static_cast<std::size_t>(rest.data() - m_text.data());
        m_number += static_cast<int>(std::count(m_text.begin() + static_cast<std::ptrdiff_t>(m_offset),
            m_text.begin() + static_cast<std::ptrdiff_t>(offset), m_lineEnd));
        m_offset = offset;
    }

    /// Emits the log lines in `raw` and returns their number. A JSON value can hold several.
    std::size_t takeLine(std::string_view raw, const OriginLabels& labels)
    {
        std::string room;
        const auto line = withoutColours(trimmed(raw, noise), room);
        const auto begin = readHeading(line) ? std::string_view::npos : beginOf(line);
        if (begin == std::string_view::npos)
            return 0;
        const auto own = line.substr(begin);
        auto origin = labels.origin();
        if (origin.empty())
            origin = originBefore(line.substr(0, begin));
        if (isJson(own)) {
            const auto value = json::parse(own);
            if (const auto piece = value ? pieceOf(*value) : std::nullopt; piece && belongs(*piece))
                return takePiece(*piece, labels);
            const auto outer = std::exchange(m_outer, origin.empty() ? m_outer : origin);
            m_json = own;
            const auto count = value ? takeValue(*value, labels) : 0;
            m_outer = outer;
            return count;
        }
        auto parsed = LogLine::parse(own);
        if (!parsed)
            return 0;
        hand(std::move(*parsed), std::move(origin), own);
        return 1;
    }

    std::size_t takeValue(const json::Value& value, const OriginLabels& labels, int depth = 0)
    {
        if (depth > depthMax)
            return 0;
        if (const auto* text = value.string())
            return beginOf(*text) == std::string_view::npos ? 0 : takeLine(*text, labels);
        if (const auto* items = value.array()) {
            if (const auto bytes = bytesOf(*items))
                return takeLine(*bytes, labels);
            std::size_t count = 0;
            for (const auto& item : *items)
                count += takeValue(item, labels, depth + 1);
            return count;
        }
        return value.object() == nullptr ? 0 : takeObject(value, labels, depth);
    }

    std::size_t takeObject(const json::Value& value, const OriginLabels& outer, int depth)
    {
        if (beginOf(value["msg"].text()) != 0)
            if (auto line = LogLine::from(value)) {
                hand(std::move(*line), labelsBeside(value, outer).origin(), m_json);
                return 1;
            }
        OriginLabels labels;
        addLabels(value, labels);
        labels.fill(outer);
        std::size_t count = 0;
        for (const bool isText : {true, false}) {
            for (const auto& [key, member] : *value.object()) {
                const auto more = (member.string() != nullptr) == isText ? takeValue(member, labels, depth + 1) : 0;
                count += more;
                if (more == 1)
                    return count; // other fields would repeat the same line
            }
        }
        return count;
    }

    /// Sets the default origin from "==> alertmanager-1.log <==" (tail) or "Common labels: {…}" (Grafana, logcli).
    /// Returns false for other lines.
    bool readHeading(std::string_view line)
    {
        static constexpr std::string_view common = "Common labels: ";
        if (line.starts_with("==> ") && line.ends_with(" <==")) {
            m_outer = {memberNamed(std::string(line.substr(4, line.size() - 8)))};
            return true;
        }
        const auto at = line.substr(0, 2 * common.size() + 10).find(common); // logcli writes the time before it
        if (at == std::string_view::npos)
            return false;
        line.remove_prefix(at + common.size());
        OriginLabels labels;
        const auto value = json::parse(line);
        if (value)
            addLabels(*value, labels);
        m_outer = value ? labels.origin() : originOfLabels(line);
        return true;
    }

    void hand(LogLine line, Origin origin, std::string_view text)
    {
        m_take({.line = std::move(line),
            .origin = origin.empty() ? m_outer : std::move(origin),
            .number = m_number,
            .offset = m_offset,
            .text = text});
    }

    std::string_view m_text;
    const TakeLine& m_take;
    char m_lineEnd;
    int m_number = 1;
    std::size_t m_offset = 0; ///< Byte offset of the current line.
    std::string_view m_json; ///< Text of the current JSON value.
    Origin m_outer; ///< Used for lines without metadata of their own.
    Pieces m_pieces;
};

} // namespace saved_lines_detail

void eachSavedLine(std::string_view text, const TakeLine& take) { saved_lines_detail::Reader(text, take).read(); }

} // namespace halab::explain

#include "explain/logs/saved_lines.h"

#include "base/text.h"
#include "explain/logs/colours.h"
#include "explain/logs/csv_reader.h"
#include "explain/logs/file_names.h"
#include "explain/logs/journald_reader.h"
#include "explain/logs/line_fragments.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>

namespace halab::explain {

namespace {

constexpr int jsonDepthMax = 12; ///< Limit on the nesting of JSON values.
/// The characters that are trimmed from log lines: whitespace, NUL bytes left by a crash, and the record separator of
/// `journalctl -o json-seq`.
constexpr std::string_view paddingCharacters{" \t\r\n\0\x1e", 6};

bool looksLikeJson(std::string_view text)
{
    if (text.size() < 2 || (text.front() != '{' && text.front() != '['))
        return false;
    const auto next = text.find_first_not_of(" \t\r\n", 1);
    return next != std::string_view::npos &&
        std::string_view(text.front() == '{' ? "\"}" : "{[\"]").contains(text[next]);
}

/// Returns the JSON value at the start of `text`, or std::nullopt if it is truncated.
std::optional<std::string_view> firstJsonValue(std::string_view text)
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

/// Returns the offset just after a logcli label prefix such as {level="INFO", pod="am-0"}. The labels may repeat the
/// fields of the log line. Returns 0 if no such prefix starts before offset `limit`.
std::size_t endOfLabels(std::string_view line, std::size_t limit)
{
    const auto brace = line.find('{');
    const auto equals = line.find_first_of("= \"", brace);
    if (brace >= limit || equals == std::string_view::npos || !line.substr(equals).starts_with("=\""))
        return 0;
    const auto labels = firstJsonValue(line.substr(brace));
    return labels ? brace + labels->size() : 0;
}

/// Returns the offset of the original log line after any prefix, or npos.
std::size_t findLogLineStart(std::string_view line)
{
    static constexpr std::array<std::string_view, 4> starts{"ts=", "time=", "level=", "{\""};
    if (looksLikeJson(line) || std::ranges::any_of(starts, [&](auto start) { return line.starts_with(start); }))
        return 0;
    const auto firstFrom = [line](std::size_t from) {
        auto begin = std::string_view::npos;
        for (const auto start : starts)
            for (auto at = line.find(start, from); at < begin; at = line.find(start, at + 1))
                if (at == 0 || std::string_view(" \t:|]>").contains(line[at - 1]))
                    begin = at;
        return begin;
    };
    const auto begin = firstFrom(0), labelsEnd = endOfLabels(line, begin);
    return labelsEnd > begin ? firstFrom(labelsEnd) : begin;
}

/// Converts a JSON array of byte values to a string. journalctl writes a message in this form if it contains colour
/// codes. Returns std::nullopt for any other array.
std::optional<std::string> decodeByteArray(const json::Value::Array& items)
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
void addJsonLabels(const json::Value& value, OriginLabels& labels, const std::string& parent = {}, int depth = 0)
{
    static constexpr int labelsDepthMax = 4;
    if (value.object() == nullptr || depth > labelsDepthMax)
        return;
    // After `| logfmt` or `| json`, Loki has the fields of a line among its labels.
    const bool hasFields = LogLine::fromJson(value).has_value();
    for (const auto& [key, member] : *value.object()) {
        const auto name = key == "name" ? parent + key : key;
        if (const auto* text = member.string())
            hasFields ? labels.addUnlessLogField(name, *text) : labels.add(name, *text);
        else if (!hasFields)
            addJsonLabels(member, labels, name, depth + 1);
    }
}

/// Returns `labels` plus the fields that a log collector has merged into a JSON log line.
OriginLabels collectorLabels(const json::Value& line, OriginLabels labels)
{
    for (const auto& [key, member] : *line.object())
        if (const auto* text = member.string())
            labels.addUnlessLogField(key, *text);
    addJsonLabels(line["kubernetes"], labels);
    return labels;
}

/// Detects the format of a saved log and extracts its lines. The process…() functions return the number of lines found.
class SavedLineReader {
public:
    SavedLineReader(std::string_view text, const SavedLineCallback& onLine)
        : m_text(text)
        , m_onLine(onLine)
        , m_lineEnd(std::ranges::count(text, '\r') > 2 * std::ranges::count(text, '\n') ? '\r' : '\n')
    {
    }

    void read()
    {
        const auto begin = m_text.substr(std::min(m_text.find_first_not_of(paddingCharacters), m_text.size()));
        if (looksLikeJson(begin) && !firstJsonValue(begin.substr(0, begin.find('\n'))))
            readJsonValues(begin);
        else if (!readJournal() && !readTable())
            readLines(m_text);
    }

private:
    void readLines(std::string_view rest)
    {
        while (!rest.empty()) {
            const auto end = std::min(rest.find(m_lineEnd), rest.size());
            moveTo(rest);
            const auto line = rest.substr(0, end);
            if (const auto fragment = parseCriFragment(line); fragment && isPartOfSplitLine(*fragment))
                processFragment(*fragment, {});
            else
                processLine(line, {});
            rest.remove_prefix(std::min(end + 1, rest.size()));
        }
    }

    bool isPartOfSplitLine(const LineFragment& fragment) const
    {
        return fragment.isPartial || m_assembler.hasPartialLine();
    }

    std::size_t processFragment(const LineFragment& fragment, const OriginLabels& labels)
    {
        const auto line = m_assembler.add(fragment);
        return line ? processLine(*line, labels) : 0;
    }

    /// Reads log records from multi-line JSON, which is either an array or a sequence of values. If an object or array
    /// is cut off, its complete nested values are still read.
    void readJsonValues(std::string_view rest)
    {
        static constexpr std::string_view separators{" \t\r\n,[]\0\x1e", 9};
        int truncatedCount = 0;
        while (true) {
            rest.remove_prefix(std::min(rest.find_first_not_of(separators), rest.size()));
            if (rest.empty())
                return;
            moveTo(rest);
            const auto valueText = firstJsonValue(rest);
            if (!valueText && ++truncatedCount > jsonDepthMax)
                return;
            m_json = valueText.value_or(std::string_view());
            if (const auto value = json::parse(m_json))
                if (processJsonValue(*value, {}) == 0 && truncatedCount > 0)
                    updateDefaultOrigin(*value);
            rest.remove_prefix(valueText ? valueText->size() : 1);
        }
    }

    /// Reads source labels, such as pod and namespace, from `value`. If there are any, they become the default origin
    /// of the log lines that follow.
    void updateDefaultOrigin(const json::Value& value)
    {
        OriginLabels labels;
        addJsonLabels(value, labels);
        if (auto origin = labels.origin(); !origin.empty())
            m_defaultOrigin = std::move(origin);
    }

    bool readJournal()
    {
        auto journal = JournaldReader::open(m_text);
        if (!journal)
            return false;
        while (const auto entry = journal->next()) {
            moveTo(m_text.substr(entry->offset));
            processLine(entry->message, entry->labels);
        }
        return true;
    }

    bool readTable()
    {
        auto table = CsvReader::open(m_text,
            [](std::string_view cell) { return findLogLineStart(cell) == 0 && LogLine::parse(cell).has_value(); });
        if (!table)
            return false;
        while (const auto row = table->next()) {
            moveTo(m_text.substr(row->offset));
            OriginLabels labels;
            for (std::size_t i = 0; i < row->cells.size(); ++i) {
                const auto& cell = row->cells[i];
                table->hasColumn("msg") ? labels.addUnlessLogField(table->columnName(i), cell)
                                        : labels.add(table->columnName(i), cell);
                if (const auto value = json::parse(looksLikeJson(cell) ? cell : "null"))
                    addJsonLabels(*value, labels);
            }
            for (const auto& cell : row->cells)
                if (processLine(cell, labels) > 0)
                    break;
        }
        return true;
    }

    /// Advances the current offset and line number to the start of `rest`. `rest` must be a view into m_text that
    /// starts at or after the current offset.
    void moveTo(std::string_view rest)
    {
        const auto offset = static_cast<std::size_t>(rest.data() - m_text.data());
        m_lineNumber += static_cast<int>(std::count(m_text.begin() + static_cast<std::ptrdiff_t>(m_offset),
            m_text.begin() + static_cast<std::ptrdiff_t>(offset), m_lineEnd));
        m_offset = offset;
    }

    /// Emits the log lines in `raw` and returns their number. A JSON value can hold several.
    std::size_t processLine(std::string_view raw, const OriginLabels& labels)
    {
        std::string buffer;
        const auto line = withoutColours(trimmed(raw, paddingCharacters), buffer);
        const auto begin = readHeading(line) ? std::string_view::npos : findLogLineStart(line);
        if (begin == std::string_view::npos)
            return 0;
        const auto payload = line.substr(begin);
        auto origin = labels.origin();
        if (origin.empty())
            origin = originFromPrefix(line.substr(0, begin));
        if (looksLikeJson(payload)) {
            const auto value = json::parse(payload);
            if (const auto fragment = value ? parseDockerFragment(*value) : std::nullopt;
                fragment && isPartOfSplitLine(*fragment))
                return processFragment(*fragment, labels);
            const auto outer = std::exchange(m_defaultOrigin, origin.empty() ? m_defaultOrigin : origin);
            m_json = payload;
            const auto count = value ? processJsonValue(*value, labels) : 0;
            m_defaultOrigin = outer;
            return count;
        }
        auto parsed = LogLine::parse(payload);
        if (!parsed)
            return 0;
        emitLine(std::move(*parsed), std::move(origin), payload);
        return 1;
    }

    std::size_t processJsonValue(const json::Value& value, const OriginLabels& labels, int depth = 0)
    {
        if (depth > jsonDepthMax)
            return 0;
        if (const auto* text = value.string())
            return findLogLineStart(*text) == std::string_view::npos ? 0 : processLine(*text, labels);
        if (const auto* items = value.array()) {
            if (const auto bytes = decodeByteArray(*items))
                return processLine(*bytes, labels);
            std::size_t count = 0;
            for (const auto& item : *items)
                count += processJsonValue(item, labels, depth + 1);
            return count;
        }
        return value.object() == nullptr ? 0 : processJsonObject(value, labels, depth);
    }

    std::size_t processJsonObject(const json::Value& value, const OriginLabels& outer, int depth)
    {
        if (findLogLineStart(value["msg"].text()) != 0)
            if (auto line = LogLine::fromJson(value)) {
                emitLine(std::move(*line), collectorLabels(value, outer).origin(), m_json);
                return 1;
            }
        OriginLabels labels;
        addJsonLabels(value, labels);
        labels.fillMissingFrom(outer);
        std::size_t count = 0;
        for (const bool isText : {true, false}) {
            for (const auto& [key, member] : *value.object()) {
                const auto added =
                    (member.string() != nullptr) == isText ? processJsonValue(member, labels, depth + 1) : 0;
                count += added;
                if (added == 1)
                    return count; // other fields would repeat the same line
            }
        }
        return count;
    }

    /// Parses a heading that names the source of the following log lines, and stores that source in m_defaultOrigin.
    /// Accepts "==> alertmanager-1.log <==" (tail) and "Common labels: {…}" (Grafana, logcli). Returns false if `line`
    /// is not such a heading.
    bool readHeading(std::string_view line)
    {
        static constexpr std::string_view common = "Common labels: ";
        if (line.starts_with("==> ") && line.ends_with(" <==")) {
            m_defaultOrigin = {memberNameFromPath(std::string(line.substr(4, line.size() - 8)))};
            return true;
        }
        const auto at = line.substr(0, 2 * common.size() + 10).find(common); // logcli writes the time before it
        if (at == std::string_view::npos)
            return false;
        line.remove_prefix(at + common.size());
        OriginLabels labels;
        const auto value = json::parse(line);
        if (value)
            addJsonLabels(*value, labels);
        m_defaultOrigin = value ? labels.origin() : originFromLokiLabels(line);
        return true;
    }

    void emitLine(LogLine line, LogOrigin origin, std::string_view text)
    {
        m_onLine({.line = std::move(line),
            .origin = origin.empty() ? m_defaultOrigin : std::move(origin),
            .number = m_lineNumber,
            .offset = m_offset,
            .text = text});
    }

    std::string_view m_text;
    const SavedLineCallback& m_onLine;
    char m_lineEnd;
    int m_lineNumber = 1;
    std::size_t m_offset = 0; ///< Byte offset of the current line.
    std::string_view m_json; ///< Text of the current JSON value.
    /// The source, such as a pod, that is assumed for log lines whose metadata names no source.
    LogOrigin m_defaultOrigin;
    LineAssembler m_assembler;
};

} // namespace

void forEachSavedLine(std::string_view text, const SavedLineCallback& onLine) { SavedLineReader(text, onLine).read(); }

} // namespace halab::explain

#include "explain/logs/csv_reader.h"

#include <algorithm>
#include <utility>

namespace halab::explain {

namespace {

/// The maximum size of a quoted CSV cell. It keeps an unclosed quote from consuming the rest of the file.
constexpr std::size_t cellBytesMax = std::size_t{1024} * 1024;

/// Reads a cell such as "a ""quoted"" cell", which may span lines, and advances `at` past it.
std::string readQuotedCell(std::string_view text, std::size_t& at)
{
    std::string out;
    for (++at; at < text.size() && out.size() < cellBytesMax; ++at) {
        if (text[at] != '"')
            out += text[at];
        else if (text.substr(at + 1).starts_with('"'))
            out += text[++at];
        else
            break;
    }
    at = std::min(at + 1, text.size());
    return out;
}

/// Returns the most frequent separator in `header`, or 0 if it has none or does not look like a header.
char detectSeparator(std::string_view header)
{
    if (header.find_first_of("=:") != std::string_view::npos)
        return 0;
    char out = 0;
    std::ptrdiff_t bestCount = 0;
    for (const char separator : {',', ';', '\t'}) {
        const auto count = std::ranges::count(header, separator);
        if (count > bestCount) {
            bestCount = count;
            out = separator;
        }
    }
    return out;
}

} // namespace

std::optional<CsvReader> CsvReader::open(
    std::string_view text, const std::function<bool(std::string_view cell)>& isExpectedCell)
{
    static constexpr int probedRowsMax = 20;
    CsvReader out;
    out.m_text = text;
    out.m_offset = std::min(text.find_first_not_of("\r\n"), text.size());
    const auto lineAt = [&](std::size_t at) { return text.substr(at, text.substr(at).find_first_of("\r\n")); };
    if (const auto first = lineAt(out.m_offset); first.starts_with("sep=")) // for Excel
        out.m_offset += first.size();
    out.m_offset = std::min(text.find_first_not_of("\r\n", out.m_offset), text.size());
    out.m_separator = detectSeparator(lineAt(out.m_offset));
    auto header = out.m_separator == 0 ? std::nullopt : out.next();
    if (!header || std::ranges::any_of(header->cells, isExpectedCell))
        return std::nullopt;
    out.m_columns = std::move(header->cells);
    auto probe = out;
    for (int i = 0; i < probedRowsMax; ++i) {
        const auto row = probe.next();
        if (!row)
            break;
        if (row->cells.size() == out.m_columns.size() && std::ranges::any_of(row->cells, isExpectedCell))
            return out;
    }
    return std::nullopt;
}

std::optional<CsvReader::Row> CsvReader::next()
{
    m_offset = std::min(m_text.find_first_not_of("\r\n", m_offset), m_text.size());
    if (m_offset == m_text.size())
        return std::nullopt;
    Row out{.cells = {}, .offset = m_offset};
    while (true) {
        std::string cell;
        if (m_text.substr(m_offset).starts_with('"'))
            cell = readQuotedCell(m_text, m_offset);
        const auto end = std::min(m_text.find_first_of(std::string{m_separator, '\r', '\n'}, m_offset), m_text.size());
        cell += m_text.substr(m_offset, end - m_offset);
        m_offset = end;
        out.cells.push_back(std::move(cell));
        if (m_offset == m_text.size() || m_text[m_offset] != m_separator)
            return out;
        ++m_offset;
    }
}

} // namespace halab::explain

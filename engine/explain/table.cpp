#include "explain/table.h"

#include <algorithm>
#include <utility>

namespace halab::explain {

namespace table_detail {

constexpr std::size_t cellMax = std::size_t{1024} * 1024; ///< Limits the effect of a quote that is never closed.

/// Reads a cell such as "a ""quoted"" cell", which may span lines, and advances `at` past it.
std::string takeQuoted(std::string_view text, std::size_t& at)
{
    std::string out;
    for (++at; at < text.size() && out.size() < cellMax; ++at) {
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
char separatorOf(std::string_view heading)
{
    if (heading.find_first_of("=:") != std::string_view::npos)
        return 0;
    char out = 0;
    std::ptrdiff_t most = 0;
    for (const char one : {',', ';', '\t'}) {
        const auto count = std::count(heading.begin(), heading.end(), one);
        if (count > most) {
            most = count;
            out = one;
        }
    }
    return out;
}

} // namespace table_detail

std::optional<Table> Table::begin(std::string_view text, const std::function<bool(std::string_view cell)>& isWanted)
{
    static constexpr int rowsTried = 20;
    Table out;
    out.m_text = text;
    out.m_offset = std::min(text.find_first_not_of("\xef\xbb\xbf\r\n"), text.size());
    const auto lineAt = [&](std::size_t at) { return text.substr(at, text.substr(at).find_first_of("\r\n")); };
    if (const auto first = lineAt(out.m_offset); first.starts_with("sep=")) // for Excel
        out.m_offset += first.size();
    out.m_offset = std::min(text.find_first_not_of("\r\n", out.m_offset), text.size());
    out.m_separator = table_detail::separatorOf(lineAt(out.m_offset));
    auto heading = out.m_separator == 0 ? std::nullopt : out.next();
    if (!heading || std::any_of(heading->cells.begin(), heading->cells.end(), isWanted))
        return std::nullopt;
    out.m_columns = std::move(heading->cells);
    auto trial = out;
    for (int i = 0; i < rowsTried; ++i) {
        const auto row = trial.next();
        if (!row)
            break;
        if (row->cells.size() == out.m_columns.size() && std::any_of(row->cells.begin(), row->cells.end(), isWanted))
            return out;
    }
    return std::nullopt;
}

std::optional<Table::Row> Table::next()
{
    m_offset = std::min(m_text.find_first_not_of("\r\n", m_offset), m_text.size());
    if (m_offset == m_text.size())
        return std::nullopt;
    Row out{.cells = {}, .offset = m_offset};
    while (true) {
        std::string cell;
        if (m_text.substr(m_offset).starts_with('"'))
            cell = table_detail::takeQuoted(m_text, m_offset);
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

#include "explain/logs/journald_reader.h"

#include "base/text.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace halab::explain {

namespace {

constexpr std::string_view messageKey = "MESSAGE";

/// Splits a line such as "_HOSTNAME=mon1" into key and value. Returns std::nullopt for other lines.
std::optional<std::pair<std::string_view, std::string_view>> parseJournaldField(std::string_view line)
{
    static constexpr std::string_view keyCharacters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789";
    const auto field = trimmed(line, " \t\r");
    const auto equals = field.find_first_not_of(keyCharacters);
    if (equals == 0 || equals == std::string_view::npos || field[equals] != '=')
        return std::nullopt;
    return std::pair(field.substr(0, equals), field.substr(equals + 1));
}

} // namespace

std::optional<JournaldReader> JournaldReader::open(std::string_view text)
{
    static constexpr int probedLinesMax = 60;
    bool hasMessage = false, hasOthers = false;
    auto rest = text;
    for (int i = 0; i < probedLinesMax && !rest.empty(); ++i) {
        const auto end = std::min(rest.find('\n'), rest.size());
        if (const auto field = parseJournaldField(rest.substr(0, end)))
            (field->first == messageKey ? hasMessage : hasOthers) = true;
        rest.remove_prefix(std::min(end + 1, rest.size()));
    }
    return hasMessage && hasOthers ? std::optional(JournaldReader(text)) : std::nullopt;
}

std::optional<JournaldEntry> JournaldReader::next()
{
    JournaldEntry out;
    while (m_offset < m_text.size()) {
        const auto line = m_text.substr(m_offset, std::min(m_text.find('\n', m_offset), m_text.size()) - m_offset);
        const auto field = parseJournaldField(line);
        const bool isEnd = !field || (field->first == messageKey && !out.message.empty());
        if (isEnd && !out.message.empty())
            return out;
        if (!field)
            out = {}; // a timestamp header or an empty line
        else if (field->first == messageKey)
            std::tie(out.message, out.offset) = std::pair(field->second, m_offset);
        else
            out.labels.add(field->first, field->second);
        m_offset = std::min(m_offset + line.size() + 1, m_text.size());
    }
    return out.message.empty() ? std::nullopt : std::optional(std::move(out));
}

} // namespace halab::explain

#include "explain/logs/line_fragments.h"

#include <cstddef>
#include <utility>

namespace halab::explain {

std::optional<LineFragment> parseCriFragment(std::string_view line)
{
    static constexpr std::size_t timestampLengthMax = 40;
    const auto space = line.find(' ');
    if (space > timestampLengthMax || !line.substr(0, space).contains('T'))
        return std::nullopt;
    const auto rest = line.substr(space + 1);
    const bool isStream = rest.starts_with("stdout ") || rest.starts_with("stderr ");
    static constexpr std::size_t tagAt = std::string_view("stdout ").size();
    const auto tagged = rest.substr(isStream ? tagAt : rest.size());
    if (!tagged.starts_with("P ") && !tagged.starts_with("F "))
        return std::nullopt;
    return LineFragment{.text = tagged.substr(2), .isPartial = tagged.starts_with('P')};
}

std::optional<LineFragment> parseDockerFragment(const json::Value& value)
{
    const auto* log = value["log"].string();
    const bool isDockerRecord = log != nullptr && value["stream"].string() != nullptr &&
        value["time"].string() != nullptr && value.object()->size() <= 4; // the fourth key is for attributes
    return isDockerRecord ? std::optional(LineFragment{.text = *log, .isPartial = !log->ends_with('\n')})
                          : std::nullopt;
}

std::optional<std::string> LineAssembler::add(const LineFragment& fragment)
{
    static constexpr std::size_t lineBytesMax = std::size_t{1024} * 1024; // give up on a line that never ends
    m_line += fragment.text;
    if (fragment.isPartial && m_line.size() < lineBytesMax)
        return std::nullopt;
    return std::exchange(m_line, {});
}

} // namespace halab::explain

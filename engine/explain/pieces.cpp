#include "explain/pieces.h"

#include <cstddef>
#include <utility>

namespace halab::explain {

std::optional<Piece> pieceOf(std::string_view line)
{
    static constexpr std::size_t timeMax = 40;
    const auto blank = line.find(' ');
    if (blank > timeMax || line.substr(0, blank).find('T') == std::string_view::npos)
        return std::nullopt;
    const auto rest = line.substr(blank + 1);
    const bool isStream = rest.starts_with("stdout ") || rest.starts_with("stderr ");
    static constexpr std::size_t tagAt = std::string_view("stdout ").size();
    const auto tagged = rest.substr(isStream ? tagAt : rest.size());
    if (!tagged.starts_with("P ") && !tagged.starts_with("F "))
        return std::nullopt;
    return Piece{.text = tagged.substr(2), .goesOn = tagged.starts_with('P')};
}

std::optional<Piece> pieceOf(const json::Value& value)
{
    const auto* log = value["log"].string();
    const bool isDockers = log != nullptr && value["stream"].string() != nullptr && value["time"].string() != nullptr &&
        value.object()->size() <= 4; // the fourth key is for attributes
    return isDockers ? std::optional(Piece{.text = *log, .goesOn = !log->ends_with('\n')}) : std::nullopt;
}

std::optional<std::string> Pieces::add(const Piece& piece)
{
    static constexpr std::size_t longest = std::size_t{1024} * 1024; // give up on a line that never ends
    m_line += piece.text;
    if (piece.goesOn && m_line.size() < longest)
        return std::nullopt;
    return std::exchange(m_line, {});
}

} // namespace halab::explain

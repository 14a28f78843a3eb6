#pragma once

// Reassembles long log lines that Docker, containerd or CRI-O has split into fragments (at 16 KiB for Docker).

#include "base/json.h"

#include <optional>
#include <string>
#include <string_view>

namespace halab::explain {

struct Piece {
    std::string_view text;
    /// More fragments of the line follow.
    bool goesOn = false;
};

/// Parses a containerd or CRI-O line such as "2026-12-20T01:02:31.13Z stderr P ts=…". Returns std::nullopt for other
/// formats.
std::optional<Piece> pieceOf(std::string_view line);
/// Parses a Docker record such as {"log":"ts=…","stream":"stderr","time":"…"}, in which the last fragment ends with a
/// newline. Returns std::nullopt for other values.
std::optional<Piece> pieceOf(const json::Value& value);

class Pieces {
public:
    bool isOpen() const { return !m_line.empty(); }
    /// Appends a fragment. Returns the complete line after its last fragment, otherwise std::nullopt.
    std::optional<std::string> add(const Piece& piece);

private:
    std::string m_line;
};

} // namespace halab::explain

#pragma once

// Reassembles long log lines that Docker, containerd or CRI-O has split into fragments (at 16 KiB for Docker).

#include "base/json.h"

#include <optional>
#include <string>
#include <string_view>

namespace halab::explain {

struct LineFragment {
    std::string_view text;
    /// More fragments of the line follow.
    bool isPartial = false;
};

/// Parses a containerd or CRI-O line such as "2026-12-20T01:02:31.13Z stderr P ts=…". Returns std::nullopt for other
/// formats.
std::optional<LineFragment> parseCriFragment(std::string_view line);
/// Parses a record of Docker's JSON log, such as {"log":"ts=…","stream":"stderr","time":"…"}. A log line may be split
/// over several records; only its last fragment ends with a newline. Returns std::nullopt if `value` is not such a
/// record.
std::optional<LineFragment> parseDockerFragment(const json::Value& value);

class LineAssembler {
public:
    bool hasPartialLine() const { return !m_line.empty(); }
    /// Appends a fragment. Returns the complete line after its last fragment, otherwise std::nullopt.
    std::optional<std::string> add(const LineFragment& fragment);

private:
    std::string m_line;
};

} // namespace halab::explain

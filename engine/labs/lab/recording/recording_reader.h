#pragma once

// Decodes a recording file one entry at a time, so that the memory needed does not depend on the length of the run.
// Used by readRecording() to validate a file, and by RecordedEntries to iterate over it.

#include "base/gzip_stream.h"
#include "base/json.h"
#include "lab/recording/recording.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace halab::lab {

class RecordingReader {
public:
    /// `file` must outlive the reader.
    explicit RecordingReader(std::string_view file);

    /// Returns the next entry, std::nullopt at the end of a complete file, or a user-facing error.
    Result<std::optional<RecordedEntry>> next();

    /// The lab and the result are complete once next() has returned std::nullopt.
    const RecordedLab& lab() const { return m_lab; }
    const RecordedResult& result() const { return m_result; }

private:
    /// Parses a line, and stores its entry in `entry` if it is one.
    Status parseLine(std::string_view text, std::optional<RecordedEntry>& entry);
    Status parseFileLine(const json::Value& line);
    Status parseBodyLine(const json::Value& line);
    SharedText bodyOf(std::size_t number) const;
    void releaseSupersededBodies(const RecordedEntry& entry);
    void setLatestBody(const std::string& node, const std::string& path, const SharedText& body);
    bool isInOrder(const RecordedEntry& entry);
    std::unexpected<Error> damagedLineError() const;

    GzipLineReader m_lines;
    RecordedLab m_lab;
    RecordedResult m_result;
    /// The response bodies to which later lines can still refer, by their numbers.
    std::map<std::size_t, SharedText> m_bodies;
    std::map<std::pair<std::string, std::string>, SharedText> m_latestBodies; ///< By node and URL path.
    std::size_t m_bodyCount = 0, m_heldBodyBytes = 0;
    std::uint64_t m_remainingBodyBytes; ///< How many more bytes of bodies the file may expand to.
    EventId m_lastEvent = 0;
    std::size_t m_lineNumber = 0;
    bool m_hasEnded = false;
};

} // namespace halab::lab

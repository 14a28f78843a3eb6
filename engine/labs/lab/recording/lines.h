#pragma once

// Formats and parses the lines of a recording. Each line is one JSON object.

#include "base/gzip_stream.h"
#include "base/json.h"
#include "lab/recording/recording.h"
#include "lab/recording/text_delta.h"

#include <functional>

namespace halab::lab::recording_lines {

class FieldReader;

/// Returns the limits on the text of a recording file of `fileBytes`. A run of any length stays within them, because
/// its text compresses about tenfold. A crafted file that expands much further does not.
inline GzipLineLimits lineLimits(std::size_t fileBytes)
{
    constexpr std::uint64_t bytesAlwaysAllowed = 1024UL * 1024 * 1024, expansionMax = 100;
    return {.textBytesMax = bytesAlwaysAllowed + expansionMax * fileBytes, .lineBytesMax = 32UL * 1024 * 1024};
}

/// Returns the number of a response body. Each body is stored in a line of its own, and other lines refer to it by
/// number.
using BodyNumberLookup = std::function<std::size_t(const SharedText&)>;
/// Callback that looks up an API response body by its number in the recording. Returns nullptr for an unknown number.
using BodyLookup = std::function<SharedText(std::size_t number)>;

std::string formatHeader(const RecordedLab& lab);
std::string formatFile(const std::string& path, const std::string& text);
std::string formatBody(std::size_t number, const std::string& text);
/// Formats the recording line for the API response body `number`. The body is stored as `change`, a diff against the
/// earlier body `baseNumber`.
std::string formatBody(std::size_t number, std::size_t baseNumber, const TextDelta& change);
std::string formatEvent(const Event& event, Time start, bool isSecret);
std::string formatFact(const EvidenceFact& fact);
std::string formatApiResponse(const RecordedApiResponse& fact, Time start, std::size_t bodyNumber);
std::string formatNodeConfig(const RecordedNodeConfig& fact);
std::string formatEvaluation(const RecordedEvaluation& evaluation, Time start);
std::string formatCommand(const RunnerCommand& command);
std::string formatViewChange(const ViewChange& change, Time start, const BodyNumberLookup& numberOf);
std::string formatEnd(const RecordedResult& result, Time start);

/// Parses the first line of a recording.
Result<RecordedLab> readHeader(const json::Value& line);
/// Parses a recording line that holds an API response body, and returns the body. Returns nullptr if the line is
/// malformed or is a diff against an unknown body.
SharedText readBody(const json::Value& value, const BodyLookup& bodyOf);
/// Parses one line of a recording into an entry, such as an event or an API response. Returns std::nullopt if the line
/// is malformed or of an unknown kind.
std::optional<RecordedEntry> readEntry(const json::Value& value, Time start, const BodyLookup& bodyOf);
std::optional<RecordedEntry> readViewChange(FieldReader& line, Time start, const BodyLookup& bodyOf);
std::optional<RecordedResult> readEnd(const json::Value& value, Time start);

} // namespace halab::lab::recording_lines

#pragma once

// Formats and parses the lines of a recording. Each line is one JSON object.

#include "base/gzip_stream.h"
#include "base/json.h"
#include "lab/recording/recording.h"
#include "lab/recording/text_change.h"

#include <functional>

namespace halab::lab::recording_lines {

inline constexpr LineBounds bounds{.textBytesMax = 1024UL * 1024 * 1024, .lineBytesMax = 32UL * 1024 * 1024};

/// Returns the number of a response body. Each body is stored in a line of its own, and other lines refer to it by
/// number.
using BodyNumber = std::function<std::size_t(const SharedText&)>;
/// Returns the response body with the given number, or nullptr.
using BodyOf = std::function<SharedText(std::size_t number)>;

std::string head(const RecordedLab& lab);
std::string file(const std::string& path, const std::string& text);
std::string body(std::size_t number, const std::string& text);
/// Formats a body as a diff against the body `baseNumber`.
std::string body(std::size_t number, std::size_t like, const TextChange& change);
std::string event(const Event& event, Time start, bool isSecret);
std::string fact(const Fact& fact);
std::string factOfApi(const FactOfApi& fact, Time start, std::size_t body);
std::string factOfNode(const FactOfNode& fact);
std::string look(const Look& look, Time start);
std::string order(const Order& order);
std::string view(const ViewChange& change, Time start, const BodyNumber& numberOf);
std::string end(const RecordedResult& result, Time start);

/// Parses the first line of a recording.
Result<RecordedLab> readHead(const json::Value& line);
/// Parses a body line. Returns nullptr if it is malformed or is a diff against an unknown body.
SharedText readBody(const json::Value& value, const BodyOf& bodyOf);
/// Parses an entry line. Returns std::nullopt if its kind is unknown or it is malformed.
std::optional<RecordedEntry> readEntry(const json::Value& value, Time start, const BodyOf& bodyOf);
std::optional<RecordedResult> readEnd(const json::Value& value, Time start);

} // namespace halab::lab::recording_lines

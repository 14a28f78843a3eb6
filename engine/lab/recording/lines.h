#pragma once

// The lines of a recording: one JSON object each. What is written here is read here.

#include "base/gzip_stream.h"
#include "base/json.h"
#include "lab/recording/recording.h"
#include "lab/recording/text_change.h"

#include <functional>

namespace halab::lab::recording_lines {

inline constexpr LineBounds bounds{.textBytesMax = 1024UL * 1024 * 1024, .lineBytesMax = 32UL * 1024 * 1024};

/// Texts that several lines share have lines of their own, and numbers.
using BodyNumber = std::function<std::size_t(const SharedText&)>;
using BodyOf = std::function<SharedText(std::size_t number)>;

std::string head(const RecordedLab& lab);
std::string file(const std::string& path, const std::string& text);
std::string body(std::size_t number, const std::string& text);
/// The same by what has changed since body `like`.
std::string body(std::size_t number, std::size_t like, const TextChange& change);
std::string event(const Event& event, Time start, bool isSecret);
std::string fact(const Fact& fact);
std::string factOfApi(const FactOfApi& fact, Time start, std::size_t body);
std::string factOfNode(const FactOfNode& fact);
std::string look(const Look& look, Time start);
std::string order(const Order& order);
std::string view(const ViewChange& change, Time start, const BodyNumber& numberOf);
std::string end(const RecordedResult& result, Time start);

/// Of the line that begins a recording.
Result<RecordedLab> readHead(const json::Value& line);
/// Of a body; null where the line is none, or speaks of one that is not there.
SharedText readBody(const json::Value& value, const BodyOf& bodyOf);
/// Nothing where the line is none of these, or has not what it needs.
std::optional<RecordedEntry> readEntry(const json::Value& value, Time start, const BodyOf& bodyOf);
std::optional<RecordedResult> readEnd(const json::Value& value, Time start);

} // namespace halab::lab::recording_lines

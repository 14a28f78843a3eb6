#pragma once

// The messages of a vote. Phones exchange them at votePath, and students' clients as a part of their reports.

#include "base/json.h"

#include <string>
#include <vector>

namespace halab::classroom {

inline constexpr std::size_t ballotChoicesMax = 26, ballotChoiceBytesMax = 240;

/// What a voter learns when the answer to a question is revealed.
struct BallotResult {
    std::string prompt = {}, rightAnswer = {}, reason = {};
    std::string ownAnswer = {}; ///< Empty if the voter has not voted.
    bool isRight = false;

    bool operator==(const BallotResult&) const = default;
};

/// What one member of the audience sees of a presentation. All texts are plain. It names the choices only by their
/// position, because their IDs could give the answer away.
struct Ballot {
    std::string title = {}, lead = {}, caption = {};
    std::string question = {}; ///< The key of the question that `caption` asks. Empty between questions.
    std::vector<std::string> choices = {}; ///< Empty if the question asks for a number.
    std::string unit = {}; ///< The unit of that number. May be empty.
    bool isOpen = false;
    std::string answer = {}; ///< This voter's Vote::answer as it was counted, or an empty string.
    std::string refusal = {}; ///< Why this voter's latest vote was not counted, or an empty string.
    std::vector<BallotResult> results = {}; ///< Only for phones, so parseBallot() leaves them out.
    bool hasTalkEnded = false;

    bool operator==(const Ballot&) const = default;
};

/// A voter's answer. It is empty if the voter only asks for the current Ballot.
struct Vote {
    std::string question = {}; ///< Ballot::question.
    std::string answer = {}; ///< The zero-based position of a choice, or a number.

    bool operator==(const Vote&) const = default;
};

void writeJson(json::Writer& out, const Ballot& ballot);
void writeJson(json::Writer& out, const Vote& vote);
Ballot parseBallot(const json::Value& value);
Vote parseVote(const json::Value& value);

} // namespace halab::classroom

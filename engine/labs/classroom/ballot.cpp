#include "classroom/ballot.h"

#include "classroom/messages.h"

#include <algorithm>

namespace halab::classroom {

namespace {

constexpr std::size_t questionKeyBytesMax = 2 * idBytesMax + 1;

} // namespace

void writeJson(json::Writer& out, const Ballot& ballot)
{
    out.beginObject().field("title", ballot.title).field("lead", ballot.lead).field("caption", ballot.caption);
    out.field("question", ballot.question)
        .key("choices")
        .stringArray(ballot.choices)
        .field("unit", ballot.unit)
        .field("open", ballot.isOpen)
        .field("answer", ballot.answer);
    out.field("refusal", ballot.refusal).field("ended", ballot.hasTalkEnded).key("results").beginArray();
    for (const auto& result : ballot.results) {
        out.beginObject().field("prompt", result.prompt).field("right", result.rightAnswer);
        out.field("reason", result.reason).field("own", result.ownAnswer).field("isRight", result.isRight).endObject();
    }
    out.endArray().endObject();
}

void writeJson(json::Writer& out, const Vote& vote)
{
    out.beginObject().field("question", vote.question).field("answer", vote.answer).endObject();
}

Ballot parseBallot(const json::Value& value)
{
    Ballot out{.title = truncateToLine(value["title"].text(), courseBytesMax),
        .lead = truncateToLine(value["lead"].text(), textBytesMax),
        .caption = truncateToLine(value["caption"].text(), textBytesMax),
        .question = truncateToLine(value["question"].text(), questionKeyBytesMax),
        .unit = truncateToLine(value["unit"].text(), idBytesMax),
        .isOpen = value["open"].boolOr(false),
        .answer = truncateToLine(value["answer"].text(), idBytesMax),
        .refusal = truncateToLine(value["refusal"].text(), textBytesMax)};
    const auto& choices = value["choices"];
    for (std::size_t i = 0; i < std::min(choices.size(), ballotChoicesMax); ++i)
        out.choices.push_back(truncateToLine(choices.at(i).text(), ballotChoiceBytesMax));
    return out;
}

Vote parseVote(const json::Value& value)
{
    return {.question = truncateToLine(value["question"].text(), questionKeyBytesMax),
        .answer = truncateToLine(value["answer"].text(), idBytesMax)};
}

} // namespace halab::classroom

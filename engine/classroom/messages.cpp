#include "classroom/messages.h"

#include "base/json.h"
#include "base/utf8.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <tuple>
#include <utility>

namespace halab::classroom {

namespace messages_detail {

constexpr std::array<std::pair<Order::Kind, std::string_view>, 3> kinds{
    {{Order::Kind::Hint, "hint"}, {Order::Kind::Explanation, "explanation"}, {Order::Kind::Task, "task"}}};
constexpr std::array<std::string_view, 5> hindrances{"", "missing", "fetching", "broken", "asked"};
constexpr double largest = 1e15; ///< a JSON number represents all integers up to this exactly

std::string cut(std::string_view text, std::size_t bytesMax, bool hasLines)
{
    std::string out;
    while (!text.empty()) {
        const auto rune = decodeUtf8(text);
        const bool isBlank = rune.value < U' ' && !(hasLines && rune.value == U'\n');
        std::string letter;
        appendUtf8(letter, isBlank ? U' ' : rune.value);
        if (out.size() + letter.size() > bytesMax)
            break;
        out += letter;
        text.remove_prefix(rune.size);
    }
    while (!out.empty() && out.back() == ' ')
        out.pop_back();
    out.erase(0, std::min(out.find_first_not_of(' '), out.size()));
    return out;
}

int numberOf(const json::Value& value, int least, int most, int otherwise)
{
    const auto* number = value.number();
    if (!number || std::isnan(*number))
        return otherwise;
    return static_cast<int>(std::clamp(*number, static_cast<double>(least), static_cast<double>(most)));
}

std::uint64_t countOf(const json::Value& value)
{
    const double number = value.numberOr(0);
    return std::isnan(number) ? 0 : static_cast<std::uint64_t>(std::clamp(number, 0.0, largest));
}

/// Returns a SHA-256 hex digest, or an empty string if the value is not one. The check is strict because the digest is
/// also used as a directory name.
std::string digestFrom(const json::Value& value)
{
    constexpr std::size_t letters = 64;
    const std::string text(value.text());
    return text.size() == letters && text.find_first_not_of("0123456789abcdef") == std::string::npos ? text : "";
}

/// Parses a message, which must be one JSON object of at most bodyBytesMax.
Result<json::Value> read(std::string_view text)
{
    if (text.size() > bodyBytesMax)
        return fail(ErrorKind::Limit, "the message is too long");
    auto value = json::parse(text);
    HALAB_TRY(value);
    if (!value->object())
        return fail(ErrorKind::InvalidInput, "the message is no object");
    return value;
}

} // namespace messages_detail

bool Progress::isBehind(const Progress& other) const
{
    const auto rank = [](const Progress& one) {
        return std::tuple(one.isDone(), one.isDone() ? 0 : one.step, one.points);
    };
    return rank(*this) < rank(other);
}

void write(json::Writer& out, const Task& task)
{
    out.beginObject().field("lab", task.lab).field("timing", task.timing).field("step", task.step);
    out.field("course", task.course).field("digest", task.digest).key("bytes").unsignedInteger(task.bytes);
    out.field("own", task.isOwn).endObject();
}

Task taskFrom(const json::Value& value)
{
    using messages_detail::numberOf;
    return {.lab = bounded(value["lab"].text(), idBytesMax),
        .timing = bounded(value["timing"].text(), idBytesMax),
        .step = numberOf(value["step"], 0, stepsMax, 0),
        .course = bounded(value["course"].text(), courseBytesMax),
        .digest = messages_detail::digestFrom(value["digest"]),
        .bytes = static_cast<std::size_t>(numberOf(value["bytes"], 0, static_cast<int>(labBytesMax) + 1, 0)),
        .isOwn = value["own"].boolOr(false)};
}

void write(json::Writer& out, const Progress& progress)
{
    out.beginObject().field("lab", progress.lab).field("step", progress.step).field("steps", progress.steps);
    out.field("points", progress.points).field("passed", progress.passed).field("hints", progress.hints);
    out.field("waiting", progress.isWaiting).key("answers").beginObject();
    for (const auto& [question, answer] : progress.answers) {
        out.key(question).beginObject().field("value", answer.value).field("right", answer.isRight);
        out.field("wrong", answer.wrong).endObject();
    }
    out.endObject().endObject();
}

Progress progressFrom(const json::Value& value)
{
    using messages_detail::numberOf;
    Progress out;
    out.lab = bounded(value["lab"].text(), idBytesMax);
    out.steps = numberOf(value["steps"], 0, stepsMax, 0);
    out.step = numberOf(value["step"], -1, out.steps, -1);
    out.points = numberOf(value["points"], 0, pointsMax, 0);
    out.passed = numberOf(value["passed"], 0, pointsMax, 0);
    out.hints = numberOf(value["hints"], 0, pointsMax, 0);
    out.isWaiting = value["waiting"].boolOr(false);
    if (const auto* answers = value["answers"].object()) {
        for (const auto& [question, answer] : *answers) {
            if (out.answers.size() >= answersMax)
                break;
            out.answers[bounded(question, idBytesMax)] = {.value = bounded(answer["value"].text(), answerBytesMax),
                .isRight = answer["right"].boolOr(false),
                .wrong = numberOf(answer["wrong"], 0, pointsMax, 0)};
        }
    }
    return out;
}

std::string bounded(std::string_view text, std::size_t bytesMax) { return messages_detail::cut(text, bytesMax, false); }
std::string boundedText(std::string_view text, std::size_t bytesMax)
{
    return messages_detail::cut(text, bytesMax, true);
}

std::string toJson(const Joining& joining)
{
    using namespace messages_detail;
    json::Writer out;
    out.beginObject().field("name", joining.name).field("ticket", joining.ticket);
    if (!joining.attempt.empty())
        out.field("attempt", joining.attempt);
    out.endObject();
    return out.take();
}

std::string toJson(const Welcome& welcome)
{
    using namespace messages_detail;
    json::Writer out;
    out.beginObject().field("ticket", welcome.ticket).field("seat", welcome.seat).key("task");
    write(out, welcome.task);
    out.endObject();
    return out.take();
}

std::string toJson(const Report& report)
{
    using namespace messages_detail;
    json::Writer out;
    out.beginObject().field("ticket", report.ticket).key("seen").unsignedInteger(report.seen).key("progress");
    write(out, report.progress);
    if (report.picture)
        write(out.key("picture"), *report.picture);
    out.field("attempt", report.attempt).field("hindrance", hindrances.at(static_cast<std::size_t>(report.hindrance)));
    out.endObject();
    return out.take();
}

std::string toJson(const PieceWanted& piece)
{
    json::Writer out;
    out.beginObject().field("ticket", piece.ticket).field("digest", piece.digest);
    out.key("from").unsignedInteger(piece.from).endObject();
    return out.take();
}

std::string toJson(const Reply& reply)
{
    using namespace messages_detail;
    json::Writer out;
    out.beginObject().field("frozen", reply.isFrozen).field("watched", reply.isWatched).key("orders").beginArray();
    for (const auto& order : reply.orders) {
        const auto* const kind = std::ranges::find(kinds, order.kind, &decltype(kinds)::value_type::first);
        out.beginObject().key("number").unsignedInteger(order.number).field("kind", kind->second);
        out.field("text", order.text).key("task");
        write(out, order.task);
        out.endObject();
    }
    out.endArray().endObject();
    return out.take();
}

Result<Joining> joiningFrom(std::string_view json)
{
    using namespace messages_detail;
    const auto value = read(json);
    HALAB_TRY(value);
    Joining out{.name = bounded((*value)["name"].text(), nameBytesMax),
        .ticket = bounded((*value)["ticket"].text(), idBytesMax),
        .attempt = bounded((*value)["attempt"].text(), idBytesMax)};
    if (out.name.empty())
        return fail(ErrorKind::InvalidInput, "a name is missing");
    return out;
}

Result<Welcome> welcomeFrom(std::string_view json)
{
    using namespace messages_detail;
    const auto value = read(json);
    HALAB_TRY(value);
    Welcome out{.ticket = bounded((*value)["ticket"].text(), idBytesMax),
        .seat = numberOf((*value)["seat"], 0, pointsMax, 0),
        .task = taskFrom((*value)["task"])};
    if (out.ticket.empty() || out.seat == 0)
        return fail(ErrorKind::InvalidInput, "this is no class");
    return out;
}

Result<Report> reportFrom(std::string_view json)
{
    using namespace messages_detail;
    const auto value = read(json);
    HALAB_TRY(value);
    Report out{.ticket = bounded((*value)["ticket"].text(), idBytesMax),
        .seen = countOf((*value)["seen"]),
        .progress = progressFrom((*value)["progress"])};
    if (const auto& picture = (*value)["picture"]; picture.object())
        out.picture = pictureFrom(picture);
    out.attempt = bounded((*value)["attempt"].text(), idBytesMax);
    if (const auto* const known = std::ranges::find(hindrances, (*value)["hindrance"].text());
        known != hindrances.end())
        out.hindrance = static_cast<Hindrance>(known - hindrances.begin());
    return out;
}

Result<PieceWanted> pieceWantedFrom(std::string_view json)
{
    using namespace messages_detail;
    const auto value = read(json);
    HALAB_TRY(value);
    return PieceWanted{.ticket = bounded((*value)["ticket"].text(), idBytesMax),
        .digest = digestFrom((*value)["digest"]),
        .from = static_cast<std::size_t>(numberOf((*value)["from"], 0, static_cast<int>(labBytesMax), 0))};
}

Result<Reply> replyFrom(std::string_view json)
{
    using namespace messages_detail;
    const auto value = read(json);
    HALAB_TRY(value);
    Reply out;
    out.isFrozen = (*value)["frozen"].boolOr(false);
    out.isWatched = (*value)["watched"].boolOr(false);
    const auto& orders = (*value)["orders"];
    for (std::size_t i = 0; i < std::min(orders.size(), ordersMax); ++i) {
        const auto& order = orders.at(i);
        const auto kind = order["kind"].text();
        const auto* const known = std::ranges::find(kinds, kind, &decltype(kinds)::value_type::second);
        if (known == kinds.end())
            continue; // a command of a newer version
        out.orders.push_back({.number = countOf(order["number"]),
            .kind = known->first,
            .text = boundedText(order["text"].text(), textBytesMax),
            .task = taskFrom(order["task"])});
    }
    return out;
}

} // namespace halab::classroom

#include "classroom/messages.h"

#include "base/json.h"
#include "base/text.h"
#include "base/utf8.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <tuple>
#include <utility>

namespace halab::classroom {

namespace {

constexpr std::array<std::pair<TeacherCommand::Kind, std::string_view>, 3> commandKindNames{
    {{TeacherCommand::Kind::Hint, "hint"}, {TeacherCommand::Kind::Explanation, "explanation"},
        {TeacherCommand::Kind::OpenTask, "task"}}};
constexpr std::array<std::string_view, 5> taskBlockerNames{"", "missing", "fetching", "broken", "asked"};
constexpr double exactIntegerMax = 1e15; ///< a JSON number represents all integers up to this exactly

std::string sanitizeAndTruncate(std::string_view text, std::size_t bytesMax, bool keepsNewlines)
{
    std::string out;
    while (!text.empty()) {
        const auto rune = decodeUtf8(text);
        const bool isControl = rune.value < U' ' && !(keepsNewlines && rune.value == U'\n');
        std::string encoded;
        appendUtf8(encoded, isControl ? U' ' : rune.value);
        if (out.size() + encoded.size() > bytesMax)
            break;
        out += encoded;
        text.remove_prefix(rune.size);
    }
    return std::string(trimmed(out, " "));
}

std::uint64_t parseSequenceNumber(const json::Value& value)
{
    const double number = value.numberOr(0);
    return std::isnan(number) ? 0 : static_cast<std::uint64_t>(std::clamp(number, 0.0, exactIntegerMax));
}

/// Returns a SHA-256 hex digest, or an empty string if the value is not one. The check is strict because the digest is
/// also used as a directory name.
std::string parseDigest(const json::Value& value)
{
    constexpr std::size_t hexLength = 64;
    const std::string text(value.text());
    return text.size() == hexLength && text.find_first_not_of("0123456789abcdef") == std::string::npos ? text : "";
}

/// Parses a message, which must be one JSON object of at most bodyBytesMax.
Result<json::Value> parseMessageObject(std::string_view text)
{
    if (text.size() > bodyBytesMax)
        return fail(ErrorKind::Limit, "the message is too long (limit: " + std::to_string(bodyBytesMax) + " bytes)");
    auto value = json::parse(text);
    HALAB_TRY(value);
    if (!value->object())
        return fail(ErrorKind::InvalidInput, "the message is no object");
    return value;
}

} // namespace

bool StudentProgress::isBehind(const StudentProgress& other) const
{
    const auto rank = [](const StudentProgress& progress) {
        return std::tuple(progress.isDone(), progress.isDone() ? 0 : progress.step, progress.points);
    };
    return rank(*this) < rank(other);
}

std::string ClassTask::nameWithIncident(const std::string& lab, std::uint64_t incident)
{
    const auto suffix = '.' + std::to_string(incident);
    return incident == 0 ? lab : lab.substr(0, idBytesMax - suffix.size()) + suffix;
}

std::string ClassTask::labId() const { return incident == 0 ? lab : lab.substr(0, lab.rfind('.')); }

void writeJson(json::Writer& out, const ClassTask& task)
{
    out.beginObject().field("lab", task.lab).field("timing", task.timing).field("step", task.step);
    out.field("course", task.course).field("digest", task.labDigest).key("bytes").unsignedInteger(task.labSizeBytes);
    if (task.incident != 0)
        out.key("incident").unsignedInteger(task.incident);
    out.field("own", task.isTeachersOwnLab).endObject();
}

ClassTask parseTask(const json::Value& value)
{
    return {.lab = truncateToLine(value["lab"].text(), idBytesMax),
        .timing = truncateToLine(value["timing"].text(), idBytesMax),
        .step = clampedIntOf(value["step"], 0, stepsMax, 0),
        .course = truncateToLine(value["course"].text(), courseBytesMax),
        .labDigest = parseDigest(value["digest"]),
        .labSizeBytes = static_cast<std::size_t>(clampedIntOf(value["bytes"], 0, static_cast<int>(labBytesMax) + 1, 0)),
        .isTeachersOwnLab = value["own"].boolOr(false),
        .incident = static_cast<std::uint64_t>(clampedIntOf(value["incident"], 0, std::numeric_limits<int>::max(), 0))};
}

void writeJson(json::Writer& out, const StudentProgress& progress)
{
    out.beginObject().field("lab", progress.lab).field("step", progress.step).field("steps", progress.stepCount);
    out.field("points", progress.points).field("passed", progress.checksPassed).field("hints", progress.hintsTaken);
    if (progress.stepsAhead > 0)
        out.field("ahead", progress.stepsAhead);
    if (!progress.failedCheck.empty())
        out.field("failed", progress.failedCheck);
    out.field("waiting", progress.isWaiting).key("answers").beginObject();
    for (const auto& [question, answer] : progress.answers) {
        out.key(question).beginObject().field("value", answer.value).field("right", answer.isRight);
        if (!answer.correctedValue.empty())
            out.field("first", answer.correctedValue);
        if (answer.fullPoints > 0)
            out.field("points", answer.points).field("full", answer.fullPoints);
        out.field("wrong", answer.wrongAttempts).endObject();
    }
    out.endObject().endObject();
}

StudentProgress parseProgress(const json::Value& value)
{
    StudentProgress out;
    out.lab = truncateToLine(value["lab"].text(), idBytesMax);
    out.stepCount = clampedIntOf(value["steps"], 0, stepsMax, 0);
    out.step = clampedIntOf(value["step"], -1, out.stepCount, -1);
    out.stepsAhead = clampedIntOf(value["ahead"], 0, out.stepCount - out.step, 0);
    out.points = clampedIntOf(value["points"], 0, pointsMax, 0);
    out.checksPassed = clampedIntOf(value["passed"], 0, pointsMax, 0);
    out.hintsTaken = clampedIntOf(value["hints"], 0, pointsMax, 0);
    out.failedCheck = truncateToLine(value["failed"].text(), answerBytesMax);
    out.isWaiting = value["waiting"].boolOr(false);
    if (const auto* answers = value["answers"].object()) {
        for (const auto& [question, answer] : *answers) {
            if (out.answers.size() >= answersMax)
                break;
            out.answers[truncateToLine(question, idBytesMax)] = {
                .value = truncateToLine(answer["value"].text(), answerBytesMax),
                .isRight = answer["right"].boolOr(false),
                .wrongAttempts = clampedIntOf(answer["wrong"], 0, pointsMax, 0),
                .correctedValue = truncateToLine(answer["first"].text(), answerBytesMax),
                .points = clampedIntOf(answer["points"], 0, pointsMax, 0),
                .fullPoints = clampedIntOf(answer["full"], 0, pointsMax, 0)};
        }
    }
    return out;
}

int clampedIntOf(const json::Value& value, int minimum, int maximum, int fallback)
{
    const auto* number = value.number();
    if (!number || std::isnan(*number))
        return fallback;
    return static_cast<int>(std::clamp(*number, static_cast<double>(minimum), static_cast<double>(maximum)));
}

std::string truncateToLine(std::string_view text, std::size_t bytesMax)
{
    return sanitizeAndTruncate(text, bytesMax, false);
}
std::string truncateMultiline(std::string_view text, std::size_t bytesMax)
{
    return sanitizeAndTruncate(text, bytesMax, true);
}

std::string toJson(const JoinRequest& request)
{
    json::Writer out;
    out.beginObject().field("name", request.name).field("ticket", request.ticket).field("attempt", request.clientId);
    out.endObject();
    return out.take();
}

std::string toJson(const JoinResponse& response)
{
    json::Writer out;
    out.beginObject().field("ticket", response.ticket).field("seat", response.seat).key("task");
    writeJson(out, response.task);
    out.endObject();
    return out.take();
}

std::string toJson(const StudentReport& report)
{
    json::Writer out;
    out.beginObject()
        .field("ticket", report.ticket)
        .key("seen")
        .unsignedInteger(report.lastCommandNumber)
        .key("progress");
    writeJson(out, report.progress);
    if (report.labPreview)
        writeJson(out.key("picture"), *report.labPreview);
    if (report.vote)
        writeJson(out.key("vote"), *report.vote);
    out.field("attempt", report.clientId)
        .field("hindrance", taskBlockerNames.at(static_cast<std::size_t>(report.taskBlocker)));
    out.endObject();
    return out.take();
}

std::string toJson(const LabChunkRequest& request)
{
    json::Writer out;
    out.beginObject().field("ticket", request.ticket).field("digest", request.labDigest);
    out.key("from").unsignedInteger(request.offset).endObject();
    return out.take();
}

std::string toJson(const ReportResponse& reply)
{
    json::Writer out;
    out.beginObject().field("frozen", reply.isFrozen).field("watched", reply.isWatched).key("orders").beginArray();
    for (const auto& command : reply.commands) {
        const auto* const kind =
            std::ranges::find(commandKindNames, command.kind, &decltype(commandKindNames)::value_type::first);
        out.beginObject().key("number").unsignedInteger(command.number).field("kind", kind->second);
        out.field("text", command.text).key("task");
        writeJson(out, command.task);
        out.endObject();
    }
    out.endArray();
    if (!reply.ballot.question.empty())
        writeJson(out.key("ballot"), reply.ballot);
    return out.endObject().take();
}

Result<JoinRequest> parseJoinRequest(std::string_view json)
{
    const auto value = parseMessageObject(json);
    HALAB_TRY(value);
    JoinRequest out{.name = truncateToLine((*value)["name"].text(), nameBytesMax),
        .ticket = truncateToLine((*value)["ticket"].text(), idBytesMax),
        .clientId = truncateToLine((*value)["attempt"].text(), idBytesMax)};
    if (out.name.empty())
        return fail(ErrorKind::InvalidInput, "a name is missing");
    return out;
}

Result<JoinResponse> parseJoinResponse(std::string_view json)
{
    const auto value = parseMessageObject(json);
    HALAB_TRY(value);
    JoinResponse out{.ticket = truncateToLine((*value)["ticket"].text(), idBytesMax),
        .seat = clampedIntOf((*value)["seat"], 0, pointsMax, 0),
        .task = parseTask((*value)["task"])};
    if (out.ticket.empty() || out.seat == 0)
        return fail(ErrorKind::InvalidInput, "this is no class");
    return out;
}

Result<StudentReport> parseStudentReport(std::string_view json)
{
    const auto value = parseMessageObject(json);
    HALAB_TRY(value);
    StudentReport out{.ticket = truncateToLine((*value)["ticket"].text(), idBytesMax),
        .lastCommandNumber = parseSequenceNumber((*value)["seen"]),
        .progress = parseProgress((*value)["progress"])};
    if (const auto& preview = (*value)["picture"]; preview.object())
        out.labPreview = parseLabPreview(preview);
    if (const auto& vote = (*value)["vote"]; vote.object())
        out.vote = parseVote(vote);
    out.clientId = truncateToLine((*value)["attempt"].text(), idBytesMax);
    if (const auto* const known = std::ranges::find(taskBlockerNames, (*value)["hindrance"].text());
        known != taskBlockerNames.end())
        out.taskBlocker = static_cast<TaskBlocker>(known - taskBlockerNames.begin());
    return out;
}

Result<LabChunkRequest> parseLabChunkRequest(std::string_view json)
{
    const auto value = parseMessageObject(json);
    HALAB_TRY(value);
    return LabChunkRequest{.ticket = truncateToLine((*value)["ticket"].text(), idBytesMax),
        .labDigest = parseDigest((*value)["digest"]),
        .offset = static_cast<std::size_t>(clampedIntOf((*value)["from"], 0, static_cast<int>(labBytesMax), 0))};
}

Result<ReportResponse> parseReportResponse(std::string_view json)
{
    const auto value = parseMessageObject(json);
    HALAB_TRY(value);
    ReportResponse out;
    out.isFrozen = (*value)["frozen"].boolOr(false);
    out.isWatched = (*value)["watched"].boolOr(false);
    out.ballot = parseBallot((*value)["ballot"]);
    const auto& orders = (*value)["orders"];
    for (std::size_t i = 0; i < std::min(orders.size(), commandsMax); ++i) {
        const auto& command = orders.at(i);
        const auto kind = command["kind"].text();
        const auto* const known =
            std::ranges::find(commandKindNames, kind, &decltype(commandKindNames)::value_type::second);
        if (known == commandKindNames.end())
            continue; // a command of a newer version
        out.commands.push_back({.number = parseSequenceNumber(command["number"]),
            .kind = known->first,
            .text = truncateMultiline(command["text"].text(), textBytesMax),
            .task = parseTask(command["task"])});
    }
    return out;
}

} // namespace halab::classroom

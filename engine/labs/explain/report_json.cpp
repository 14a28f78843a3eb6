#include "base/json.h"
#include "base/rfc3339.h"
#include "explain/cause_catalog.h"
#include "explain/report.h"
#include "explain/teaching_exercise.h"

#include <utility>

namespace halab::explain {

namespace {

void writeExplanation(json::Writer& out, const NotificationExplanation& explanation)
{
    out.beginObject()
        .field("cause", explanation.cause)
        .field("cause_name", canonicalCauseName(explanation.cause))
        .field("expected", explanation.diagnosis.isExpected)
        .field("answer", explanation.diagnosis.summary)
        .field("because", explanation.diagnosis.details)
        .field("advice", explanation.diagnosis.advice);
    out.key("excluded").stringArray(explanation.ruledOut);
    out.key("unknown").stringArray(explanation.unknowns);
    writeExerciseField(out, explanation.cause);
    out.endObject();
}

void writeStory(json::Writer& out, const NotificationStory& story)
{
    out.beginObject()
        .field("receiver", story.target.receiver)
        .field("integration", story.target.integration)
        .field("group", story.target.group)
        .field("question", story.hasAnomaly())
        .field("alike", static_cast<std::int64_t>(story.similarGroupCount))
        .field("uncertain", story.possibleDeliveries)
        .key("messages")
        .beginArray();
    for (const auto& notification : story.notifications)
        out.beginObject()
            .field("at", formatRfc3339Milli(notification.at))
            .field("member", notification.member)
            .field("group", notification.group)
            .endObject();
    out.endArray().key("explanations").beginArray();
    for (const auto& explanation : story.explanations)
        writeExplanation(out, explanation);
    out.endArray().key("moments").beginArray();
    for (const auto& entry : story.timeline)
        out.beginObject()
            .field("at", formatRfc3339Milli(entry.at))
            .field("member", entry.member)
            .field("what", entry.description)
            .field("observed", entry.isObserved)
            .field("source", entry.evidence)
            .endObject();
    out.endArray().endObject();
}

/// Writes all top-level JSON fields of the report, except "stories" (the explanations for each alert group).
void writeReportFields(json::Writer& out, const DiagnosisReport& report, const std::vector<LoggedProblem>& problems)
{
    out.key("members").beginArray();
    for (const auto& [name, member] : report.members)
        out.beginObject()
            .field("name", name)
            .field("debug", member.hasDebugLog)
            .field("ahead_seconds", seconds(member.clockOffset))
            .field("states_inferred", member.hasInferredStates)
            .endObject();
    out.endArray();
    out.key("prometheus_servers").stringArray(report.prometheusServers);
    out.field("complete", report.unreadFiles.empty()).key("unread").beginArray();
    for (const Error& unread : report.unreadFiles)
        out.beginObject().field("file", unread.file).field("because", unread.message).endObject();
    out.endArray().key("warnings").beginArray();
    for (const QuotedWarning& warning : report.warnings)
        out.beginObject()
            .field("text", warning.text)
            .field("advice", warning.advice)
            .field("fatal", warning.isFatal)
            .field("source", warning.file + ":" + std::to_string(warning.line))
            .endObject();
    out.endArray().key("problems").beginArray();
    for (const auto& problem : problems) {
        out.beginObject()
            .field("cause", problem.cause)
            .field("cause_name", canonicalCauseName(problem.cause))
            .field("member", problem.member)
            .field("answer", problem.summary)
            .field("because", problem.details)
            .field("advice", problem.advice)
            .field("lines", static_cast<std::int64_t>(problem.lineCount))
            .field("from", formatRfc3339Milli(problem.from))
            .field("until", formatRfc3339Milli(problem.until))
            .field("source", problem.source.file + ":" + std::to_string(problem.source.line));
        writeExerciseField(out, problem.cause);
        out.endObject();
    }
    out.endArray();
}

} // namespace

std::string MultipartJsonWriter::add(const DiagnosisReport& report, const LogPart& part)
{
    if (part.count == 1)
        return writeJson(report);
    std::string text = part.number == 1 ? R"({"stories":[)" : "";
    for (const auto& story : report.stories) {
        json::Writer storyWriter;
        writeStory(storyWriter, story);
        text += (std::exchange(m_hasStory, true) ? "," : "") + storyWriter.take();
    }
    m_problems.append_range(report.problems);
    m_parts.push_back(part);
    if (part.number < part.count)
        return text;
    json::Writer out;
    writeReportFields(out.beginObject(), report, m_problems);
    out.key("parts").beginArray();
    for (const LogPart& writtenPart : m_parts)
        out.beginObject()
            .field("from", formatRfc3339Milli(writtenPart.from))
            .field("until", formatRfc3339Milli(writtenPart.until))
            .endObject();
    out.endArray().endObject();
    return std::move(text) + "]," + out.take().substr(1);
}

std::string writeJson(const DiagnosisReport& report)
{
    json::Writer out;
    writeReportFields(out.beginObject(), report, report.problems);
    out.key("stories").beginArray();
    for (const auto& story : report.stories)
        writeStory(out, story);
    out.endArray().endObject();
    return out.take();
}

} // namespace halab::explain

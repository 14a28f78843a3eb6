#include "cli/operate/drill_json.h"

#include "base/json.h"
#include "explain/cause_catalog.h"
#include "explain/teaching_exercise.h"
#include "lint/formats.h"
#include "verdict/judge.h"

#include <array>

namespace halab::app {

namespace {

using drill::DrillCell, drill::DrillFinding, drill::promises, drill::DrillReport, drill::DrillRow;

std::int64_t roundedSeconds(Duration duration) { return std::chrono::round<std::chrono::seconds>(duration).count(); }

void writeFailures(json::Writer& out, const std::vector<drill::DrillFailure>& failures)
{
    out.key("failures").beginArray();
    for (const auto& failure : failures)
        out.beginObject()
            .field("kind", keywordOf(failure.kind))
            .field("what", formatFailureTargets(failure))
            .field("text", describeFailure(failure))
            .endObject();
    out.endArray();
}

void writeCause(json::Writer& out, const verdict::RootCause& cause)
{
    out.field("cause", cause.keyword).field("cause_name", explain::canonicalCauseName(cause.keyword));
    explain::writeExerciseField(out, cause.keyword);
    out.field("why", cause.explanation.text).field("helps", cause.advice);
    out.field("helps_proven", cause.isAdviceProven()).key("places").beginArray();
    for (const auto& [location, line] : cause.locations)
        out.beginObject().field("file", location.file).field("line", location.line).field("text", line).endObject();
    out.endArray();
    if (!cause.repair)
        return;
    out.key("repair").beginObject().field("works", cause.repair->isEffective).field("tried", cause.repair->resultText);
    out.key("changes").beginArray();
    for (const auto& lines : cause.repair->changedLines) {
        out.beginObject().field("file", lines.location.file).field("line", lines.location.line);
        out.key("before").stringArray(lines.before);
        out.key("after").stringArray(lines.after);
        out.endObject();
    }
    out.endArray().endObject();
}

void writeFinding(json::Writer& out, const DrillOutput& output, std::size_t index)
{
    const DrillFinding& finding = output.result.report.findings[index];
    out.beginObject().field("id", finding.id).field("promise", keywordOf(finding.promise));
    out.field("unavoidable", finding.isUnavoidable())
        .field("message", finding.headline)
        .field("afterwards", finding.isAfterRecovery);
    writeFailures(out, finding.run.failures);
    out.key("alerts").stringArray(finding.alerts);
    out.key("receivers").stringArray(finding.receivers);
    out.key("story").beginArray();
    for (const auto& line : finding.story)
        out.beginObject()
            .field("seconds", roundedSeconds(line.at))
            .field("text", line.text)
            .field("harm", line.isViolation)
            .endObject();
    out.endArray();
    if (finding.isUnavoidable()) {
        out.field("cause", keywordOf(finding.exemption))
            .field("cause_name", keywordOf(finding.exemption))
            .field("why", describeExemption(finding.exemption));
        explain::writeExerciseField(out, keywordOf(finding.exemption));
    } else if (const auto* cause = output.result.causeOf(index)) {
        writeCause(out, *cause);
    }
    if (output.acceptanceReasons.contains(index))
        out.field("reason", output.acceptanceReasons.at(index));
    if (output.recordingPaths.contains(index))
        out.field("recording", output.recordingPaths.at(index))
            .field("storyBegins", roundedSeconds(finding.storyStart));
    out.endObject();
}

void writeRow(json::Writer& out, const DrillReport& report, const DrillRow& row)
{
    static constexpr std::array verdicts{"not-tried", "not-judged", "kept", "unavoidable", "broken"};
    writeFailures(out.beginObject(), row.failures);
    out.key("runs")
        .unsignedInteger(row.runs)
        .key("runsDone")
        .unsignedInteger(row.runsDone)
        .key("promises")
        .beginObject();
    for (const auto promise : promises) {
        const DrillCell& cell = row.cells.at(indexOf(promise));
        out.key(keywordOf(promise)).beginObject().field("verdict", verdicts.at(static_cast<std::size_t>(cell.verdict)));
        out.field("text", cell.text).field("seconds", roundedSeconds(cell.delay));
        if (cell.findingIndex)
            out.field("finding", report.findings.at(*cell.findingIndex).id);
        out.endObject();
    }
    out.endObject().endObject();
}

void writeDelivery(json::Writer& out, const drill::DeliveryRow& row)
{
    static constexpr std::array states{"arrives", "discarded", "not-judged", "not-sent", "not-received", "muted",
        "inhibited", "send-fails", "cannot-fire"};
    out.beginObject().field("title", row.title).field("routes", row.routes).key("rules").stringArray(row.rules);
    out.key("receivers").beginArray();
    for (const auto& outcome : row.outcomes) {
        out.beginObject()
            .field("name", outcome.receiver)
            .field("state", states.at(static_cast<std::size_t>(outcome.state)))
            .field("detail", outcome.detail);
        out.field("secondsMin", roundedSeconds(outcome.delayMin))
            .field("secondsMax", roundedSeconds(outcome.delayMax))
            .endObject();
    }
    out.endArray().endObject();
}

void writeDoubts(json::Writer& out, const DrillReport& report)
{
    out.key("notJudged").beginArray();
    for (const drill::DrillDoubt& doubt : report.doubts) {
        out.beginObject().field("message", doubt.text).field("file", doubt.location.file);
        out.field("line", doubt.location.line).field("needs", doubt.missingInput).key("promises").beginArray();
        for (const auto promise : doubt.promises)
            out.string(keywordOf(promise));
        out.endArray().endObject();
    }
    out.endArray();
}

void writeVerdict(json::Writer& out, const drill::ClusterVerdict& verdict)
{
    out.key("verdict").beginObject().field("tone", keywordOf(verdict.tone)).field("scope", verdict.scope);
    out.key("rows").beginArray();
    for (const drill::VerdictRow& row : verdict.rows) {
        out.beginObject().field("part", keywordOf(row.part)).field("effect", keywordOf(row.effect));
        out.field("unavoidable", row.isUnavoidable);
        out.field("tone", keywordOf(row.tone)).field("text", describeRow(row)).endObject();
    }
    out.endArray().endObject();
}

} // namespace

std::string renderDrillJson(const DrillOutput& output)
{
    static constexpr std::array outcomes{"nothing-found", "broken", "not-judged"};
    const DrillReport& report = output.result.report;
    const auto& options = output.options;
    json::Writer out;
    out.beginObject()
        .field("version", 1)
        .field("outcome", outcomes.at(static_cast<std::size_t>(output.defaultExitCode())));
    out.field("headline", report.headline).field("summary", report.summary).field("complete", report.isComplete);
    out.key("runs").unsignedInteger(report.runs).key("runsDone").unsignedInteger(report.runsDone);
    out.key("options")
        .beginObject()
        .field("failures", options.simultaneousFailures)
        .field("within", roundedSeconds(options.allowedDelay));
    out.key("seed").unsignedInteger(options.seed).key("shard").unsignedInteger(options.shard);
    out.key("shards").unsignedInteger(options.shards).endObject();
    for (const bool areAccepted : {false, true}) {
        out.key(areAccepted ? "accepted" : "findings").beginArray();
        for (std::size_t i = 0; i < report.findings.size(); ++i)
            if (output.acceptanceReasons.contains(i) == areAccepted)
                writeFinding(out, output, i);
        out.endArray();
    }
    out.key("deliveries").beginArray();
    for (const auto& row : report.deliveries)
        writeDelivery(out, row);
    out.endArray().key("caveats").stringArray(describeCaveats(report, report.doubts.size()));
    writeDoubts(out, report);
    writeVerdict(out, verdict::makeVerdict(output.result));
    out.key("rows").beginArray();
    for (const DrillRow& row : report.rows)
        writeRow(out, report, row);
    out.endArray().key("assumed").stringArray(report.assumptions);
    out.key("notTried").stringArray(report.notTested);
    return out.endObject().take() + "\n";
}

} // namespace halab::app

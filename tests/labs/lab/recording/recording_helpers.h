#pragma once

// Test helpers that record a run, parse the recording from its bytes, and regrade it.

#include "exercise/snapshot.h"
#include "lab/recording/recording.h"
#include "lab/recording/regrader.h"
#include "lab/support.h"

namespace halab::test::lab::recorded {

using halab::lab::GuideView;
using halab::lab::Recording;
using halab::lab::Session;

/// Opens a course lab with recording enabled. Logs a warning and returns nullptr on failure.
inline std::unique_ptr<Session> openRecordedSession(
    const std::string& lab, const std::string& runtime, const std::string& timing, double speed = 1)
{
    auto session = Session::open({.labFolder = sourceFolder() + "/labs/" + lab,
        .runtime = runtime,
        .timing = timing,
        .speed = speed,
        .headless = true,
        .solveCounts = true,
        .records = true});
    if (!session)
        qWarning("%s", session.error().toString().c_str());
    return session ? std::move(*session) : nullptr;
}

/// Formats the guide's texts, verdicts and points, so that two guides can be compared.
inline QString formatGuide(const GuideView& guide)
{
    std::string out = guide.title + "\n" + std::to_string(guide.score) + " of " + std::to_string(guide.scoreMax) + " " +
        std::string(verdictName(guide.verdict)) + "\n" + guide.finishText + "\n" + guide.narration + "\n";
    for (const auto& step : guide.steps) {
        out += std::to_string(int(step.state)) + step.title + "\n" + step.text + "\n";
        for (const auto& check : step.checks) {
            out += "  " + check.id + " " + std::string(verdictName(check.verdict)) + " " + check.text + " " +
                std::to_string(check.earned) + " " + std::to_string(check.elapsed.count()) + "\n";
            for (const auto& question : check.questions) {
                out += "    " + question.answer + " | " + question.actualAnswer;
                for (const auto& part : question.latencyParts)
                    out += " + " + part.text + " " + std::to_string(part.duration.count());
                out += "\n";
            }
        }
        for (const auto& mistake : step.mistakes)
            out += "  " + mistake.answer + " " + mistake.message + "\n";
        for (const auto& command : step.commands)
            out += "  " + command + "\n";
    }
    return QString::fromStdString(out);
}

/// Serializes the session's recording and returns it parsed again. Aborts on an error, or if the serialized size
/// exceeds 1 MB per minute of lab time.
inline Recording roundTripRecording(Session& session)
{
    const auto bytes = session.recording({});
    if (!bytes)
        qFatal("%s", bytes.error().toString().c_str());
    auto recording = halab::lab::readRecording(*bytes);
    if (!recording)
        qFatal("%s", recording.error().toString().c_str());
    const auto minutes = halab::seconds(recording->length()) / 60;
    qInfo("%zu kB, %.0f kB a minute", bytes->size() / 1000, double(bytes->size()) / 1000 / minutes);
    if (double(bytes->size()) / minutes > 1e6)
        qFatal("more than a megabyte a minute");
    return std::move(*recording);
}

/// Regrades the recording of a finished session. The regraded guide must match the live guide in all fields that
/// formatGuide() prints.
inline void verifyRegradeMatchesRun(Session& session)
{
    const auto recording = roundTripRecording(session);
    const auto before = session.snapshot().guide;
    QCOMPARE(recording.result.score, before.score);
    QVERIFY(recording.result.isFinished);
    auto regrade = halab::lab::Regrader::create(recording);
    QVERIFY2(regrade.has_value(), regrade ? "" : regrade.error().toString().c_str());
    (*regrade)->finish();
    QCOMPARE(formatGuide((*regrade)->guide()), formatGuide(before));
}

} // namespace halab::test::lab::recorded

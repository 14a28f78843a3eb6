#include "common/progress/earlier_attempts.h"

#include "common/user_settings.h"
#include "exercise/incident_report.h"

#include <algorithm>

namespace halab::app {

namespace {

QString attemptsKey(const QString& labId, const std::string& causeId, const char* field)
{
    return QStringLiteral("progress/%1/attempts/%2/%3")
        .arg(labId, QString::fromStdString(causeId), QLatin1String(field));
}

} // namespace

lab::EarlierAttempts loadEarlierAttempts(const QString& labId, const std::string& causeId)
{
    const auto settings = userSettings();
    return {.hintCount = settings.value(attemptsKey(labId, causeId, "hints")).toInt(),
        .hasSeenCause = settings.value(attemptsKey(labId, causeId, "seenCause")).toBool()};
}

void noteIncidentAttempt(const QString& labId, const lab::GuideView& guide)
{
    if (!guide.incident)
        return;
    const auto& cause = guide.incident->cause;
    auto settings = userSettings();
    if (const int count = int(std::ranges::count(guide.steps.front().hints, true, &lab::HintView::shown));
        count > loadEarlierAttempts(labId, cause).hintCount)
        settings.setValue(attemptsKey(labId, cause, "hints"), count);
    if (guide.finished && guide.incident->report->outcome != lab::IncidentReport::Outcome::Solved)
        settings.setValue(attemptsKey(labId, cause, "seenCause"), true);
}

} // namespace halab::app

#pragma once

// Loads the incidents of the lab on-call by their cause, and reads what its pager got.

#include "exercise/incident.h"
#include "host/vocabulary.h"
#include "lab/loading/incident_catalog.h"
#include "lab/loading/loader.h"
#include "lab/runner/runner.h"
#include "lab/session.h"
#include "support/sweep.h"

#include <QTest>

namespace halab::test {

inline std::string onCallFolder()
{
    return qEnvironmentVariable("HALAB_SOURCE_DIR", ".").toStdString() + "/labs/on-call";
}

inline halab::lab::Exercise loadIncident(std::uint64_t number)
{
    auto exercise = halab::lab::loadExercise(makeMachineHost()->host().disk(), onCallFolder(), {}, number);
    if (!exercise)
        qFatal("%s", exercise.error().toString().c_str());
    return std::move(*exercise);
}

inline const std::vector<halab::lab::IncidentCause>& onCallCauses()
{
    static const auto causes =
        halab::lab::loadIncidentCatalog(makeMachineHost()->host().disk(), onCallFolder()).value().causes;
    return causes;
}

/// Returns the number of an incident with this cause. HALAB_SEED moves the start of the search.
inline std::uint64_t incidentWith(const std::string& cause)
{
    return halab::lab::findIncidentNumber(
        onCallCauses(), cause, std::uint64_t(std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"))));
}

/// Adds the column "number", and a row for each cause, or only for those that the sweep takes.
inline void addCauseRows(bool isSweep)
{
    QTest::addColumn<quint64>("number");
    for (const auto& cause : onCallCauses())
        if (!isSweep || isRowSampled(12))
            QTest::newRow(cause.id.c_str()) << quint64(incidentWith(cause.id));
}

/// Returns what the team has to complain about, judged only by the pager's record of the outage before the step:
/// "missing", "silenced", "resolved", "twice", or an empty string.
inline std::string findComplaint(const halab::lab::Session& session)
{
    const auto& events = session.runner().evidence().events();
    const auto isApp = [&](const Event& event) { return event.node == session.exercise().values.at("shop"); };
    const Time start = events.last(kind::nodeStopped, isApp)->at, end = events.last(kind::nodeStarted, isApp)->at;
    int pages = 0;
    for (const auto& event : events.of(kind::notificationReceived)) {
        if (event.node != "pager" || event.at > end)
            continue;
        if (event.fieldText("status") == "resolved")
            return "resolved";
        if (session.exercise().incident->complaint == "silenced" && event.at < start + std::chrono::seconds{11})
            return "silenced";
        ++pages;
    }
    return pages == 0 ? "missing" : pages == 1 ? "" : "twice";
}

/// Returns the kind of the incident's complaint, without its circumstances.
inline std::string statedComplaint(const halab::lab::Exercise& exercise)
{
    return exercise.incident->complaint.substr(0, exercise.incident->complaint.find('-'));
}

} // namespace halab::test

#include "common/progress/lab_progress.h"

#include "base/i18n.h"
#include "base/text.h"
#include "common/plain_text.h"
#include "common/progress/card_store.h"
#include "common/progress/earlier_attempts.h"
#include "common/progress/found_ways.h"
#include "common/progress/saved_runs.h"
#include "common/user_settings.h"
#include "exercise/incident_report.h"
#include "exercise/score.h"

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

QString progressKey(const QString& labId) { return QStringLiteral("progress/") + labId; }

QMap<QString, int> loadCauseNumbers(const QString& key)
{
    QMap<QString, int> out;
    for (const auto& entry : userSettings().value(key).toStringList())
        out[entry.section(u'=', 0, -2)] = entry.section(u'=', -1).toInt();
    return out;
}

void saveCauseNumbers(const QString& key, const QMap<QString, int>& numbers)
{
    QStringList entries;
    for (auto cause = numbers.begin(); cause != numbers.end(); ++cause)
        entries << cause.key() + u'=' + QString::number(cause.value());
    if (!entries.isEmpty())
        userSettings().setValue(key, entries);
}

/// Returns true if `numbers` has changed.
bool keepLowestNumbers(QMap<QString, int>& numbers, const QMap<QString, int>& others)
{
    const auto before = numbers;
    for (auto cause = others.begin(); cause != others.end(); ++cause)
        numbers.insert(cause.key(), std::min(cause.value(), before.value(cause.key(), cause.value())));
    return numbers != before;
}

Status syncSettings(QSettings& settings)
{
    settings.sync();
    if (settings.status() != QSettings::AccessError)
        return {};
    return fail(ErrorKind::Io, formatText(I18n::tr("%1 cannot be written."), {settings.fileName().toStdString()}));
}

} // namespace

LabProgress LabProgress::load(const QString& labId)
{
    const auto settings = userSettings();
    const auto run = SavedRuns::load(labId);
    return {.score = settings.value(progressKey(labId) + QStringLiteral("/score"), -1).toInt(),
        .finished = settings.value(progressKey(labId) + QStringLiteral("/finished"), false).toBool(),
        .step = settings.value(progressKey(labId) + QStringLiteral("/step")).toString(),
        .hasSavedRun = run.has_value(),
        .savedRunScore = run ? run->score() : 0,
        .finishedAt = settings.value(progressKey(labId) + QStringLiteral("/finishedAt")).toDateTime(),
        .solvedCauses = loadCauseNumbers(progressKey(labId) + QStringLiteral("/causes")),
        .causeSeconds = loadCauseNumbers(progressKey(labId) + QStringLiteral("/causeSeconds"))};
}

bool LabProgress::addSolvedCauses(const LabProgress& other)
{
    const bool isFaster = keepLowestNumbers(causeSeconds, other.causeSeconds);
    return keepLowestNumbers(solvedCauses, other.solvedCauses) || isFaster;
}

void LabProgress::save(const QString& labId) const
{
    auto settings = userSettings();
    auto stored = load(labId);
    stored.addSolvedCauses(*this);
    // The score of an abandoned run counts only until a run is finished.
    const int bestScore = finished == stored.finished ? std::max(score, stored.score) : finished ? score : stored.score;
    LabProgress{.score = bestScore,
        .finished = finished || stored.finished,
        .step = step,
        .finishedAt = finished ? QDateTime::currentDateTime() : QDateTime(),
        .solvedCauses = stored.solvedCauses,
        .causeSeconds = stored.causeSeconds}
        .overwrite(labId);
    settings.setValue(QStringLiteral("progress/last"), finished ? QString() : labId);
    settings.setValue(QStringLiteral("progress/lastAt"), QDateTime::currentDateTime());
}

void LabProgress::overwrite(const QString& labId) const
{
    auto settings = userSettings();
    settings.setValue(progressKey(labId) + QStringLiteral("/score"), score);
    settings.setValue(progressKey(labId) + QStringLiteral("/finished"), finished);
    settings.setValue(progressKey(labId) + QStringLiteral("/step"), step);
    if (finishedAt.isValid())
        settings.setValue(progressKey(labId) + QStringLiteral("/finishedAt"), finishedAt);
    saveCauseNumbers(progressKey(labId) + QStringLiteral("/causes"), solvedCauses);
    saveCauseNumbers(progressKey(labId) + QStringLiteral("/causeSeconds"), causeSeconds);
}

QString LabProgress::recentUnfinishedLabId(const QDateTime& now)
{
    constexpr qint64 secondsPerDay = 24 * 60 * 60;
    const auto settings = userSettings();
    // missing in settings from version 1.0
    const auto lastUsedAt = settings.value(QStringLiteral("progress/lastAt")).toDateTime();
    if (lastUsedAt.isValid() && lastUsedAt.secsTo(now) > secondsPerDay)
        return {};
    return settings.value(QStringLiteral("progress/last")).toString();
}

ProgressRecorder::ProgressRecorder(const std::function<void(const std::string&)>& warn)
    : m_failures([warn](const Error& error) {
        warn(formatText(I18n::tr("HA Lab could not save your progress. %1"), {error.toString()}));
    })
{
}

bool ProgressRecorder::record(const QString& labId, const lab::Snapshot& snapshot, bool hasStartedOver)
{
    const auto& guide = snapshot.guide;
    LabProgress progress{.score = lab::normalizedScore(guide), .finished = guide.finished, .step = {}};

    const auto* step = guide.currentStep >= 0 && guide.currentStep < int(guide.steps.size())
        ? &guide.steps[std::size_t(guide.currentStep)]
        : nullptr;
    if (step)
        progress.step = sanitizeText(step->title);
    const RecordedState state{.labId = labId,
        .step = progress.step,
        .score = progress.score,
        .hintCost = guide.hintCost,
        .isFinished = progress.finished,
        .hasFailed = step && step->hasFailedAttempt,
        .edits = step ? step->edits : nullptr};
    if (guide.isCatchingUp() || std::exchange(m_recordedState, state) == state)
        return false;
    if (!lab::countsAsProgress(guide.part)) {
        if (guide.part == lab::LabPart::Review && guide.finished)
            noteReview(labId);
        return false;
    }
    auto settings = userSettings(); // Qt forgets unwritten values along with the last object for their file
    Status editsWritten;
    if (!SavedRuns::save(labId, guide, snapshot.timing, snapshot.seed, hasStartedOver, &editsWritten))
        progress.step = LabProgress::load(labId).step;
    if (guide.incident && guide.incident->report->outcome == lab::IncidentReport::Outcome::Solved) {
        const auto cause = QString::fromStdString(guide.incident->cause);
        progress.solvedCauses[cause] = int(std::ranges::count(guide.steps.front().hints, true, &lab::HintView::shown));
        progress.causeSeconds[cause] = int(seconds(guide.incident->report->duration));
    }
    if (!guide.incident ||
        !LabProgress::load(labId).solvedCauses.contains(QString::fromStdString(guide.incident->cause)))
        noteIncidentAttempt(labId, guide);
    progress.save(labId);
    saveFoundWay(guide);
    m_failures.check(editsWritten ? syncSettings(settings) : editsWritten);
    return true;
}

} // namespace halab::app

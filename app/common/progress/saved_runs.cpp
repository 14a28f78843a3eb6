#include "common/progress/saved_runs.h"

#include "common/user_settings.h"
#include "host/world.h"
#include "lab/journal/journal.h"

#include <QFile>
#include <QStandardPaths>

namespace halab::app {

namespace {

QString savedRunKey(const QString& labId) { return QStringLiteral("progress/%1/run").arg(labId); }

QString savedEditsPath(const QString& labId)
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + QStringLiteral("/halab/edits/") +
        QString::fromLatin1(labId.toUtf8().toPercentEncoding()) + QStringLiteral(".json");
}

bool isResumable(const lab::SavedRun& run) { return !run.steps.empty() || run.hasEdits(); }

void removeSavedRun(const QString& labId)
{
    userSettings().remove(savedRunKey(labId));
    QFile::remove(savedEditsPath(labId));
}

} // namespace

std::optional<lab::SavedRun> SavedRuns::load(const QString& labId)
{
    const auto text = userSettings().value(savedRunKey(labId)).toString().toStdString();
    if (text.empty())
        return std::nullopt;
    const auto run = withEdits(labId, lab::parseSavedRun(text).value_or(lab::SavedRun()));
    return isResumable(run) ? std::optional(run) : std::nullopt;
}

lab::SavedRun SavedRuns::withEdits(const QString& labId, const lab::SavedRun& run)
{
    QFile file(savedEditsPath(labId));
    if (run.hasEdits() || !file.open(QIODevice::ReadOnly) || file.size() > qint64(lab::journal::journalBytesMax))
        return run;
    return lab::journal::withPrivateEdits(run, file.readAll().toStdString());
}

bool SavedRuns::save(const QString& labId, const lab::GuideView& guide, const std::string& timing, std::uint64_t seed,
    bool startedOver, Status* written)
{
    if (guide.ready && guide.finished) {
        removeSavedRun(labId);
        return true;
    }
    const auto stored = load(labId);
    const auto run = captureSavedRun(guide, timing, seed);
    const bool isBehind = stored && stored->steps.size() > run.steps.size() && !startedOver;
    if (guide.isCatchingUp() || !isResumable(run) || isBehind)
        return !stored;
    if (run.steps.size() < guide.steps.size())
        overwrite(labId, run, written);
    return true;
}

void SavedRuns::overwrite(const QString& labId, const lab::SavedRun& run, Status* written)
{
    userSettings().setValue(savedRunKey(labId), QString::fromStdString(toJson(run)));
    const auto path = savedEditsPath(labId);
    // If the edits cannot be written, the resumed lab says that they are missing.
    const auto status = !run.hasEdits()
        ? Status()
        : makeMachineHost()->host().disk().apply(
              {.files = {{path.toStdString(), {lab::journal::toPrivateJson(run), 0600}}}, .syncs = false});
    if (!run.hasEdits() || !status)
        QFile::remove(path);
    if (written != nullptr)
        *written = status;
}

} // namespace halab::app

#include "gui/learn/course/saved_runs.h"

#include <QSettings>

namespace halab::app {

namespace {

QString keyOf(const QString& labId) { return QStringLiteral("progress/%1/run").arg(labId); }

} // namespace

std::optional<lab::SavedRun> SavedRuns::load(const QString& labId)
{
    const auto text = QSettings().value(keyOf(labId)).toString().toStdString();
    if (text.empty())
        return std::nullopt;
    const auto run = lab::savedRunFrom(text);
    return run && !run->steps.empty() ? std::optional(*run) : std::nullopt;
}

bool SavedRuns::save(
    const QString& labId, const lab::GuideView& guide, const std::string& timing, std::uint64_t seed, bool startedOver)
{
    if (guide.ready && guide.finished) {
        QSettings().remove(keyOf(labId));
        return true;
    }
    const auto before = load(labId);
    const auto run = savedRunOf(guide, timing, seed);
    const bool isBehind = before && before->steps.size() > run.steps.size() && !startedOver;
    if (guide.isCatchingUp() || run.steps.empty() || isBehind)
        return !before;
    if (run.steps.size() < guide.steps.size())
        keep(labId, run);
    return true;
}

void SavedRuns::keep(const QString& labId, const lab::SavedRun& run)
{
    QSettings().setValue(keyOf(labId), QString::fromStdString(toJson(run)));
}

} // namespace halab::app

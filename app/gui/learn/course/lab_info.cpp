#include "gui/learn/course/lab_info.h"

#include "gui/kit/platform/storage.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/learn/course/saved_runs.h"
#include "host/world.h"
#include "lab/loading/course.h"

#include <QFileInfo>
#include <QSettings>

#include <algorithm>

namespace halab::app {

namespace {

QString progressKey(const QString& labId) { return QStringLiteral("progress/") + labId; }

LabInfo infoOf(const lab::ExerciseSummary& summary)
{
    LabInfo info;
    info.id = QString::fromStdString(summary.id);
    info.folder = QString::fromStdString(summary.folder);
    info.title = shownLine(summary.title.empty() ? summary.folder : summary.title);
    info.level = QString::fromStdString(summary.level);
    info.minutes = summary.minutes;
    info.isCluster = summary.isCluster;
    info.passPoints = summary.passPoints;
    for (const auto& objective : summary.objectives)
        info.outcomes << shownLine(objective);
    info.summary = info.outcomes.value(0);
    info.says = QString::fromStdString(summary.says);
    info.configuration = QString::fromStdString(summary.configuration);
    for (const auto& timing : summary.timings)
        info.timings << QString::fromStdString(timing);
    const auto count = [&](lab::NodeKind kind) {
        const auto found = summary.nodes.find(kind);
        return found == summary.nodes.end() ? 0 : found->second;
    };
    info.prometheus = count(lab::NodeKind::Prometheus);
    info.alertmanagers = count(lab::NodeKind::Alertmanager);
    info.receivers = count(lab::NodeKind::Receiver);
    info.error = shownText(summary.error);
    if (!info.error.isEmpty()) { // the file is invalid, so use the folder name
        info.id = QFileInfo(info.folder).fileName();
        info.title = shownLine(info.id);
    }
    return info;
}

WayInfo wayInfoOf(const lab::CourseWay& way, const QList<LabInfo>& labs)
{
    WayInfo info{.id = shownLine(way.id), .title = shownLine(way.title), .about = shownLine(way.about), .days = {}};
    const auto folderName = [](const LabInfo& lab) { return QFileInfo(lab.folder).fileName().toStdString(); };
    for (const auto& day : way.days) {
        auto& items = info.days.emplace_back();
        for (const auto& item : day) {
            const auto found = std::ranges::find(labs, item.lab, folderName);
            items << WayInfo::Item{.lab = found == labs.end() ? QString() : found->id, .minutes = item.minutes};
        }
    }
    return info;
}

} // namespace

QString LabInfo::mark() const
{
    return isChallenge ? QObject::tr("C%1", "short for challenge 1").arg(number) : QString::number(number);
}

QStringList WayInfo::labs() const
{
    QStringList ids;
    for (const auto& day : days)
        for (const auto& item : day)
            if (!item.lab.isEmpty())
                ids << item.lab;
    return ids;
}

LabInfo readLab(const QString& folder)
{
    const auto machine = makeMachineHost();
    return infoOf(lab::summarizeExercise(machine->host().disk(), folder.toStdString()));
}

LabProgress LabProgress::load(const QString& labId)
{
    const QSettings settings;
    return {.score = settings.value(progressKey(labId) + QStringLiteral("/score"), -1).toInt(),
        .finished = settings.value(progressKey(labId) + QStringLiteral("/finished"), false).toBool(),
        .step = settings.value(progressKey(labId) + QStringLiteral("/step")).toString(),
        .isKept = SavedRuns::load(labId).has_value(),
        .finishedAt = settings.value(progressKey(labId) + QStringLiteral("/finishedAt")).toDateTime()};
}

void LabProgress::save(const QString& labId) const
{
    QSettings settings;
    const auto before = load(labId);
    // The score of an abandoned run counts only until a run is finished.
    const int kept = finished == before.finished ? std::max(score, before.score) : finished ? score : before.score;
    LabProgress{.score = kept,
        .finished = finished || before.finished,
        .step = step,
        .finishedAt = finished ? QDateTime::currentDateTime() : QDateTime()}
        .put(labId);
    settings.setValue(QStringLiteral("progress/last"), finished ? QString() : labId);
    settings.setValue(QStringLiteral("progress/lastAt"), QDateTime::currentDateTime());
}

void LabProgress::put(const QString& labId) const
{
    QSettings settings;
    settings.setValue(progressKey(labId) + QStringLiteral("/score"), score);
    settings.setValue(progressKey(labId) + QStringLiteral("/finished"), finished);
    settings.setValue(progressKey(labId) + QStringLiteral("/step"), step);
    if (finishedAt.isValid())
        settings.setValue(progressKey(labId) + QStringLiteral("/finishedAt"), finishedAt);
    if (score > 0)
        askForLastingStorage();
}

QString LabProgress::lastOpen(const QDateTime& now)
{
    constexpr qint64 secondsOfADay = 24 * 60 * 60;
    const QSettings settings;
    // missing in settings from version 1.0
    const auto at = settings.value(QStringLiteral("progress/lastAt")).toDateTime();
    if (at.isValid() && at.secsTo(now) > secondsOfADay)
        return {};
    return settings.value(QStringLiteral("progress/last")).toString();
}

QString levelName(const QString& level)
{
    if (level == u"beginner")
        return QObject::tr("beginner");
    if (level == u"intermediate")
        return QObject::tr("operator");
    if (level == u"advanced")
        return QObject::tr("expert");
    return shownLine(level);
}

QList<LabInfo> CourseInfo::labs() const
{
    QList<LabInfo> all;
    for (const auto& chapter : chapters)
        all << chapter.labs;
    return all;
}

CourseInfo findCourse(const QString& folder)
{
    const auto machine = makeMachineHost();
    const auto course = lab::findCourse(machine->host().disk(), folder.toStdString());
    CourseInfo info;
    if (course.mistake)
        info.mistake = shownText(course.mistake->toString());
    int exercises = 0, challenges = 0;
    for (const auto& chapter : course.chapters) {
        auto& shown = info.chapters.emplace_back();
        shown.title = shownLine(chapter.title);
        shown.needs = shownLine(chapter.needs);
        for (const auto& exercise : chapter.exercises) {
            auto& lab = shown.labs.emplace_back(infoOf(exercise));
            lab.origin = LabInfo::Origin::Course;
            lab.isChallenge = chapter.endsWithChallenge && &exercise == &chapter.exercises.back();
            lab.number = lab.isChallenge ? ++challenges : ++exercises;
        }
        if (shown.title.isEmpty()) // labs that belong to no chapter
            shown.title = course.chapters.size() > 1 ? QObject::tr("More exercises") : QObject::tr("All exercises");
    }
    for (const auto& way : course.ways)
        info.ways << wayInfoOf(way, info.labs());
    return info;
}

} // namespace halab::app

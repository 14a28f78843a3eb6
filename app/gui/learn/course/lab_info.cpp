#include "gui/learn/course/lab_info.h"

#include "gui/kit/widgets/text/display_text.h"
#include "host/world.h"
#include "lab/loading/course.h"

#include <QFileInfo>

#include <algorithm>

namespace halab::app {

namespace {

LabInfo toLabInfo(const lab::ExerciseSummary& summary)
{
    LabInfo info;
    info.id = QString::fromStdString(summary.id);
    info.folder = QString::fromStdString(summary.folder);
    info.title = sanitizeLine(summary.title.empty() ? summary.folder : summary.title);
    info.level = QString::fromStdString(summary.level);
    info.minutes = summary.minutes;
    info.isClusterOnly = summary.isCluster;
    info.passPoints = summary.passPoints;
    for (const auto& objective : summary.objectives)
        info.outcomes << sanitizeLine(objective);
    info.summary = info.outcomes.value(0);
    info.stepTexts = QString::fromStdString(summary.says);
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
    info.error = sanitizeText(summary.error);
    if (!info.error.isEmpty()) { // the file is invalid, so use the folder name
        info.id = QFileInfo(info.folder).fileName();
        info.title = sanitizeLine(info.id);
    }
    return info;
}

TrackInfo toTrackInfo(const lab::CourseTrack& track, const QList<LabInfo>& labs)
{
    TrackInfo info{.id = sanitizeLine(track.id),
        .title = sanitizeLine(track.title),
        .description = sanitizeLine(track.description),
        .ending = sanitizeLine(track.ending),
        .days = {},
        .isMainPath = track.isMainPath};
    const auto folderName = [](const LabInfo& lab) { return QFileInfo(lab.folder).fileName().toStdString(); };
    for (const auto& day : track.days) {
        auto& items = info.days.emplace_back();
        for (const auto& item : day) {
            const auto found = std::ranges::find(labs, item.lab, folderName);
            items << TrackInfo::Item{.labId = found == labs.end() ? QString() : found->id, .minutes = item.minutes};
        }
    }
    return info;
}

} // namespace

QString LabInfo::numberLabel() const
{
    return isChallenge ? QObject::tr("C%1", "short for challenge 1").arg(number) : QString::number(number);
}

QStringList TrackInfo::labIds() const
{
    QStringList ids;
    for (const auto& day : days)
        for (const auto& item : day)
            if (!item.labId.isEmpty())
                ids << item.labId;
    return ids;
}

LabInfo readLabInfo(const QString& folder)
{
    const auto machine = makeMachineHost();
    return toLabInfo(lab::summarizeExercise(machine->host().disk(), folder.toStdString()));
}

QString levelName(const QString& level)
{
    if (level == u"beginner")
        return QObject::tr("beginner");
    if (level == u"intermediate")
        return QObject::tr("operator");
    if (level == u"advanced")
        return QObject::tr("expert");
    return sanitizeLine(level);
}

QList<LabInfo> CourseInfo::labs() const
{
    QList<LabInfo> out;
    for (const auto& chapter : chapters)
        out << chapter.labs;
    return out;
}

CourseInfo readCourseInfo(const QString& folder)
{
    const auto machine = makeMachineHost();
    const auto course = lab::loadCourse(machine->host().disk(), folder.toStdString());
    CourseInfo info;
    if (course.error)
        info.courseFileError = sanitizeText(course.error->toString());
    for (const auto& chapter : course.chapters) {
        auto& chapterInfo = info.chapters.emplace_back();
        chapterInfo.title = sanitizeLine(chapter.title);
        chapterInfo.prerequisites = sanitizeLine(chapter.prerequisites);
        for (const auto& exercise : chapter.exercises) {
            auto& lab = chapterInfo.labs.emplace_back(toLabInfo(exercise));
            lab.origin = LabInfo::Origin::Course;
            const auto& entry = course.entries.at(exercise.folder);
            lab.isChallenge = entry.isChallenge;
            lab.number = entry.number;
            lab.isPrologue = entry.number == 0;
            for (const auto& symptom : entry.symptoms)
                lab.symptoms << QString::fromStdString(symptom);
        }
        if (chapterInfo.title.isEmpty()) // labs that belong to no chapter
            chapterInfo.title =
                course.chapters.size() > 1 ? QObject::tr("More exercises") : QObject::tr("All exercises");
    }
    for (const auto& summary : course.practice)
        info.practice.emplace_back(toLabInfo(summary)).origin = LabInfo::Origin::Practice;
    for (const auto& track : course.tracks)
        info.tracks << toTrackInfo(track, info.labs());
    return info;
}

} // namespace halab::app

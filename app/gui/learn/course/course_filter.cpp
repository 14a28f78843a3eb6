#include "gui/learn/course/course_filter.h"

#include <QSettings>

#include <algorithm>

namespace halab::app {

namespace {

const QString trackSettingsKey = QStringLiteral("course/way"), levelSettingsKey = QStringLiteral("course/level");
const QString wholeCourseTabId = QStringLiteral("all");

QString trackTabId(const TrackInfo& track) { return QStringLiteral("way-") + track.id; }

} // namespace

CourseFilter::CourseFilter(QWidget* parent)
    : TabStrip(parent, Look::Segments)
{
    setObjectName(QStringLiteral("ways"));
    setAccessibleName(tr("Ways through the course"));
    connect(this, &TabStrip::currentChanged, this, [this](const QString& tab) {
        QSettings settings;
        settings.setValue(trackSettingsKey, track().id.isEmpty() ? QString() : tab);
        settings.setValue(levelSettingsKey, level());
    });
}

void CourseFilter::setTracks(const QList<TrackInfo>& tracks)
{
    m_tracks = tracks;
    QList<Tab> choices{{.id = wholeCourseTabId, .title = tr("Whole course")}};
    for (const auto& offered : tracks)
        choices.insert(offered.isMainPath ? 0 : choices.size(),
            Tab{.id = trackTabId(offered), .title = offered.title, .about = offered.description});
    choices.append({.id = QStringLiteral("beginner"), .title = tr("Beginner")});
    choices.append({.id = QStringLiteral("intermediate"), .title = tr("Operator")});
    choices.append({.id = QStringLiteral("advanced"), .title = tr("Expert")});
    const QSignalBlocker blocker(this);
    setTabs(choices);
    const bool hasChosen = QSettings().contains(trackSettingsKey);
    setCurrent(hasChosen ? wholeCourseTabId : choices.first().id);
    for (const auto& key : {levelSettingsKey, trackSettingsKey})
        if (const auto stored = QSettings().value(key).toString(); button(stored))
            setCurrent(stored);
}

void CourseFilter::selectWholeCourse() { setCurrent(wholeCourseTabId); }

TrackInfo CourseFilter::track() const
{
    const auto found = std::ranges::find(m_tracks, current(), trackTabId);
    return found == m_tracks.end() ? TrackInfo() : *found;
}

QString CourseFilter::level() const
{
    return current() == wholeCourseTabId || !track().id.isEmpty() ? QString() : current();
}

} // namespace halab::app

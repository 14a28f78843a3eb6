#include "gui/learn/course/track_selector.h"

#include "common/lab_time.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/course/text_scaling.h"

#include <QBoxLayout>
#include <QSettings>

#include <algorithm>

namespace halab::app {

namespace {

const QString trackSettingsKey = QStringLiteral("course/way"), wholeCourseTabId = QStringLiteral("way");

QString trackTabId(const TrackInfo& track) { return wholeCourseTabId + u'-' + track.id; }

} // namespace

TrackSelector::TrackSelector(QWidget* parent)
    : QWidget(parent)
    , m_layout(new QHBoxLayout(this))
    , m_tabs(new TabStrip(this, TabStrip::Look::Segments))
    , m_description(new WrapLabel(this))
{
    m_tabs->setObjectName(QStringLiteral("ways"));
    m_tabs->setAccessibleName(tr("Ways through the course"));
    m_description->setObjectName(QStringLiteral("wayAbout"));
    m_description->setProperty("role", "muted");
    m_layout->setContentsMargins(0, 0, 0, 0);
    m_layout->addWidget(m_tabs, 0, Qt::AlignLeft | Qt::AlignVCenter);
    m_layout->addWidget(m_description, 1);
    connect(m_tabs, &TabStrip::currentChanged, this, [this](const QString& tab) {
        QSettings().setValue(trackSettingsKey, tab);
        refresh();
        Q_EMIT changed();
    });
}

void TrackSelector::setCourse(const CourseInfo& course)
{
    m_course = course;
    QList<TabStrip::Tab> tabs{{.id = wholeCourseTabId, .title = tr("Whole course")}};
    for (const auto& track : course.tracks)
        tabs.append({.id = trackTabId(track), .title = track.title, .about = track.description});
    const QSignalBlocker blocker(m_tabs);
    m_tabs->setTabs(tabs);
    const auto storedTab = QSettings().value(trackSettingsKey).toString();
    m_tabs->setCurrent(m_tabs->button(storedTab) != nullptr ? storedTab : wholeCourseTabId);
    setVisible(!course.tracks.isEmpty());
}

void TrackSelector::selectWholeCourse() { m_tabs->setCurrent(wholeCourseTabId); }

TrackInfo TrackSelector::selectedTrack() const
{
    const auto found = std::ranges::find(m_course.tracks, m_tabs->current(), trackTabId);
    return found == m_course.tracks.end() ? TrackInfo() : *found;
}

void TrackSelector::refresh()
{
    const auto track = selectedTrack();
    const auto ids = track.labIds();
    int selfStudyMinutes = 0, classMinutes = 0, done = 0;
    for (const auto& lab : m_course.labs()) {
        selfStudyMinutes += (ids.isEmpty() && lab.isInCourse()) || ids.contains(lab.id) ? lab.minutes : 0;
        done += int(ids.contains(lab.id) && LabProgress::load(lab.id).finished);
    }
    for (const auto& day : track.days)
        for (const auto& item : day)
            classMinutes += item.minutes;
    if (ids.isEmpty())
        return m_description->setText(
            tr("The whole course takes %1 on your own. The other choices include time for discussion in a class.")
                .arg(distanceText(std::chrono::minutes{selfStudyMinutes})));
    const auto durationSummary =
        tr("%1 on your own, %2 in a class. You have done %3 of %4.")
            .arg(distanceText(std::chrono::minutes{selfStudyMinutes}), distanceText(std::chrono::minutes{classMinutes}))
            .arg(done)
            .arg(ids.size());
    m_description->setText((track.description + u' ' + durationSummary).trimmed());
}

void TrackSelector::resizeEvent(QResizeEvent* event)
{
    constexpr int textWidthMin = 420;
    QWidget::resizeEvent(event);
    const bool isSideBySide = width() >= m_tabs->sizeHint().width() + scaledToFont(textWidthMin);
    m_layout->setDirection(isSideBySide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_layout->setSpacing(isSideBySide ? 14 : 6);
}

} // namespace halab::app

#include "gui/learn/course/way_choice.h"

#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/course/measures.h"

#include <QBoxLayout>
#include <QSettings>

#include <algorithm>

namespace halab::app {

namespace {

const QString wayKey = QStringLiteral("course/way"), wholeCourseTab = QStringLiteral("way");

QString tabOfWay(const WayInfo& way) { return wholeCourseTab + u'-' + way.id; }

} // namespace

WayChoice::WayChoice(QWidget* parent)
    : QWidget(parent)
    , m_row(new QHBoxLayout(this))
    , m_tabs(new TabStrip(this, TabStrip::Look::Segments))
    , m_about(new WrapLabel(this))
{
    m_tabs->setObjectName(QStringLiteral("ways"));
    m_tabs->setAccessibleName(tr("Ways through the course"));
    m_about->setObjectName(QStringLiteral("wayAbout"));
    m_about->setProperty("role", "muted");
    m_row->setContentsMargins(0, 0, 0, 0);
    m_row->addWidget(m_tabs, 0, Qt::AlignLeft | Qt::AlignVCenter);
    m_row->addWidget(m_about, 1);
    connect(m_tabs, &TabStrip::currentChanged, this, [this](const QString& tab) {
        QSettings().setValue(wayKey, tab);
        refresh();
        Q_EMIT changed();
    });
}

void WayChoice::setCourse(const CourseInfo& course)
{
    m_course = course;
    QList<TabStrip::Tab> tabs{{.id = wholeCourseTab, .title = tr("Whole course")}};
    for (const auto& way : course.ways)
        tabs.append({.id = tabOfWay(way), .title = way.title, .about = way.about});
    const QSignalBlocker quiet(m_tabs);
    m_tabs->setTabs(tabs);
    const auto kept = QSettings().value(wayKey).toString();
    m_tabs->setCurrent(m_tabs->button(kept) != nullptr ? kept : wholeCourseTab);
    setVisible(!course.ways.isEmpty());
}

void WayChoice::chooseAll() { m_tabs->setCurrent(wholeCourseTab); }

WayInfo WayChoice::way() const
{
    const auto found = std::ranges::find(m_course.ways, m_tabs->current(), tabOfWay);
    return found == m_course.ways.end() ? WayInfo() : *found;
}

void WayChoice::refresh()
{
    const auto chosen = way();
    const auto ids = chosen.labs();
    int own = 0, whole = 0, done = 0;
    for (const auto& lab : m_course.labs()) {
        own += (ids.isEmpty() && lab.isOfCourse()) || ids.contains(lab.id) ? lab.minutes : 0;
        done += int(ids.contains(lab.id) && LabProgress::load(lab.id).finished);
    }
    for (const auto& day : chosen.days)
        for (const auto& item : day)
            whole += item.minutes;
    if (ids.isEmpty())
        return m_about->setText(
            tr("Everything takes %1. Choose how much time you have.").arg(distanceText(std::chrono::minutes{own})));
    const auto takes = tr("%1 on your own, %2 in a class. You have done %3 of %4.")
                           .arg(distanceText(std::chrono::minutes{own}), distanceText(std::chrono::minutes{whole}))
                           .arg(done)
                           .arg(ids.size());
    m_about->setText((chosen.about + u' ' + takes).trimmed());
}

void WayChoice::resizeEvent(QResizeEvent* event)
{
    constexpr int textMin = 420;
    QWidget::resizeEvent(event);
    const bool isBeside = width() >= m_tabs->sizeHint().width() + atTextSize(textMin);
    m_row->setDirection(isBeside ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_row->setSpacing(isBeside ? 14 : 6);
}

} // namespace halab::app

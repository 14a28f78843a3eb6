#include "gui/shell/home_page.h"

#include "base/words.h"
#include "gui/kit/widgets/combo_box.h"
#include "gui/kit/widgets/score_bar.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/course/course_list.h"
#include "gui/learn/course/course_search.h"
#include "gui/learn/course/first_steps.h"
#include "gui/learn/course/measures.h"
#include "gui/learn/course/next_card.h"
#include "gui/learn/course/search_field.h"
#include "gui/learn/course/way_choice.h"

#include <QAbstractButton>
#include <QApplication>
#include <QBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLocale>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSettings>

#include <algorithm>

namespace halab::app {

namespace {

QString timingTitle(const QString& timing)
{
    if (timing == u"classroom")
        return HomePage::tr("Classroom timing: short waits");
    if (timing == u"workshop")
        return HomePage::tr("Workshop timing: longer waits");
    return shownLine(timing);
}

} // namespace

QString HomePage::timing() const { return m_timing->currentData().toString(); }

void HomePage::showTiming(const QString& timing)
{
    const QSignalBlocker quiet(m_timing);
    m_timing->setCurrentIndex(std::max(0, m_timing->findData(timing)));
}

QString HomePage::level() const { return m_levels->current() == u"all" ? QString() : m_levels->current(); }

QStringList HomePage::way() const { return m_ways->labs(); }

void HomePage::setCourse(const CourseInfo& course)
{
    m_course = course;
    m_labs = course.labs();
    const auto mistake = course.mistake.isEmpty()
        ? QString()
        : tr("The exercises are not sorted into chapters, because the course file has an error:\n%1")
              .arg(course.mistake);
    m_mistake->setText((mistake + u'\n' + course.trouble).trimmed());
    m_mistake->parentWidget()->setVisible(!m_mistake->text().isEmpty());
    m_ways->setCourse(course); // first, because Tab follows the order in which widgets are made
    m_list->setChapters(course.chapters);
    fillTimings();
    {
        const QSignalBlocker quiet(m_levels);
        m_levels->setCurrent(QSettings().value(QStringLiteral("course/level"), QStringLiteral("all")).toString());
        // unknown level, or a track is selected
        if (m_levels->button(m_levels->current()) == nullptr || !way().isEmpty())
            m_levels->setCurrent(QStringLiteral("all"));
    }
    refresh();
}

void HomePage::fillTimings()
{
    const auto kept = m_timing->count() > 0
        ? timing()
        : QSettings().value(QStringLiteral("timing"), QStringLiteral("classroom")).toString();
    QStringList timings;
    for (const auto& lab : m_labs)
        if (lab.isOfCourse() || lab.timings.size() > 1) // other labs offer no choice of timing
            timings << lab.timings;
    timings.removeDuplicates();
    const QSignalBlocker quiet(m_timing);
    m_timing->clear();
    for (const auto& timing : timings)
        m_timing->addItem(timingTitle(timing), timing);
    showTiming(kept);
    m_timing->setVisible(timings.size() > 1);
}

void HomePage::refresh()
{
    m_progress.clear();
    for (const auto& lab : m_labs)
        m_progress << LabProgress::load(lab.id);
    showNext();
    showProgress();
    m_ways->refresh();
    search();
}

void HomePage::showNext()
{
    m_next = whatNext(m_labs, m_progress, level(), LabProgress::lastOpen(), way());
    const bool isSomething = m_next.why != WhatNext::Why::Nothing;
    m_card->setVisible(isSomething);
    m_firstSteps->setVisible(m_next.why == WhatNext::Why::Begin);
    if (isSomething)
        m_card->present(m_next.why, m_labs[m_next.lab], m_progress[m_next.lab], level());
    m_list->setProgress(m_progress, m_next.lab);
}

void HomePage::showProgress()
{
    // Challenges are optional and counted separately, so that the exercises alone give the full score.
    int exercises = 0, challenges = 0, done = 0, solved = 0, points = 0;
    for (int i = 0; i < m_labs.size(); ++i) {
        if (!m_labs[i].isOfCourse())
            continue;
        ++(m_labs[i].isChallenge ? challenges : exercises);
        (m_labs[i].isChallenge ? solved : done) += int(m_progress[i].finished);
        points += m_labs[i].isChallenge ? 0 : std::max(0, m_progress[i].score);
    }
    const auto all = exercises * LabInfo::pointsMax;
    const QLocale locale(QString::fromStdString(Words::language())); // format numbers in the UI language
    m_done->setText(tr("%1 of %2 done").arg(done).arg(exercises));
    m_challenges->setText(solved > 0 ? tr("Challenges: %1 of %2").arg(solved).arg(challenges) : QString());
    m_points->setText(tr("%1 of %2 points").arg(locale.toString(points), locale.toString(all)));
    m_bar->set(all == 0 ? 0 : double(points) / double(all), QStringLiteral("accent"));
    for (auto* widget : std::initializer_list<QWidget*>{m_done, m_points, m_bar})
        widget->setVisible(m_next.why != WhatNext::Why::Begin);
    m_headBox->setVisible(!m_labs.isEmpty());
    arrange();
}

void HomePage::search()
{
    const CourseSearch search(m_labs, m_search->text(), level());
    const auto ids = m_search->text().trimmed().isEmpty() ? way() : QStringList(); // a search ignores the track
    const int shown = m_list->showOnly([&](const LabInfo& lab) {
        return search.finds(lab) && (ids.isEmpty() || ids.contains(lab.id) || !lab.isOfCourse());
    });
    m_found->setText(search.remark());
    m_found->setVisible(shown > 0 && !m_found->text().isEmpty());
    m_nothingText->setText(m_labs.isEmpty() ? tr("HA Lab found no exercises. Install it again.") : search.nothing());
    m_nothing->setVisible(shown == 0);
    m_nothing->findChild<QPushButton*>()->setVisible(!m_labs.isEmpty());
    m_list->setVisible(shown > 0);
}

void HomePage::showAll()
{
    m_search->clear();
    m_ways->chooseAll();
    m_levels->setCurrent(QStringLiteral("all"));
    m_search->setFocus(Qt::OtherFocusReason);
}

void HomePage::focusFirst() { m_card->button()->setFocus(Qt::OtherFocusReason); }

void HomePage::focusSearch()
{
    m_search->setFocus(Qt::ShortcutFocusReason);
    m_search->selectAll();
}

/// Makes Enter click the focused button, as desktop users expect. Qt does this only in dialogs.
void HomePage::keyPressEvent(QKeyEvent* event)
{
    auto* button = qobject_cast<QAbstractButton*>(QApplication::focusWidget());
    if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) && button != nullptr)
        button->click();
    else
        QWidget::keyPressEvent(event);
}

void HomePage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    arrange();
}

void HomePage::arrange()
{
    constexpr int threeColumns = 1180, twoColumns = 780, besideFrom = 980;
    m_top->setDirection(width() >= atTextSize(besideFrom) ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_list->setColumns(width() >= atTextSize(threeColumns) ? 3 : width() >= atTextSize(twoColumns) ? 2 : 1);
    constexpr int phone = 480;
    auto margins = m_scroll->widget()->layout()->contentsMargins();
    margins.setLeft(width() < atTextSize(phone) ? 8 : 32);
    margins.setRight(margins.left());
    m_scroll->widget()->layout()->setContentsMargins(margins);
    const int room = width() - margins.left() - margins.right() - m_scroll->verticalScrollBar()->sizeHint().width();
    for (auto* tabs : findChildren<TabStrip*>())
        tabs->setRoom(room);
    m_bar->setVisible(width() >= atTextSize(phone));
    m_about->setVisible(width() >= atTextSize(twoColumns));
    m_challenges->setVisible(width() >= atTextSize(twoColumns) && !m_challenges->text().isEmpty());
    const int tools = m_levels->sizeHint().width() + m_tools->spacing() + m_search->minimumSizeHint().width();
    const int progress = m_head->itemAt(0)->sizeHint().width();
    m_head->setDirection(
        progress + m_head->spacing() + tools <= room ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_tools->setDirection(tools <= room ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

} // namespace halab::app

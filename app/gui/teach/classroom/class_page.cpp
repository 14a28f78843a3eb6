#include "gui/teach/classroom/class_page.h"

#include "classroom/code.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/teach/classroom/answer_card.h"
#include "gui/teach/classroom/page_notice.h"
#include "gui/teach/classroom/seat_card.h"
#include "gui/teach/classroom/seat_grid.h"
#include "gui/teach/classroom/seat_panel.h"
#include "gui/teach/classroom/seat_table.h"
#include "gui/teach/classroom/seat_watch.h"
#include "gui/teach/classroom/step_spread.h"
#include "gui/teach/classroom/wall_view.h"

#include <QDate>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>
#include <QTime>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace halab::app {

ClassPage::~ClassPage() = default;

void ClassPage::toggleWall()
{
    if (m_wall)
        return closeWall();
    if (!m_desk.isOpen())
        return;
    m_wall = std::make_unique<WallView>(m_desk);
    m_wall->setAttribute(Qt::WA_QuitOnClose, false);
    connect(m_wall.get(), &WallView::themeWanted, this, &ClassPage::themeWanted);
    connect(m_wall.get(), &WallView::closed, this, &ClassPage::closeWall, Qt::QueuedConnection);
    m_wall->open(*window());
}

void ClassPage::closeWall()
{
    if (!m_wall)
        return;
    m_wall.reset();
    window()->activateWindow();
}

void ClassPage::showLesson()
{
    const auto& lesson = m_desk.lesson();
    m_exercise->setText(lesson.title);
    m_panel->setLesson(lesson);
    m_predicted->setLesson(lesson);
    m_answered->setLesson(lesson);
}

void ClassPage::showInvitation()
{
    const auto address = m_desk.address();
    const auto code = QString::fromStdString(classroom::codeOf(address));
    m_code->setText(code);
    m_code->setVisible(!code.isEmpty());
    m_invitation->setText(m_desk.url().isEmpty()
            ? tr("To join, run  halab --class %1  or choose Class, Join a class… and enter this code:")
                  .arg(shownLine(address.toString()))
            : tr("To join, open %1 in a browser. In an installed HA Lab, enter this code:").arg(m_desk.url()));
}

void ClassPage::beginClass()
{
    showLesson();
    showInvitation();
    m_pageNotice->refresh();
    m_isFrozen = false;
    m_freeze->setText(tr("Pause all"));
    m_grid->choose({});
    m_order.clear();
    look(0);
    setFilter(Filter::All);
}

void ClassPage::setFilter(Filter filter)
{
    m_filter = filter;
    for (int i = 0; i < m_filters.size(); ++i)
        m_filters[i]->setChecked(i == int(filter));
    refresh();
}

QList<SeatView> ClassPage::seatsNow()
{
    const auto& roster = m_desk.roster();
    const auto now = m_desk.now();
    QList<SeatView> seats;
    seats.reserve(qsizetype(roster.seats().size()));
    for (const auto& [number, seat] : roster.seats())
        seats.append(seatViewOf(seat, roster.task(), m_desk.lessons(), now));
    m_order.arrange(seats);
    return seats;
}

void ClassPage::refresh()
{
    if (!m_desk.isOpen())
        return;
    const auto& roster = m_desk.roster();
    const auto& lesson = m_desk.lesson();
    QList<SeatView> shown;
    QList<int> bySteps(lesson.steps.size() + 1, 0);
    m_here = m_stuck = m_done = m_hindered = 0;
    m_all = int(roster.seats().size());
    const auto seats = seatsNow();
    for (const auto& view : seats) {
        const auto& seat = roster.seats().at(view.number);
        const bool isStuck = view.state == SeatView::State::Stuck, isDone = view.isDone;
        m_here += int(seat.isHere);
        m_stuck += int(isStuck);
        m_done += int(isDone);
        m_hindered += int(view.state == SeatView::State::Hindered);
        if (view.isCounted)
            ++bySteps[std::min(isDone ? int(lesson.steps.size()) : view.step, int(lesson.steps.size()))];
        if (m_filter == Filter::All || (m_filter == Filter::Stuck && isStuck) || (m_filter == Filter::Done && isDone))
            shown.append(view);
        if (view.number == m_looked)
            m_watch->show(roster, view);
    }
    if (m_looked != 0 && !roster.seats().contains(m_looked))
        look(0);
    QStringList steps;
    for (const auto& step : lesson.steps)
        steps << step.title;
    m_spread->set(steps << tr("Done"), bySteps);
    showSeats(shown);
    m_filters[0]->setText(tr("All %1").arg(m_all));
    m_filters[1]->setText(tr("Stuck %1").arg(m_stuck));
    m_filters[2]->setText(tr("Done %1").arg(m_done));
    m_changed->setVisible(m_desk.hasLabChanged());
    m_predicted->show(roster);
    m_answered->show(roster);
    m_clock->setText(QTime::currentTime().toString(QStringLiteral("HH:mm")));
    m_status->setText(status());
    showPanel();
}

void ClassPage::showSeats(const QList<SeatView>& seats)
{
    m_grid->show(seats);
    m_table->show(seats);
    m_grid->setVisible(!seats.isEmpty() && !isTable());
    m_table->setVisible(!seats.isEmpty() && isTable());
    m_asTable->setChecked(isTable());
    m_empty->setVisible(seats.isEmpty());
    m_empty->setText(m_all == 0 ? tr("Nobody has joined yet") : tr("No students match this filter"));
}

/// Also moves the keyboard focus to the new view.
void ClassPage::toggleTable()
{
    const bool hadFocus = m_stack->isAncestorOf(focusWidget());
    m_wantsTable = !isTable();
    m_watch->setTable(isTable());
    refresh();
    if (hadFocus && m_looked == 0)
        focusFirst();
}

void ClassPage::look(int seat)
{
    const int before = std::exchange(m_looked, seat);
    if (seat == before || !m_desk.isOpen())
        return;
    m_desk.roster().watch(isVisible() ? seat : 0);
    m_stack->setCurrentWidget(seat == 0 ? static_cast<QWidget*>(m_scroll) : m_watch);
    if (seat != 0) {
        m_grid->choose({seat});
        m_watch->setTable(isTable());
    }
    refresh();
    if (seat != 0)
        m_watch->setFocus(Qt::OtherFocusReason);
    else if (auto* card = m_grid->card(before); card && card->isVisible())
        card->setFocus(Qt::OtherFocusReason);
    else
        focusFirst();
}

/// Stops watching a student while the teacher cannot see this page.
void ClassPage::hideEvent(QHideEvent* event)
{
    QWidget::hideEvent(event);
    if (m_desk.isOpen())
        m_desk.roster().watch(0);
}

void ClassPage::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    if (m_desk.isOpen())
        m_desk.roster().watch(m_looked);
}

QString ClassPage::status() const
{
    QStringList parts{tr("%1 of %2 students connected").arg(m_here).arg(m_all)};
    parts << tr("%1 done").arg(m_done) << tr("%1 stuck").arg(m_stuck);
    if (m_hindered > 0)
        parts << tr("exercise not opened: %1").arg(m_hindered);
    return parts.join(QStringLiteral("   ·   "));
}

void ClassPage::showPanel()
{
    if (m_desk.isOpen())
        m_panel->show(m_desk.roster(), m_grid->chosen(), m_desk.now());
}

void ClassPage::freezeAll()
{
    m_isFrozen = !m_isFrozen;
    m_desk.roster().freezeAll(m_isFrozen);
    m_freeze->setText(m_isFrozen ? tr("Resume all") : tr("Pause all"));
    refresh();
}

void ClassPage::offerToSave()
{
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setObjectName(QStringLiteral("saveMenu"));
    menu->addAction(tr("Results as a &spreadsheet…"), this, &ClassPage::saveResults);
    menu->addAction(tr("&Certificates and report…"), this, &ClassPage::papersWanted);
    menu->popup(m_save->mapToGlobal(m_save->rect().bottomLeft()));
}

void ClassPage::saveResults()
{
    if (!m_desk.isOpen())
        return;
    const auto proposed = QStringLiteral("class-%1.xlsx").arg(QDate::currentDate().toString(Qt::ISODate));
    chooseNewFile(this,
        {.title = tr("Save the results"),
            .kinds = tr("Spreadsheets (*.xlsx);;Text with commas (*.csv);;All files (*)"),
            .place = proposed},
        [this](const QString& path) {
            if (const auto saved = m_desk.save(path); !saved)
                return tell(this, tr("Could not save the results: %1").arg(shownText(saved.error().toString())));
            handOver(path);
        });
}

void ClassPage::focusFirst()
{
    if (m_table->isVisible())
        return m_table->setFocus(Qt::OtherFocusReason);
    if (auto* card = m_grid->card(m_table->seats().value(0)))
        return card->setFocus(Qt::OtherFocusReason);
    m_filters.front()->setFocus(Qt::OtherFocusReason);
}

void ClassPage::keyPressEvent(QKeyEvent* event)
{
    const auto chosen = m_grid->chosen();
    switch (event->key()) {
    case Qt::Key_1:
    case Qt::Key_2:
    case Qt::Key_3:
        return setFilter(Filter(event->key() - Qt::Key_1));
    case Qt::Key_A: // select all, to send everyone a hint or a step
        return event->modifiers() == Qt::ControlModifier ? m_grid->choose(m_table->seats())
                                                         : QWidget::keyPressEvent(event);
    case Qt::Key_S:
        return event->modifiers() == Qt::ControlModifier ? saveResults() : QWidget::keyPressEvent(event);
    case Qt::Key_H:
        return m_panel->focusHint();
    case Qt::Key_F:
        if (!chosen.isEmpty() && event->modifiers() == Qt::NoModifier)
            Q_EMIT m_panel->freezeWanted(chosen, !m_desk.roster().seats().at(chosen.front()).isFrozen);
        return;
    case Qt::Key_W:
        return look(chosen.size() == 1 ? chosen.front() : 0);
    case Qt::Key_Escape:
        if (m_looked != 0)
            return look(0);
        if (chosen.isEmpty())
            return Q_EMIT backWanted();
        return m_grid->choose({});
    default:
        QWidget::keyPressEvent(event);
    }
}

void ClassPage::applyTheme()
{
    const auto& colors = Theme::instance().colors();
    m_back->setIcon(symbolIcon(Symbol::Back, colors.text));
    m_theme->setIcon(symbolIcon(Symbol::Theme, colors.text));
    m_freeze->setIcon(symbolIcon(Symbol::Pause, colors.text));
    m_asTable->setIcon(symbolIcon(Symbol::Table, colors.text));
    m_filters[1]->setIcon(symbolIcon(Symbol::Hourglass, colors.pending));
    m_filters[2]->setIcon(symbolIcon(Symbol::Check, colors.ok));
}

} // namespace halab::app

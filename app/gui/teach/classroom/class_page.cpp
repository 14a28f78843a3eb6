#include "gui/teach/classroom/class_page.h"

#include "classroom/join_code.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/teach/classroom/answer_card.h"
#include "gui/teach/classroom/seats/seat_card.h"
#include "gui/teach/classroom/seats/seat_grid.h"
#include "gui/teach/classroom/seats/seat_panel.h"
#include "gui/teach/classroom/seats/seat_table.h"
#include "gui/teach/classroom/seats/seat_watch.h"
#include "gui/teach/classroom/seats/step_distribution_bar.h"
#include "gui/teach/classroom/seats/wall_view.h"
#include "gui/teach/classroom/vote_card.h"
#include "gui/teach/classroom/web_build_notice.h"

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
    if (!m_classHost.isOpen())
        return;
    m_wall = std::make_unique<WallView>(m_classHost);
    m_wall->setAttribute(Qt::WA_QuitOnClose, false);
    connect(m_wall.get(), &WallView::themeToggleRequested, this, &ClassPage::themeToggleRequested);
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
    const auto& lesson = m_classHost.lesson();
    m_exercise->setText(lesson.title);
    m_panel->setLesson(lesson);
    m_predictionsCard->setLesson(lesson);
    m_answersCard->setLesson(lesson);
}

void ClassPage::showInvitation()
{
    const auto address = m_classHost.address();
    const auto code = QString::fromStdString(classroom::joinCodeOf(address));
    m_joinCode->setText(code);
    m_joinCode->setVisible(!code.isEmpty());
    m_invitation->setText(!m_classHost.servesWebApp()
            ? tr("To join, run  halab --class %1  or choose Class, Join a class… and enter this code:")
                  .arg(sanitizeLine(address.toString()))
            : tr("To join, open %1 in a browser. In an installed HA Lab, enter this code:").arg(m_classHost.url()));
}

void ClassPage::beginClass()
{
    showLesson();
    showInvitation();
    m_pageNotice->refresh();
    m_isFrozen = false;
    m_freeze->setText(tr("Pause all"));
    m_grid->selectSeats({});
    m_seatOrder.clear();
    watchSeat(0);
    setFilter(Filter::All);
}

void ClassPage::setFilter(Filter filter)
{
    m_filter = filter;
    for (int i = 0; i < m_filters.size(); ++i)
        m_filters[i]->setChecked(i == int(filter));
    refresh();
}

QList<SeatView> ClassPage::buildSeatViews()
{
    const auto& roster = m_classHost.roster();
    const auto now = m_classHost.now();
    QList<SeatView> seats;
    seats.reserve(qsizetype(roster.seats().size()));
    for (const auto& [number, seat] : roster.seats()) {
        seats.append(seatViewOf(seat, roster.task(), m_classHost.lessons(), now));
        if (!m_seatOrder.contains(number))
            m_seatOrder.append(number);
    }
    std::ranges::stable_sort(seats, {}, [this](const SeatView& seat) { return m_seatOrder.indexOf(seat.number); });
    return seats;
}

void ClassPage::refresh()
{
    if (!m_classHost.isOpen())
        return;
    const auto& roster = m_classHost.roster();
    const auto& lesson = m_classHost.lesson();
    QList<SeatView> shown;
    QList<int> bySteps(lesson.steps.size() + 1, 0);
    m_connectedCount = m_stuckCount = m_doneCount = m_blockedCount = 0;
    m_seatCount = int(roster.seats().size());
    m_phoneCount = int(roster.audience().knownPhoneCount());
    const auto seats = buildSeatViews();
    for (const auto& view : seats) {
        const auto& seat = roster.seats().at(view.number);
        const bool isStuck = view.state == SeatView::State::Stuck, isDone = view.isDone;
        m_connectedCount += int(seat.isConnected);
        m_stuckCount += int(isStuck);
        m_doneCount += int(isDone);
        m_blockedCount += int(view.state == SeatView::State::Blocked);
        if (view.isInClassExercise)
            ++bySteps[std::min(isDone ? int(lesson.steps.size()) : view.step, int(lesson.steps.size()))];
        if (m_filter == Filter::All || (m_filter == Filter::Stuck && isStuck) || (m_filter == Filter::Done && isDone))
            shown.append(view);
        if (view.number == m_watchedSeat)
            m_watch->show(roster, view);
    }
    if (m_watchedSeat != 0 && !roster.seats().contains(m_watchedSeat))
        watchSeat(0);
    QStringList steps;
    for (const auto& step : lesson.steps)
        steps << step.title;
    m_stepDistribution->setCounts(steps << tr("Done"), bySteps);
    showSeats(shown);
    m_filters[0]->setText(tr("All %1").arg(m_seatCount));
    m_filters[1]->setText(tr("Stuck %1").arg(m_stuckCount));
    m_filters[2]->setText(tr("Done %1").arg(m_doneCount));
    m_labChangedNotice->setVisible(m_classHost.hasLabChanged());
    m_predictionsCard->show(roster);
    m_answersCard->show(roster);
    m_voteCard->showPolls(roster.audience().polls());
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
    m_emptyLabel->setVisible(seats.isEmpty());
    if (m_seatCount > 0)
        m_emptyLabel->setText(tr("No students match this filter"));
    else if (m_phoneCount > 0)
        m_emptyLabel->setText(tr("No student has a seat yet. Phones: %1. Votes: %2.")
                                  .arg(m_phoneCount)
                                  .arg(classroom::countVotes(m_classHost.roster().audience().polls()).total));
    else
        m_emptyLabel->setText(tr("Nobody has joined yet"));
}

/// Switches between the students' cards and the table. If the old view had the keyboard focus, the new one gets it.
void ClassPage::toggleTable()
{
    const bool hadFocus = m_stack->isAncestorOf(focusWidget());
    m_wantsTable = !isTable();
    m_watch->setTable(isTable());
    refresh();
    if (hadFocus && m_watchedSeat == 0)
        focusFirst();
}

void ClassPage::watchSeat(int seat)
{
    const int before = std::exchange(m_watchedSeat, seat);
    if (seat == before || !m_classHost.isOpen())
        return;
    m_classHost.roster().watch(isVisible() ? seat : 0);
    m_stack->setCurrentWidget(seat == 0 ? static_cast<QWidget*>(m_scroll) : m_watch);
    if (seat != 0) {
        m_grid->selectSeats({seat});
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
    if (m_classHost.isOpen())
        m_classHost.roster().watch(0);
}

void ClassPage::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    if (m_classHost.isOpen())
        m_classHost.roster().watch(m_watchedSeat);
}

QString ClassPage::status() const
{
    QStringList parts{tr("%1 of %2 students connected").arg(m_connectedCount).arg(m_seatCount)};
    parts << tr("%1 done").arg(m_doneCount) << tr("%1 stuck").arg(m_stuckCount);
    if (m_phoneCount > 0)
        parts << tr("phones: %1").arg(m_phoneCount);
    if (m_blockedCount > 0)
        parts << tr("exercise not opened: %1").arg(m_blockedCount);
    return parts.join(QStringLiteral("   ·   "));
}

void ClassPage::showPanel()
{
    if (m_classHost.isOpen())
        m_panel->show(m_classHost.roster(), m_grid->selectedSeats(), m_classHost.now());
}

void ClassPage::toggleFreezeAll()
{
    m_isFrozen = !m_isFrozen;
    m_classHost.roster().freezeAll(m_isFrozen);
    m_freeze->setText(m_isFrozen ? tr("Resume all") : tr("Pause all"));
    refresh();
}

void ClassPage::showSaveMenu()
{
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setObjectName(QStringLiteral("saveMenu"));
    menu->addAction(tr("Results as a &spreadsheet…"), this, &ClassPage::saveResults);
    menu->addAction(tr("&Certificates and report…"), this, &ClassPage::saveDocumentsRequested);
    menu->popup(m_save->mapToGlobal(m_save->rect().bottomLeft()));
}

void ClassPage::saveResults()
{
    if (!m_classHost.isOpen())
        return;
    const auto proposed = QStringLiteral("class-%1.xlsx").arg(QDate::currentDate().toString(Qt::ISODate));
    chooseNewFile(this,
        {.title = tr("Save the results"),
            .filters = tr("Spreadsheets (*.xlsx);;Text with commas (*.csv);;All files (*)"),
            .initialPath = proposed},
        [this](const QString& path) {
            if (const auto saved = m_classHost.save(path); !saved)
                return showMessageBox(
                    this, tr("Could not save the results: %1").arg(sanitizeText(saved.error().toString())));
            deliverSavedFile(path);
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
    const auto chosen = m_grid->selectedSeats();
    switch (event->key()) {
    case Qt::Key_1:
    case Qt::Key_2:
    case Qt::Key_3:
        return setFilter(Filter(event->key() - Qt::Key_1));
    case Qt::Key_A: // select all, to send everyone a hint or a step
        return event->modifiers() == Qt::ControlModifier ? m_grid->selectSeats(m_table->seats())
                                                         : QWidget::keyPressEvent(event);
    case Qt::Key_S:
        return event->modifiers() == Qt::ControlModifier ? saveResults() : QWidget::keyPressEvent(event);
    case Qt::Key_H:
        return m_panel->focusHint();
    case Qt::Key_F:
        if (!chosen.isEmpty() && event->modifiers() == Qt::NoModifier)
            Q_EMIT m_panel->freezeRequested(chosen, !m_classHost.roster().seats().at(chosen.front()).isFrozen);
        return;
    case Qt::Key_W:
        return watchSeat(chosen.size() == 1 ? chosen.front() : 0);
    case Qt::Key_Escape:
        if (m_watchedSeat != 0)
            return watchSeat(0);
        if (chosen.isEmpty())
            return Q_EMIT backRequested();
        return m_grid->selectSeats({});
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

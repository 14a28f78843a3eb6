#include "gui/teach/classroom/seats/seat_panel.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/choice_button.h"
#include "gui/kit/widgets/controls/button_menu.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/teach/classroom/seats/seat_view.h"

#include <QButtonGroup>
#include <QDateTime>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int activityLinesShown = 8;

QString clockTime(Time at)
{
    return QDateTime::fromMSecsSinceEpoch(unixMilliseconds(at)).toString(QStringLiteral("HH:mm"));
}

} // namespace

SeatPanel::SeatPanel(const LessonCache& lessons, QWidget* parent)
    : QFrame(parent)
    , m_lessons(lessons)
    , m_name(makePlainLabel({}, "", this))
    , m_subtitle(makePlainLabel({}, "muted", this))
    , m_freeze(new QPushButton(this))
    , m_details(new QFrame(this))
    , m_activityLabel(makePlainLabel({}, "", m_details))
{
    setObjectName(QStringLiteral("inspectorPanel"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 16, 16, 16);
    column->setSpacing(12);
    auto* head = new QHBoxLayout;
    auto* names = new QVBoxLayout;
    names->setSpacing(2);
    m_name->setFont(Theme::font(1.15, QFont::DemiBold));
    m_name->setObjectName(QStringLiteral("seatName"));
    names->addWidget(m_name);
    names->addWidget(m_subtitle);
    m_freeze->setObjectName(QStringLiteral("freezeSeat"));
    m_freeze->setToolTip(tr("Pause this lab, so that no check runs out of time (F)"));
    head->addLayout(names, 1);
    head->addWidget(m_freeze, 0, Qt::AlignTop);
    m_details->setProperty("card", "true");
    auto* inside = new QVBoxLayout(m_details);
    inside->setContentsMargins(14, 10, 14, 10);
    m_activityLabel->setObjectName(QStringLiteral("seatNotes"));
    inside->addWidget(m_activityLabel);
    column->addLayout(head);
    column->addWidget(m_details);
    column->addWidget(makeCauseCard());
    column->addWidget(makeHints());
    column->addWidget(makeActions());
    column->addStretch(1);
    connect(m_freeze, &QPushButton::clicked, this, [this] { Q_EMIT freezeRequested(m_selectedSeats, !m_areFrozen); });
}

QWidget* SeatPanel::makeCauseCard()
{
    auto* card = makeCardBox(this, "soft");
    auto* inside = new QVBoxLayout(card);
    inside->setContentsMargins(14, 10, 14, 10);
    auto* title = makeLineLabel(tr("THE CAUSE, WHICH ONLY YOU SEE"), "section", card);
    m_causeLabel = new WrapLabel(card);
    m_causeLabel->setObjectName(QStringLiteral("incidentCause"));
    inside->addWidget(title);
    inside->addWidget(m_causeLabel);
    card->hide();
    return card;
}

QWidget* SeatPanel::makeHints()
{
    m_hintSection = new QWidget(this);
    auto* column = new QVBoxLayout(m_hintSection);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    auto* title = makeLineLabel(tr("Send a hint"), "section", m_hintSection);
    m_hintChoicesLayout = new QVBoxLayout;
    m_hintChoicesLayout->setSpacing(2);
    m_hints = new QButtonGroup(this);
    m_customHintEdit = new QLineEdit(m_hintSection);
    m_customHintEdit->setObjectName(QStringLiteral("ownHint"));
    m_customHintEdit->setAccessibleName(tr("A hint in your own words"));
    m_customHintEdit->setPlaceholderText(tr("In your own words…"));
    m_customHintEdit->setMaxLength(int(classroom::textBytesMax) / 4);
    auto* costNote = makeLineLabel(tr("Costs no points"), "muted", m_hintSection);
    m_send = makePushButton(m_hintSection, "sendHint", tr("Send the hint"));
    m_send->setProperty("kind", "primary");
    m_sendToStuckButton = new QPushButton(this);
    m_sendToStuckButton->setObjectName(QStringLiteral("sendHintToStuck"));
    auto* row = new QHBoxLayout;
    row->addWidget(costNote, 1);
    row->addWidget(m_send);
    column->addWidget(title);
    column->addLayout(m_hintChoicesLayout);
    column->addWidget(m_customHintEdit);
    column->addLayout(row);
    column->addWidget(m_sendToStuckButton, 0, Qt::AlignRight);
    connect(m_customHintEdit, &QLineEdit::textEdited, this, [this] {
        if (auto* selected = m_hints->checkedButton()) { // a typed hint overrides the selected one
            m_hints->setExclusive(false);
            selected->setChecked(false);
            m_hints->setExclusive(true);
        }
    });
    connect(m_customHintEdit, &QLineEdit::returnPressed, this, &SeatPanel::sendHint);
    connect(m_send, &QPushButton::clicked, this, &SeatPanel::sendHint);
    connect(m_sendToStuckButton, &QPushButton::clicked, this, [this] {
        const auto selected = m_selectedSeats;
        m_selectedSeats = m_stuckAtSameStep;
        sendHint();
        m_selectedSeats = selected;
    });
    return m_hintSection;
}

QWidget* SeatPanel::makeActions()
{
    auto* box = m_actionSection = new QWidget(this);
    auto* column = new QVBoxLayout(box);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(12);
    column->addWidget(makeHairline(box));
    m_watch = makePushButton(box, "watchSeat", tr("Watch the lab"));
    m_watch->setToolTip(tr("Watch this student's lab (W). The student is told."));
    column->addWidget(m_watch, 0, Qt::AlignLeft);
    auto* row = new QHBoxLayout;
    m_sendToStepButton = new QToolButton(box);
    m_sendToStepButton->setObjectName(QStringLiteral("sendStep"));
    m_sendToStepButton->setText(tr("Send to a step…"));
    m_sendToStepButton->setToolTip(tr("Start the exercise at a certain step. The lab does the steps before it."));
    m_sendToStepButton->setFocusPolicy(Qt::StrongFocus);
    attachPopupMenu(*m_sendToStepButton, new QMenu(m_sendToStepButton));
    m_remove = makePushButton(box, "removeSeat", tr("Remove"));
    m_remove->setToolTip(tr("Remove this student from the class. The student is told."));
    row->addWidget(m_sendToStepButton);
    row->addWidget(m_remove);
    row->addStretch(1);
    column->addLayout(row);
    connect(m_watch, &QPushButton::clicked, this, [this] {
        if (m_selectedSeats.size() == 1)
            Q_EMIT watchRequested(m_selectedSeats.front());
    });
    connect(m_remove, &QPushButton::clicked, this, [this] {
        if (m_selectedSeats.size() == 1)
            Q_EMIT removeRequested(m_selectedSeats.front());
    });
    return box;
}

void SeatPanel::setLesson(const Lesson& lesson)
{
    m_lesson = lesson;
    m_causeLabel->setText(lesson.cause);
    m_causeLabel->parentWidget()->setVisible(!lesson.cause.isEmpty());
    m_hintsStep = -2;
    auto* menu = m_sendToStepButton->menu();
    menu->clear();
    for (int i = 0; i < lesson.steps.size(); ++i) {
        const auto name = QStringLiteral("%1  %2").arg(i + 1).arg(lesson.steps[i].title);
        menu->addAction(sanitizeLabel(name), this, [this, i] { Q_EMIT stepRequested(m_selectedSeats, i); });
    }
}

void SeatPanel::show(const classroom::Roster& roster, const QList<int>& selected, Time now)
{
    const auto& seats = roster.seats();
    m_selectedSeats.clear();
    for (const int number : selected)
        if (seats.contains(number))
            m_selectedSeats.append(number);
    const bool hasSelection = !m_selectedSeats.isEmpty();
    for (auto* widget : std::initializer_list<QWidget*>{m_freeze, m_hintSection})
        widget->setVisible(hasSelection);
    m_actionSection->setVisible(hasSelection);
    m_details->setVisible(m_selectedSeats.size() == 1);
    m_remove->setVisible(m_selectedSeats.size() == 1);
    m_watch->setVisible(m_selectedSeats.size() == 1);
    m_watch->setEnabled(m_selectedSeats.size() == 1 && m_selectedSeats.front() != roster.watchedSeat());
    if (!hasSelection) {
        m_name->setText(seats.empty() ? tr("No students yet") : tr("Choose a seat"));
        m_subtitle->setText(seats.empty()
                ? tr("Students join with the code above.")
                : tr("Click a seat to see what the student did and how you can help. Ctrl+click "
                     "selects several seats."));
        return;
    }
    m_areFrozen = std::ranges::all_of(m_selectedSeats, [&](int number) { return seats.at(number).isFrozen; });
    m_freeze->setText(m_areFrozen ? tr("Resume") : tr("Pause"));
    const auto& first = seats.at(m_selectedSeats.front());
    m_stuckAtSameStep.clear();
    for (const auto& [number, seat] : seats)
        if (seat.progress.lab == first.progress.lab && seat.progress.step == first.progress.step &&
            seat.stuckFor(now) > Duration::zero())
            m_stuckAtSameStep.append(number);
    m_sendToStuckButton->setVisible(m_stuckAtSameStep.size() > 1);
    m_sendToStuckButton->setText(tr("Send it to all %1 students stuck here").arg(m_stuckAtSameStep.size()));
    const bool hasOtherIncident = roster.task().incident != 0 && first.progress.lab != roster.task().lab;
    listHints(hasOtherIncident ? -1 : first.progress.step);
    if (m_selectedSeats.size() == 1)
        showSingleSeat(first, roster.task(), now);
    else
        showMultipleSeats(roster);
}

void SeatPanel::showSingleSeat(const classroom::Seat& seat, const classroom::ClassTask& task, Time now)
{
    const auto result = seat.results.find(task.lab);
    const bool isDone = result != seat.results.end() && result->second.progress.isDone();
    const auto& progress = isDone ? result->second.progress : seat.progress;
    const auto timeTaken = isDone ? result->second.workedUntil - result->second.begunAt : seat.timeTaken(now);
    m_name->setText(QStringLiteral("%1  %2").arg(seat.number).arg(sanitizeLine(seat.name)));
    const auto minutes = std::chrono::floor<std::chrono::minutes>(timeTaken).count();
    m_subtitle->setText(progress.isDone() ? tr("done, %1 points, %2 min").arg(progress.points).arg(minutes)
                                          : tr("step %1 of %2, %3 points, %4 min")
                                                .arg(std::max(0, progress.step) + 1)
                                                .arg(progress.stepCount)
                                                .arg(progress.points)
                                                .arg(minutes));
    if (const auto blocker = blockerText(seat, task, now); !isDone && !blocker.isEmpty())
        m_subtitle->setText(tr("has not opened the exercise: %1").arg(blocker));
    QStringList lines;
    const auto count = std::min<std::size_t>(activityLinesShown, seat.activityLog.size());
    for (auto note = seat.activityLog.end() - std::ptrdiff_t(count); note != seat.activityLog.end(); ++note)
        lines << clockTime(note->at) + QStringLiteral("  ") + formatActivity(*note, m_lessons);
    m_activityLabel->setText(lines.join(u'\n'));
}

void SeatPanel::showMultipleSeats(const classroom::Roster& roster)
{
    QStringList names;
    for (const int number : std::as_const(m_selectedSeats))
        names << sanitizeLine(roster.seats().at(number).name);
    m_name->setText(tr("%1 seats").arg(m_selectedSeats.size()));
    m_subtitle->setText(names.join(QStringLiteral(", ")));
}

/// Lists the exercise's predefined hints for `step`.
void SeatPanel::listHints(int step)
{
    if (step == m_hintsStep)
        return;
    m_hintsStep = step;
    const auto old = m_hints->buttons();
    for (auto* button : old) {
        m_hints->removeButton(button);
        button->deleteLater();
        button->hide();
    }
    const auto hints = m_lesson.steps.value(step).hints;
    for (const auto& hint : hints) {
        auto* choice = new ChoiceButton(hint, m_hintSection);
        m_hints->addButton(choice);
        m_hintChoicesLayout->addWidget(choice);
        choice->show();
    }
    if (!m_hints->buttons().isEmpty())
        m_hints->buttons().constFirst()->setChecked(m_customHintEdit->text().isEmpty());
}

void SeatPanel::sendHint()
{
    const auto* selected = m_hints->checkedButton();
    const auto text = selected ? selected->text() : m_customHintEdit->text().trimmed();
    if (text.isEmpty())
        return m_customHintEdit->setFocus();
    Q_EMIT hintRequested(m_selectedSeats, text);
    m_customHintEdit->clear();
}

void SeatPanel::focusHint()
{
    if (m_hintSection->isVisible())
        m_customHintEdit->setFocus(Qt::ShortcutFocusReason);
}

} // namespace halab::app

#include "gui/teach/classroom/seat_panel.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/button_menu.h"
#include "gui/kit/widgets/choice_button.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/small_pieces.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/teach/classroom/seat_view.h"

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

constexpr int notesShown = 8;

QString clockTime(Time at)
{
    const auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(at.time_since_epoch()).count();
    return QDateTime::fromMSecsSinceEpoch(ms).toString(QStringLiteral("HH:mm"));
}

} // namespace

SeatPanel::SeatPanel(const Lessons& lessons, QWidget* parent)
    : QFrame(parent)
    , m_lessons(lessons)
    , m_name(new WrapLabel(this))
    , m_place(new WrapLabel(this))
    , m_freeze(new QPushButton(this))
    , m_details(new QFrame(this))
    , m_notes(new WrapLabel(m_details))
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
    for (auto* label : {m_name, m_place, m_notes}) // never interpret student input as markup
        label->setTextFormat(Qt::PlainText);
    m_place->setProperty("role", "muted");
    names->addWidget(m_name);
    names->addWidget(m_place);
    m_freeze->setObjectName(QStringLiteral("freezeSeat"));
    m_freeze->setToolTip(tr("Pause this lab, so that no check runs out of time (F)"));
    head->addLayout(names, 1);
    head->addWidget(m_freeze, 0, Qt::AlignTop);
    m_details->setProperty("card", "true");
    auto* inside = new QVBoxLayout(m_details);
    inside->setContentsMargins(14, 10, 14, 10);
    m_notes->setObjectName(QStringLiteral("seatNotes"));
    inside->addWidget(m_notes);
    column->addLayout(head);
    column->addWidget(m_details);
    column->addWidget(makeHints());
    column->addWidget(makeVerbs());
    column->addStretch(1);
    connect(m_freeze, &QPushButton::clicked, this, [this] { Q_EMIT freezeWanted(m_chosen, !m_areFrozen); });
}

QWidget* SeatPanel::makeHints()
{
    m_help = new QWidget(this);
    auto* column = new QVBoxLayout(m_help);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    auto* title = new QLabel(tr("Send a hint"), m_help);
    title->setProperty("role", "section");
    m_choices = new QVBoxLayout;
    m_choices->setSpacing(2);
    m_hints = new QButtonGroup(this);
    m_own = new QLineEdit(m_help);
    m_own->setObjectName(QStringLiteral("ownHint"));
    m_own->setAccessibleName(tr("A hint in your own words"));
    m_own->setPlaceholderText(tr("In your own words…"));
    m_own->setMaxLength(int(classroom::textBytesMax) / 4);
    auto* about = new QLabel(tr("Costs no points"), m_help);
    about->setProperty("role", "muted");
    m_send = new QPushButton(tr("Send the hint"), m_help);
    m_send->setObjectName(QStringLiteral("sendHint"));
    m_send->setProperty("kind", "primary");
    m_sendStuck = new QPushButton(this);
    m_sendStuck->setObjectName(QStringLiteral("sendHintToStuck"));
    auto* row = new QHBoxLayout;
    row->addWidget(about, 1);
    row->addWidget(m_send);
    column->addWidget(title);
    column->addLayout(m_choices);
    column->addWidget(m_own);
    column->addLayout(row);
    column->addWidget(m_sendStuck, 0, Qt::AlignRight);
    connect(m_own, &QLineEdit::textEdited, this, [this] {
        if (auto* chosen = m_hints->checkedButton()) { // a typed hint overrides the selected one
            m_hints->setExclusive(false);
            chosen->setChecked(false);
            m_hints->setExclusive(true);
        }
    });
    connect(m_own, &QLineEdit::returnPressed, this, &SeatPanel::send);
    connect(m_send, &QPushButton::clicked, this, &SeatPanel::send);
    connect(m_sendStuck, &QPushButton::clicked, this, [this] {
        const auto chosen = m_chosen;
        m_chosen = m_stuckHere;
        send();
        m_chosen = chosen;
    });
    return m_help;
}

QWidget* SeatPanel::makeVerbs()
{
    auto* box = m_verbs = new QWidget(this);
    auto* column = new QVBoxLayout(box);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(12);
    column->addWidget(makeHairline(box));
    m_watch = new QPushButton(tr("Watch the lab"), box);
    m_watch->setObjectName(QStringLiteral("watchSeat"));
    m_watch->setToolTip(tr("Watch this student's lab (W). The student is told."));
    column->addWidget(m_watch, 0, Qt::AlignLeft);
    auto* row = new QHBoxLayout;
    m_begin = new QToolButton(box);
    m_begin->setObjectName(QStringLiteral("sendStep"));
    m_begin->setText(tr("Send to a step…"));
    m_begin->setToolTip(tr("Start the exercise at a certain step. The lab does the steps before it."));
    m_begin->setFocusPolicy(Qt::StrongFocus);
    giveMenu(*m_begin, new QMenu(m_begin));
    m_remove = new QPushButton(tr("Remove"), box);
    m_remove->setObjectName(QStringLiteral("removeSeat"));
    m_remove->setToolTip(tr("Remove this student from the class. The student is told."));
    row->addWidget(m_begin);
    row->addWidget(m_remove);
    row->addStretch(1);
    column->addLayout(row);
    connect(m_watch, &QPushButton::clicked, this, [this] {
        if (m_chosen.size() == 1)
            Q_EMIT watchWanted(m_chosen.front());
    });
    connect(m_remove, &QPushButton::clicked, this, [this] {
        if (m_chosen.size() == 1)
            Q_EMIT removeWanted(m_chosen.front());
    });
    return box;
}

void SeatPanel::setLesson(const Lesson& lesson)
{
    m_lesson = lesson;
    m_step = -2;
    auto* menu = m_begin->menu();
    menu->clear();
    for (int i = 0; i < lesson.steps.size(); ++i) {
        const auto name = QStringLiteral("%1  %2").arg(i + 1).arg(lesson.steps[i].title);
        menu->addAction(shownName(name), this, [this, i] { Q_EMIT stepWanted(m_chosen, i); });
    }
}

void SeatPanel::show(const classroom::Roster& roster, const QList<int>& chosen, Time now)
{
    const auto& seats = roster.seats();
    m_chosen.clear();
    for (const int number : chosen)
        if (seats.contains(number))
            m_chosen.append(number);
    const bool isAny = !m_chosen.isEmpty();
    for (auto* widget : std::initializer_list<QWidget*>{m_freeze, m_help})
        widget->setVisible(isAny);
    m_verbs->setVisible(isAny);
    m_details->setVisible(m_chosen.size() == 1);
    m_remove->setVisible(m_chosen.size() == 1);
    m_watch->setVisible(m_chosen.size() == 1);
    m_watch->setEnabled(m_chosen.size() == 1 && m_chosen.front() != roster.watched());
    if (!isAny) {
        m_name->setText(seats.empty() ? tr("No students yet") : tr("Choose a seat"));
        m_place->setText(seats.empty() ? tr("Students join with the code above.")
                                       : tr("Click a seat to see what the student did and how you can help. Ctrl+click "
                                            "selects several seats."));
        return;
    }
    m_areFrozen = std::ranges::all_of(m_chosen, [&](int number) { return seats.at(number).isFrozen; });
    m_freeze->setText(m_areFrozen ? tr("Resume") : tr("Pause"));
    const auto& first = seats.at(m_chosen.front());
    m_stuckHere.clear();
    for (const auto& [number, seat] : seats)
        if (seat.progress.lab == first.progress.lab && seat.progress.step == first.progress.step &&
            seat.stuckFor(now) > Duration::zero())
            m_stuckHere.append(number);
    m_sendStuck->setVisible(m_stuckHere.size() > 1);
    m_sendStuck->setText(tr("Send it to all %1 students stuck here").arg(m_stuckHere.size()));
    offerHints(first.progress.step);
    if (m_chosen.size() == 1)
        showOne(first, roster.task(), now);
    else
        showSeveral(roster);
}

void SeatPanel::showOne(const classroom::Seat& seat, const classroom::Task& task, Time now)
{
    const auto result = seat.results.find(task.lab);
    const bool isDone = result != seat.results.end() && result->second.progress.isDone();
    const auto& progress = isDone ? result->second.progress : seat.progress;
    const auto taken = isDone ? result->second.workedUntil - result->second.begunAt : seat.timeTaken(now);
    m_name->setText(QStringLiteral("%1  %2").arg(seat.number).arg(shownLine(seat.name)));
    const auto minutes = std::chrono::floor<std::chrono::minutes>(taken).count();
    m_place->setText(progress.isDone() ? tr("done, %1 points, %2 min").arg(progress.points).arg(minutes)
                                       : tr("step %1 of %2, %3 points, %4 min")
                                             .arg(std::max(0, progress.step) + 1)
                                             .arg(progress.steps)
                                             .arg(progress.points)
                                             .arg(minutes));
    if (const auto hindrance = hindranceText(seat, task, now); !isDone && !hindrance.isEmpty())
        m_place->setText(tr("has not opened the exercise: %1").arg(hindrance));
    QStringList lines;
    const auto count = std::min<std::size_t>(notesShown, seat.notes.size());
    for (auto note = seat.notes.end() - std::ptrdiff_t(count); note != seat.notes.end(); ++note)
        lines << clockTime(note->at) + QStringLiteral("  ") + noteText(*note, m_lessons);
    m_notes->setText(lines.join(u'\n'));
}

void SeatPanel::showSeveral(const classroom::Roster& roster)
{
    QStringList names;
    for (const int number : std::as_const(m_chosen))
        names << shownLine(roster.seats().at(number).name);
    m_name->setText(tr("%1 seats").arg(m_chosen.size()));
    m_place->setText(names.join(QStringLiteral(", ")));
}

/// Lists the exercise's predefined hints for `step`.
void SeatPanel::offerHints(int step)
{
    if (step == m_step)
        return;
    m_step = step;
    const auto old = m_hints->buttons();
    for (auto* button : old) {
        m_hints->removeButton(button);
        button->deleteLater();
        button->hide();
    }
    const auto hints = m_lesson.steps.value(step).hints;
    for (const auto& hint : hints) {
        auto* choice = new ChoiceButton(hint, m_help);
        m_hints->addButton(choice);
        m_choices->addWidget(choice);
        choice->show();
    }
    if (!m_hints->buttons().isEmpty())
        m_hints->buttons().constFirst()->setChecked(m_own->text().isEmpty());
}

void SeatPanel::send()
{
    const auto* chosen = m_hints->checkedButton();
    const auto text = chosen ? chosen->text() : m_own->text().trimmed();
    if (text.isEmpty())
        return m_own->setFocus();
    Q_EMIT hintWanted(m_chosen, text);
    m_own->clear();
}

void SeatPanel::focusHint()
{
    if (m_help->isVisible())
        m_own->setFocus(Qt::ShortcutFocusReason);
}

} // namespace halab::app

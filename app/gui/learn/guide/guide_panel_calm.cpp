// The calm view of the guide: one step at a time, and the result at the end as if it were one more. What came of a step
// stays until the student goes on, or makes a mistake in the next one.

#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/finish_card.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/learn/guide/help_buttons.h"
#include "gui/learn/guide/notices.h"
#include "gui/learn/guide/production_card.h"
#include "gui/learn/guide/step_bar.h"
#include "gui/learn/guide/step_card.h"
#include "gui/learn/guide/step_numbers.h"

#include <QAbstractSpinBox>
#include <QGuiApplication>
#include <QPushButton>
#include <QVBoxLayout>

#include <utility>

namespace halab::app {

namespace {

constexpr int calmMargin = 18; ///< of all that stands in the pane
constexpr int frame = 2; ///< around a card, also where nothing of it is seen

} // namespace

QWidget* GuidePanel::makeNext()
{
    m_next = new QPushButton(this);
    m_next->setObjectName(QStringLiteral("nextStep"));
    m_next->setProperty("kind", "primary");
    m_next->hide();
    connect(m_next, &QPushButton::pressed, this,
        [this] { m_isNextByMouse = QGuiApplication::mouseButtons() != Qt::NoButton; });
    connect(m_next, &QPushButton::clicked, this, &GuidePanel::goOn);
    return m_next;
}

void GuidePanel::setCalm(bool isCalm)
{
    if (std::exchange(m_isCalm, isCalm) == isCalm)
        return;
    m_read = -1;
    if (m_isFinished)
        m_kept = -1; // the other view has shown the result
    for (auto* card : std::as_const(m_cards))
        card->setCalm(isCalm);
    const int beside = isCalm ? calmMargin - frame : 12;
    m_column->setContentsMargins(beside, isCalm ? 18 : 2, beside, 12);
    m_help->setSteady(isCalm);
    m_production->setFoldable(isCalm);
    // The end stands above the step that led to it.
    int place = 0;
    for (QWidget* end : std::initializer_list<QWidget*>{m_lastWindow, m_finish}) {
        m_column->removeWidget(end);
        m_column->insertWidget(isCalm ? place++ : m_column->indexOf(m_translation), end);
    }
    arrangeSteps();
    arrangeFoot();
}

/// How far the lab is; the result is one more step.
int GuidePanel::reached() const { return m_isFinished ? int(m_cards.size()) : m_current; }

int GuidePanel::shownStep() const { return m_read >= 0 ? m_read : m_kept >= 0 ? m_kept : m_current; }

void GuidePanel::arrangeSteps()
{
    if (m_isCalm)
        return arrangeOneStep();
    m_next->hide();
    m_finish->setVisible(m_isFinished);
    m_help->setWaiting(m_isResuming || m_current < 0); // not for what the calm view waited for
    m_numbers->arrange(m_isSmall);
}

void GuidePanel::arrangeOneStep()
{
    m_numbers->hide();
    if (m_isResuming || (m_current >= 0 && m_kept >= m_current))
        m_kept = -1; // nobody reads what the lab plays, or what is to be done once more
    const int shown = m_isResuming ? -1 : shownStep();
    for (int i = 0; i < int(m_cards.size()); ++i) {
        m_cards[i]->setOpen(i == shown && m_cards[i]->isDone());
        m_cards[i]->setVisible(i == shown);
    }
    m_finish->setVisible(m_isFinished && shown < 0);
    m_steps->setShown(shown, m_kept >= 0 ? m_kept + 1 : -1);
    Q_EMIT stepRead(shown == m_current ? -1 : shown);
    Q_EMIT stepShown(shown < 0 && m_isFinished ? int(m_cards.size()) : shown);
    arrangeNext();
}

/// The buttons for who is stuck stay where they are, and wait meanwhile: they are about the current step.
void GuidePanel::arrangeNext()
{
    const bool isBack = m_read >= 0;
    const bool isNeeded = isBack || (m_kept >= 0 && (reached() >= 0 || m_kept + 1 < passed()));
    const int next = !isBack ? m_kept + 1 : m_kept >= 0 ? m_kept : passed();
    const bool isResult = next == int(m_cards.size());
    m_next->setText(!isBack ? (isResult ? tr("Show the result") : tr("Next step"))
            : isResult      ? tr("Back to the result")
                            : tr("Back to step %1").arg(next + 1));
    m_help->setWaiting(isNeeded || m_isResuming || m_current < 0);
    if (isNeeded == !m_next->isHidden())
        return;
    const bool hadFocus = m_next->hasFocus();
    m_next->setVisible(isNeeded);
    if (hadFocus)
        focusWork();
}

/// The keyboard finds the first control of the step. For the mouse it would only make "Hint" look like the thing to do.
void GuidePanel::focusWork()
{
    auto* card = currentCard();
    if (!m_isNextByMouse || !card)
        focusCurrent();
    else if (auto* control = card->firstControl()) {
        control->setFocus(Qt::OtherFocusReason);
        if (auto* number = qobject_cast<QAbstractSpinBox*>(control))
            number->selectAll(); // what is typed replaces it
    } else
        Q_EMIT pictureWanted();
}

void GuidePanel::read(int step)
{
    m_read = step == m_current || step == m_kept ? -1 : step;
    if (step > m_kept) // what was not read yet still waits behind an earlier one
        m_kept = -1;
    arrangeSteps();
    if (m_read >= 0)
        reveal(m_cards[m_read]);
}

/// To the next step that was not read yet: some pass by themselves while somebody reads.
void GuidePanel::goOn()
{
    if (std::exchange(m_read, -1) < 0)
        m_kept = m_kept >= 0 && m_kept + 1 < passed() ? m_kept + 1 : -1;
    arrangeSteps();
    if (const int shown = shownStep(); shown >= 0)
        reveal(m_cards[shown]);
    else
        reveal(m_finish);
}

} // namespace halab::app

// The calm view of GuidePanel, which shows one step at a time and treats the result as an extra step. A finished step
// stays on screen until the student continues or makes a mistake in the next step.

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

constexpr int calmMargin = 18; ///< side margin of the panel's content, in pixels
constexpr int frame = 2; ///< takes up space even when it is invisible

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
        m_kept = -1; // the full view has already shown the result
    for (auto* card : std::as_const(m_cards))
        card->setCalm(isCalm);
    const int beside = isCalm ? calmMargin - frame : 12;
    m_column->setContentsMargins(beside, isCalm ? 18 : 2, beside, 12);
    m_help->setSteady(isCalm);
    m_production->setFoldable(isCalm);
    // The calm view puts the countdown and the result above the last step.
    int place = 0;
    for (QWidget* end : std::initializer_list<QWidget*>{m_lastWindow, m_finish}) {
        m_column->removeWidget(end);
        m_column->insertWidget(isCalm ? place++ : m_column->indexOf(m_translation), end);
    }
    arrangeSteps();
    arrangeFoot();
}

/// Returns the index of the current step, or the number of steps once the result is available.
int GuidePanel::reached() const { return m_isFinished ? int(m_cards.size()) : m_current; }

int GuidePanel::shownStep() const { return m_read >= 0 ? m_read : m_kept >= 0 ? m_kept : m_current; }

void GuidePanel::arrangeSteps()
{
    if (m_isCalm)
        return arrangeOneStep();
    m_next->hide();
    m_finish->setVisible(m_isFinished);
    m_help->setWaiting(m_isResuming || m_current < 0); // overrides what the calm view has set
    m_numbers->arrange(m_isSmall);
}

void GuidePanel::arrangeOneStep()
{
    m_numbers->hide();
    if (m_isResuming || (m_current >= 0 && m_kept >= m_current))
        m_kept = -1; // don't hold a step that is being replayed or retried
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

/// Also suspends the help buttons while a finished step is shown, because they apply to the current step.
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

/// Focuses the first control of the step. After a mouse click, it skips the help buttons, since a focused "Hint" would
/// look like the expected action.
void GuidePanel::focusWork()
{
    auto* card = currentCard();
    if (!m_isNextByMouse || !card)
        focusCurrent();
    else if (auto* control = card->firstControl()) {
        control->setFocus(Qt::OtherFocusReason);
        if (auto* number = qobject_cast<QAbstractSpinBox*>(control))
            number->selectAll(); // so that typing replaces the value
    } else
        Q_EMIT pictureWanted();
}

void GuidePanel::read(int step)
{
    m_read = step == m_current || step == m_kept ? -1 : step;
    if (step > m_kept) // reviewing an earlier step keeps the unread one held
        m_kept = -1;
    arrangeSteps();
    if (m_read >= 0)
        reveal(m_cards[m_read]);
}

/// Shows the next unread step. Steps can complete on their own while the student is reading.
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

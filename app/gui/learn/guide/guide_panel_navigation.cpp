// The part of GuidePanel that decides which step is on screen. The result counts as an extra step. A finished step
// stays on screen until the student continues or makes a mistake in the next step.

#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/finish_card.h"
#include "gui/learn/guide/guide_notices.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/learn/guide/help_buttons.h"
#include "gui/learn/guide/step_bar.h"
#include "gui/learn/guide/step_card.h"

#include <QAbstractSpinBox>
#include <QGuiApplication>
#include <QPushButton>
#include <QRadioButton>
#include <QVBoxLayout>

#include <utility>

namespace halab::app {

QWidget* GuidePanel::makeNextStepButton()
{
    m_nextStepButton = new QPushButton(this);
    m_nextStepButton->setObjectName(QStringLiteral("nextStep"));
    m_nextStepButton->setProperty("kind", "primary");
    m_nextStepButton->hide();
    connect(m_nextStepButton, &QPushButton::pressed, this,
        [this] { m_wasNextPressedByMouse = QGuiApplication::mouseButtons() != Qt::NoButton; });
    connect(m_nextStepButton, &QPushButton::clicked, this, &GuidePanel::advanceShownStep);
    return m_nextStepButton;
}

/// Returns the index of the current step. If the exercise is finished, returns the number of steps.
int GuidePanel::reachedStep() const { return m_isFinished ? int(m_cards.size()) : m_currentStep; }

int GuidePanel::shownStep() const
{
    return m_reviewedStep >= 0 ? m_reviewedStep : m_heldStep >= 0 ? m_heldStep : m_currentStep;
}

void GuidePanel::updateStepVisibility()
{
    if (m_isResuming || (m_currentStep >= 0 && m_heldStep >= m_currentStep))
        m_heldStep = -1; // don't hold a step that is being replayed or retried
    const int shown = m_isResuming ? -1 : shownStep();
    for (int i = 0; i < int(m_cards.size()); ++i) {
        m_cards[i]->setExpanded(i == shown && m_cards[i]->isDone());
        m_cards[i]->setVisible(i == shown);
    }
    m_finishCard->setVisible(m_isFinished && shown < 0);
    m_stepBar->setShown(shown, m_heldStep >= 0 ? m_heldStep + 1 : -1);
    Q_EMIT finishedStepShown(shown == m_currentStep ? -1 : shown);
    Q_EMIT stepShown(shown < 0 && m_isFinished ? int(m_cards.size()) : shown);
    updateNextStepButton();
}

/// Updates the text and visibility of the "Next step" button. Also disables the help buttons while a finished step is
/// shown, because they apply to the current step.
void GuidePanel::updateNextStepButton()
{
    const bool isReviewing = m_reviewedStep >= 0;
    const bool isNeeded =
        isReviewing || (m_heldStep >= 0 && (reachedStep() >= 0 || m_heldStep + 1 < completedStepCount()));
    const int next = !isReviewing ? m_heldStep + 1 : m_heldStep >= 0 ? m_heldStep : completedStepCount();
    const bool isResult = next == int(m_cards.size());
    m_nextStepButton->setText(!isReviewing ? (isResult ? tr("Show the result") : tr("Next step"))
            : isResult                     ? tr("Back to the result")
                                           : tr("Back to step %1").arg(next + 1));
    m_helpButtons->setSuspended(isNeeded || m_isResuming || m_currentStep < 0);
    if (isNeeded == !m_nextStepButton->isHidden())
        return;
    const bool hadFocus = m_nextStepButton->hasFocus();
    m_nextStepButton->setVisible(isNeeded);
    if (hadFocus)
        focusAfterAdvance();
}

/// Moves the keyboard focus into the current step when the "Next step" button disappears. If the button was clicked
/// with the mouse and the step has no controls, focuses the topology view instead. Otherwise the "Hint" button would
/// get the focus and look like the expected action. The same applies to a choice, which would look chosen.
void GuidePanel::focusAfterAdvance()
{
    auto* card = currentCard();
    if (!m_wasNextPressedByMouse || !card)
        focusCurrent();
    else if (auto* control = card->firstControl(); control && !qobject_cast<QRadioButton*>(control)) {
        control->setFocus(Qt::OtherFocusReason);
        if (auto* spinBox = qobject_cast<QAbstractSpinBox*>(control))
            spinBox->selectAll(); // so that typing replaces the value
    } else
        Q_EMIT topologyFocusRequested();
}

void GuidePanel::reviewStep(int step)
{
    if (step < 0 || step >= int(m_cards.size()) || (step != m_currentStep && !m_cards[step]->isDone()))
        return;
    m_reviewedStep = step == m_currentStep || step == m_heldStep ? -1 : step;
    // When the student reviews an earlier step, keep m_heldStep, so that they can return to that unread step.
    if (step > m_heldStep)
        m_heldStep = -1;
    updateStepVisibility();
    if (m_reviewedStep >= 0)
        keepInView(m_cards[m_reviewedStep]);
}

/// Handles the "Next step" button. If the student is reviewing an earlier step, returns to the step shown before.
/// Otherwise shows the next unread step. That step may already be finished, because steps can complete while the
/// student is reading.
void GuidePanel::advanceShownStep()
{
    if (std::exchange(m_reviewedStep, -1) < 0)
        m_heldStep = m_heldStep >= 0 && m_heldStep + 1 < completedStepCount() ? m_heldStep + 1 : -1;
    updateStepVisibility();
    if (const int shown = shownStep(); shown >= 0)
        keepInView(m_cards[shown]);
    else
        keepInView(m_finishCard);
}

} // namespace halab::app

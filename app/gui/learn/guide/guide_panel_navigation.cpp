// The part of GuidePanel that shows the step which GuideNavigation has chosen, and the button that leaves it.

#include "gui/kit/platform/frame.h"
#include "gui/kit/widgets/layout_flush.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/browser_way_card.h"
#include "gui/learn/guide/command_card.h"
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
#include <QScrollArea>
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

void GuidePanel::updateStepVisibility()
{
    const int shown = m_navigation.shownStep();
    const bool isFinished = m_navigation.progress().isFinished;
    for (int i = 0; i < int(m_cards.size()); ++i) {
        m_cards[i]->setExpanded(i == shown && m_cards[i]->isDone());
        m_cards[i]->setVisible(i == shown);
    }
    m_finishCard->setVisible(isFinished && shown < 0);
    const bool isOpenStep = shown >= 0 && shown < m_cards.size() && !m_cards[shown]->isDone();
    m_browserCard->setWay(isOpenStep ? m_cards[shown]->step().browser : lab::BrowserWayView());
    updateCommandCards();
    m_stepBar->setShown(shown, m_navigation.firstUnseenStep());
    Q_EMIT finishedStepShown(shown == currentStep() ? -1 : shown);
    Q_EMIT stepShown(shown < 0 && isFinished ? int(m_cards.size()) : shown);
    updateNextStepButton();
}

void GuidePanel::setCommandsVisible(bool visible)
{
    if (std::exchange(m_showsCommands, visible) != visible)
        updateCommandCards();
}

void GuidePanel::updateCommandCards()
{
    const int shown = m_showsCommands && !isEmbedded() ? m_navigation.shownStep() : -1;
    const auto* step = shown >= 0 && shown < m_cards.size() ? &m_cards[shown]->step() : nullptr;
    m_tryCard->show(step ? step->tryCommand : "", step ? step->tryLook : "");
    m_productionCard->show(step && shown == currentStep() ? step->productionCommand : "");
    if (std::exchange(m_tryCardStep, shown) == shown)
        return;
    m_tryCard->setOpenByDefault(true);
    QMetaObject::invokeMethod(this, &GuidePanel::closeCutTryCard, Qt::QueuedConnection);
}

/// Closes "Try it" in a lab with a calm view if the panel's edge would cut it.
void GuidePanel::closeCutTryCard()
{
    if (!hasCalmView() || !m_tryCard->isVisible())
        return;
    flushLayoutRequests();
    if (m_tryCard->geometry().bottom() >= m_scroll->viewport()->height())
        m_tryCard->setOpenByDefault(false);
}

/// Updates the text and visibility of the "Next step" button. Also disables the help buttons while a finished step is
/// shown, because they apply to the current step.
void GuidePanel::updateNextStepButton()
{
    const auto destination = m_navigation.destination();
    const bool isNeeded = destination.has_value();
    const bool isResult = isNeeded && destination->step == int(m_cards.size());
    if (isNeeded && destination->isReturn)
        m_nextStepButton->setText(
            isResult ? tr("Back to the result") : tr("Back to step %1").arg(destination->step + 1));
    else
        m_nextStepButton->setText(isResult ? tr("Show the result") : tr("Next step"));
    m_helpButtons->setSuspended(isNeeded || m_navigation.isReplaying() || currentStep() < 0);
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
    if (step < 0 || step >= int(m_cards.size()) || (step != currentStep() && !m_cards[step]->isDone()))
        return;
    m_navigation.onStepOpened(step);
    updateStepVisibility();
    if (m_navigation.isReviewing())
        keepInView(m_cards[step]);
}

void GuidePanel::advanceShownStep()
{
    m_navigation.onNext();
    updateStepVisibility();
    if (const int shown = m_navigation.shownStep(); shown >= 0)
        keepInView(m_cards[shown]);
    else
        keepInView(m_finishCard);
}

} // namespace halab::app

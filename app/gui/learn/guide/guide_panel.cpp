#include "gui/learn/guide/guide_panel.h"

#include "gui/kit/platform/frame.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/layout_flush.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/glossary_links.h"
#include "gui/kit/widgets/text/markup.h"
#include "gui/kit/widgets/text/term_label.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/learn/guide/browser_way_card.h"
#include "gui/learn/guide/command_card.h"
#include "gui/learn/guide/finish_card.h"
#include "gui/learn/guide/guide_notices.h"
#include "gui/learn/guide/help_buttons.h"
#include "gui/learn/guide/incident_footer.h"
#include "gui/learn/guide/slider_box.h"
#include "gui/learn/guide/step_bar.h"
#include "gui/learn/guide/step_card.h"
#include "gui/learn/guide/step_help.h"

#include <QApplication>
#include <QHBoxLayout>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

/// Below this panel height in pixels, the command cards use their compact layout.
constexpr int shortPanelHeight = 600;
/// A panel with fewer lines of text has no room for an incident's pager.
constexpr int pagerPanelHeightEm = 32;

/// A layout for one widget, whose margins vanish when the widget is hidden. A plain layout would keep them.
class CollapsingMarginLayout : public QHBoxLayout {
public:
    CollapsingMarginLayout(QWidget* widget, const QMargins& margins)
    {
        setContentsMargins(margins);
        addWidget(widget);
    }
    QSize sizeHint() const override { return isEmpty() ? QSize(0, 0) : QHBoxLayout::sizeHint(); }
    QSize minimumSize() const override { return isEmpty() ? QSize(0, 0) : QHBoxLayout::minimumSize(); }
};

} // namespace

GuidePanel::GuidePanel(QWidget* parent)
    : QFrame(parent)
{
    setObjectName(QStringLiteral("guidePanel"));
    setAccessibleName(tr("Guide"));
    auto* outer = makeTightColumn(this);
    m_stepBar = new StepBar(this);
    m_stepBar->hide();
    connect(m_stepBar, &StepBar::stepClicked, this, &GuidePanel::reviewStep);
    outer->addWidget(makeStepsArea(), 1);
    // While the steps scroll, this line separates their cut-off text from the cards below.
    auto* scrollEdge = makeHairline(this);
    scrollEdge->hide();
    connect(m_scroll->verticalScrollBar(), &QScrollBar::rangeChanged, scrollEdge,
        [scrollEdge](int /*min*/, int max) { scrollEdge->setVisible(max > 0); });
    outer->addWidget(scrollEdge);
    m_incidentFooter = new IncidentFooter(this);
    connect(m_incidentFooter, &IncidentFooter::playRequested, this, &GuidePanel::playRequested);
    outer->addWidget(m_incidentFooter);

    m_tryCard = new CommandCard({.name = QStringLiteral("tryIt"),
                                    .title = tr("Try it"),
                                    .introduction = tr("The sockets are real. Run this in a terminal:"),
                                    .isInitiallyOpen = true},
        this);
    m_productionCard = new CommandCard({.name = QStringLiteral("production"),
                                           .title = tr("In production"),
                                           .introduction = tr("A related command for your own cluster:")},
        this);
    m_browserCard = new BrowserWayCard(this);
    m_column->addWidget(m_browserCard);
    m_column->addWidget(m_tryCard); // it scrolls with the step, so that it covers no choice
    connect(m_tryCard, &CommandCard::openedByUser, this, [this] { keepInView(m_tryCard); });
    connect(m_scroll->verticalScrollBar(), &QScrollBar::rangeChanged, this, &GuidePanel::closeCutTryCard,
        Qt::QueuedConnection);
    outer->addLayout(new CollapsingMarginLayout(m_productionCard, {12, 6, 12, 6}));
    m_pausedNote = makePlainLabel(tr("The lab waits until you go on."), "muted", this);
    m_pausedNote->setObjectName(QStringLiteral("timeWaits"));
    m_pausedNote->hide();
    outer->addLayout(new CollapsingMarginLayout(m_pausedNote, {18, 4, 18, 0}));
    outer->addLayout(new CollapsingMarginLayout(makeNextStepButton(), {18, 4, 18, 10}));
    (isEmbedded() ? m_column : outer)->addWidget(makeFooter()); // an embedded frame is short, so its footer scrolls
}

void GuidePanel::clear()
{
    m_structureKey.clear();
    m_stepBar->clear();
    qDeleteAll(m_cards);
    m_cards.clear();
    m_navigation = {};
    m_nextStepButton->hide();
    m_finishCard->hide();
    m_incidentFooter->showGuide({});
    m_finalCountdown->hide();
    m_browserCard->hide();
    m_tryCard->hide();
    m_productionCard->hide();
    m_notices->showStarting();
    m_scrollTarget.clear();
    updateFooter();
}

void GuidePanel::showNotRunning()
{
    clear();
    m_notices->showProblem(tr("The lab is not running. The reason is shown next to this panel."));
}

void GuidePanel::setNextExercise(const QString& title) { m_finishCard->setNextExercise(title); }

void GuidePanel::setTrackEnding(const QString& text) { m_finishCard->setTrackEnding(text); }

void GuidePanel::rebuild(const lab::GuideView& guide)
{
    m_stepBar->clear();
    qDeleteAll(m_cards);
    m_cards.clear();
    m_navigation = {};
    int number = 1;
    QSet<int> explained;
    for (const auto& step : guide.steps) {
        auto* card = new StepCard(number++, step, m_content);
        const auto terms = findGlossaryTerms(labTextAsHtml(step.text));
        card->setTerms(terms - explained);
        explained += terms;
        connect(card, &StepCard::solveRequested, this, &GuidePanel::solveRequested);
        connect(card, &StepCard::undoRequested, this, &GuidePanel::undoRequested);
        connect(card, &StepCard::watchTrialRequested, this,
            [this, index = int(m_cards.size())](int trial) { Q_EMIT watchTrialRequested(index, trial); });
        connect(card, &StepCard::playRequested, this, &GuidePanel::playRequested);
        connect(card, &StepCard::answered, this, &GuidePanel::answered);
        connect(card, &StepCard::chartRequested, this, &GuidePanel::chartRequested);
        connect(card, &StepCard::configLocationRequested, this, &GuidePanel::configLocationRequested);
        connect(card, &StepCard::showEventRequested, this, &GuidePanel::showEventRequested);
        connect(card, &StepCard::scrollIntoViewRequested, this, &GuidePanel::keepInView);
        connect(card, &StepCard::focusMoveRequested, m_nextStepButton, [this] {
            m_nextStepButton->show();
            m_nextStepButton->setFocus(Qt::OtherFocusReason);
        });
        connect(card->help(), &StepHelp::confirmationClosed, m_helpButtons, &HelpButtons::focusSolve);
        if (card->slider())
            connect(card->slider(), &SliderBox::valueChosen, this,
                [this, index = int(m_cards.size())](int value) { Q_EMIT sliderMoved(index, value); });
        m_column->insertWidget(m_column->indexOf(m_notices) + number - 1, card);
        m_cards << card;
        for (const auto* label : card->findChildren<TermLabel*>())
            connect(label, &TermLabel::nameActivated, this, &GuidePanel::nodeRequested);
    }
    m_tryCardStep = -1;
    updateNodeLinks();
    m_finishCard->setExplainedTerms(explained);
    m_helpButtons->setIncident(guide.incident.has_value());
}

bool GuidePanel::hasCalmView() const { return !m_cards.isEmpty() && m_cards.first()->step().stage.calm; }

void GuidePanel::setLinkedNodes(const QStringList& nodes)
{
    if (std::exchange(m_linkedNodes, nodes) != nodes)
        updateNodeLinks();
}

void GuidePanel::updateNodeLinks()
{
    for (const auto* card : std::as_const(m_cards))
        for (auto* label : card->findChildren<TermLabel*>())
            label->setLinkedNames(m_linkedNodes, hasCalmView());
}

void GuidePanel::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    for (auto* card : {m_tryCard, m_productionCard})
        card->setCompact(height() < shortPanelHeight);
    m_incidentFooter->setCompact(height() < pagerPanelHeightEm * Theme::letter());
}

/// Shows the help buttons until the exercise is finished.
void GuidePanel::updateFooter()
{
    const bool isNeeded = !m_cards.isEmpty() && !m_navigation.progress().isFinished;
    if (!isNeeded && m_footer->isAncestorOf(QApplication::focusWidget()))
        focusCurrent(); // before hiding, or Qt would pick the next focus widget
    m_footer->setVisible(isNeeded);
}

StepCard* GuidePanel::currentCard() const
{
    return currentStep() >= 0 && currentStep() < m_cards.size() ? m_cards[currentStep()] : nullptr;
}

bool GuidePanel::focusCurrent()
{
    QWidget* control = nullptr;
    if (m_nextStepButton->isVisible())
        control = m_nextStepButton;
    else if (m_incidentFooter->firstControl() != nullptr)
        control = m_incidentFooter->firstControl();
    else if (auto* card = currentCard())
        control = card->firstControl() ? card->firstControl() : m_helpButtons->firstControl();
    else if (m_finishCard->isVisible())
        control = m_finishCard->firstControl();
    if (!control)
        return false;
    control->setFocus(Qt::TabFocusReason);
    if (m_content->isAncestorOf(control))
        m_scroll->ensureWidgetVisible(control, 0, 24);
    return true;
}

void GuidePanel::askToSolve()
{
    if (m_hasOpenIncident)
        return Q_EMIT giveUpRequested();
    while (m_nextStepButton->isVisible())
        advanceShownStep();
    if (auto* card = currentCard())
        card->help()->askToSolve();
}

void GuidePanel::show(const lab::GuideView& guide)
{
    const bool hadFocus = isAncestorOf(QApplication::focusWidget());
    QString structure = QString::fromStdString(guide.labId);
    for (const auto& step : guide.steps)
        structure += u'\n' + QString::fromStdString(step.id + ' ' + std::to_string(step.checks.size()));
    const bool isRebuilt = structure != m_structureKey;
    if (isRebuilt) {
        m_structureKey = structure;
        rebuild(guide);
    }
    for (qsizetype i = 0; i < m_cards.size(); ++i)
        m_cards[i]->show(guide.steps[std::size_t(i)], guide);
    const int previousStep = currentStep();
    m_navigation.onProgress(guideProgressOf(guide));
    m_hasOpenIncident = guide.hasOpenIncident();
    m_notices->setShowsCurrentStep(m_navigation.shownStep() == guide.currentStep);
    m_notices->show(guide);
    const bool hadCountdown = !m_finalCountdown->isHidden(), wasFinished = !m_finishCard->isHidden();
    m_finalCountdown->show(guide);
    m_finishCard->show(guide);
    m_incidentFooter->showGuide(guide);
    const bool hasStep = guide.ready && guide.currentStep >= 0 && guide.currentStep < int(guide.steps.size());
    m_translationCredit->setText(sanitizeText(guide.translationNote));
    m_translationCredit->setVisible(!guide.translationNote.empty());
    if (auto* card = currentCard(); card != nullptr && currentStep() != previousStep)
        keepInView(card);
    if (hasStep)
        m_helpButtons->show(guide.steps[std::size_t(guide.currentStep)], guide.mode != lab::LabMode::Student);
    m_stepBar->show(guide);
    updateStepVisibility();
    updateFooter();
    if (guide.incident && hadFocus && (isRebuilt || guide.finished != wasFinished))
        focusCurrent(); // the focused control has gone
    // Do this last, so that it overrides the scroll request of the step that has just expanded.
    if (!wasFinished && !m_finishCard->isHidden())
        keepInView(m_finishCard);
    else if (!hadCountdown && !m_finalCountdown->isHidden())
        keepInView(m_finalCountdown);
}

void GuidePanel::showSliderOutcome(int step, const QString& text)
{
    for (int i = 0; i < int(m_cards.size()); ++i) {
        if (auto* slider = m_cards[i]->slider())
            slider->showOutcome(i == step ? text : QString());
    }
}

void GuidePanel::setPausedNoteVisible(bool visible) { m_pausedNote->setVisible(visible); }

void GuidePanel::showDraftFindings(const std::optional<std::vector<lab::LintFinding>>& findings) const
{
    if (auto* card = currentCard())
        card->showDraftFindings(findings);
}

/// Scrolls to `widget` and keeps it visible while it grows or the content above it collapses.
void GuidePanel::keepInView(QWidget* widget)
{
    m_scrollTarget = widget;
    scheduleScrollToTarget();
}

/// Queues a call of scrollToTarget(), so that it runs after the layout has been updated.
void GuidePanel::scheduleScrollToTarget()
{
    if (m_scrollTarget && !std::exchange(m_isScrollScheduled, true))
        QMetaObject::invokeMethod(this, &GuidePanel::scrollToTarget, Qt::QueuedConnection);
}

void GuidePanel::clearScrollTarget() { m_scrollTarget.clear(); }

/// Scrolls m_scrollTarget into view. If the target is taller than the viewport, shows its top. A focused control inside
/// the target always stays visible.
void GuidePanel::scrollToTarget()
{
    m_isScrollScheduled = false;
    if (!m_scrollTarget || !m_content->isAncestorOf(m_scrollTarget) || !m_scrollTarget->isVisibleTo(m_content))
        return;
    flushLayoutRequests();
    constexpr int margin = 12;
    const int top = m_scrollTarget->mapTo(m_content, QPoint()).y() - margin;
    const int bottom = top + m_scrollTarget->height() + 2 * margin;
    auto* bar = m_scroll->verticalScrollBar();
    const int viewportHeight = m_scroll->viewport()->height();
    int value = std::min(std::max(bar->value(), bottom - viewportHeight), top);
    if (const auto* focus = QApplication::focusWidget(); focus && m_scrollTarget->isAncestorOf(focus)) {
        const int focusY = focus->mapTo(m_content, QPoint()).y(); // keep the focused control visible
        value = std::max(std::min(value, focusY), focusY + focus->height() - viewportHeight);
    }
    bar->setValue(value);
}

} // namespace halab::app

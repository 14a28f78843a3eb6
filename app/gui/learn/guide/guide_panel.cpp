#include "gui/learn/guide/guide_panel.h"

#include "gui/kit/platform/frame.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/markup.h"
#include "gui/kit/widgets/score_bar.h"
#include "gui/kit/widgets/settled_layout.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/term_marks.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/finish_card.h"
#include "gui/learn/guide/help_buttons.h"
#include "gui/learn/guide/notices.h"
#include "gui/learn/guide/production_card.h"
#include "gui/learn/guide/slider_box.h"
#include "gui/learn/guide/step_bar.h"
#include "gui/learn/guide/step_card.h"
#include "gui/learn/guide/step_help.h"
#include "gui/learn/guide/step_numbers.h"

#include <QApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

/// Below this panel height in pixels, the production card uses less space.
constexpr int lowWindow = 600;

/// Returns true if the student has started working on the step, or the lab is playing it.
bool hasBegun(const lab::GuideView& guide, const lab::StepView& step)
{
    const auto isTouched = [&](const lab::CheckView& check) {
        return (step.kind == "do" && check.running) ||
            std::ranges::any_of(check.questions, [](const auto& question) { return !question.answer.empty(); });
    };
    return guide.mode != lab::LabMode::Student || std::ranges::any_of(step.checks, isTouched) ||
        std::ranges::any_of(step.hints, &lab::HintView::shown);
}

bool hasGoneWrong(const lab::StepView& step)
{
    const auto hasFailed = [](const lab::CheckView& check) { return check.verdict == lab::Verdict::Fail; };
    return !step.wrongWays.empty() || std::ranges::any_of(step.checks, hasFailed);
}

bool isHelp(const QWidget* widget)
{
    while (widget && !qobject_cast<const HelpButtons*>(widget))
        widget = widget->parentWidget();
    return widget;
}

/// A layout for one widget, whose margins vanish when the widget is hidden. A plain layout would keep them.
class RowOfOne : public QHBoxLayout {
public:
    RowOfOne(QWidget* widget, const QMargins& margins)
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
    auto* outer = new QVBoxLayout(this);
    outer->setContentsMargins(0, 0, 0, 0);
    outer->setSpacing(0);
    m_heading = new QLabel(tr("GUIDE"), this);
    m_heading->setProperty("role", "section");
    m_heading->setFont(Theme::font(0.82, QFont::DemiBold));
    m_headScore = new QLabel(this);
    m_headScore->setFont(Theme::font(1.0, QFont::DemiBold));
    m_headScore->hide();
    m_head = new QWidget(this);
    auto* headingRow = new QHBoxLayout(m_head);
    headingRow->setContentsMargins(16, 14, 16, 6);
    headingRow->setSpacing(12);
    headingRow->addWidget(m_heading);
    m_numbers = new StepNumbers(m_head);
    headingRow->addWidget(m_numbers, 1);
    headingRow->addStretch();
    headingRow->addWidget(m_headScore, 0, Qt::AlignTop);
    outer->addWidget(m_head);
    m_steps = new StepBar(this);
    m_steps->hide();
    connect(m_steps, &StepBar::chosen, this, &GuidePanel::read);
    outer->addWidget(makeSteps(), 1);

    m_production = new ProductionCard(this);
    outer->addLayout(new RowOfOne(m_production, {12, 6, 12, 6}));
    m_timeWaits = new WrapLabel(this);
    m_timeWaits->setObjectName(QStringLiteral("timeWaits"));
    m_timeWaits->setProperty("role", "muted");
    m_timeWaits->setText(tr("The lab waits until you go on."));
    m_timeWaits->hide();
    outer->addLayout(new RowOfOne(m_timeWaits, {18, 4, 18, 0}));
    outer->addLayout(new RowOfOne(makeNext(), {18, 4, 18, 10}));
    outer->addWidget(makeScore());
    (isEmbedded() ? m_column : outer)->addWidget(makeFoot()); // an embedded frame is short, so its footer scrolls
}

void GuidePanel::clear()
{
    m_structure.clear();
    m_numbers->begin({});
    m_numbers->hide();
    m_steps->clear();
    qDeleteAll(m_cards);
    m_cards.clear();
    m_current = -2;
    m_kept = m_read = -1;
    m_isResuming = m_isFinished = false;
    m_next->hide();
    m_finish->hide();
    m_lastWindow->hide();
    m_production->hide();
    m_notices->showStarting();
    m_score->clear();
    m_headScore->clear();
    m_scoreBar->set(0, QStringLiteral("accent"));
    m_revealed.clear();
    arrangeFoot();
}

void GuidePanel::showNothing()
{
    clear();
    m_notices->showProblem(tr("The lab is not running. The reason is shown next to this panel."));
    m_scoreRow->hide();
}

void GuidePanel::setNext(const QString& title) { m_finish->setNext(title); }

void GuidePanel::rebuild(const lab::GuideView& guide)
{
    m_numbers->begin({});
    m_steps->clear();
    qDeleteAll(m_cards);
    m_cards.clear();
    m_current = -2;
    m_kept = m_read = -1;
    int number = 1;
    QSet<int> explained;
    for (const auto& step : guide.steps) {
        auto* card = new StepCard(number++, step, m_content);
        const auto terms = termsIn(labTextAsHtml(step.text));
        card->setTerms(terms - explained);
        explained += terms;
        connect(card, &StepCard::hintWanted, this, &GuidePanel::hintWanted);
        connect(card, &StepCard::solveWanted, this, &GuidePanel::solveWanted);
        connect(card, &StepCard::playWanted, this, &GuidePanel::playWanted);
        connect(card, &StepCard::answered, this, &GuidePanel::answered);
        connect(card, &StepCard::chartWanted, this, &GuidePanel::chartWanted);
        connect(card, &StepCard::placeWanted, this, &GuidePanel::placeWanted);
        connect(card, &StepCard::eventWanted, this, &GuidePanel::eventWanted);
        connect(card, &StepCard::revealWanted, this, &GuidePanel::reveal);
        connect(card, &StepCard::focusLeft, m_next, [this] {
            m_next->show();
            m_next->setFocus(Qt::OtherFocusReason);
        });
        connect(card->help(), &StepHelp::declined, m_help, &HelpButtons::focusSolve);
        connect(card->help(), &StepHelp::againWanted, this, &GuidePanel::againWanted);
        if (card->slider())
            connect(card->slider(), &SliderBox::chosen, this,
                [this, index = int(m_cards.size())](int value) { Q_EMIT sliderMoved(index, value); });
        card->help()->setButtonsAside(hasFoot());
        card->setCalm(m_isCalm);
        connect(card, &StepCard::unfolded, this, [this] {
            if (!m_isCalm)
                m_numbers->arrange(m_isSmall);
        });
        m_column->insertWidget(m_column->indexOf(m_notices) + number - 1, card);
        m_cards << card;
    }
    m_finish->setExplained(explained);
    m_numbers->begin(m_cards);
    Q_EMIT rebuilt();
}

void GuidePanel::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    m_production->setLow(height() < lowWindow);
}

void GuidePanel::setSmall(bool isSmall)
{
    if (std::exchange(m_isSmall, isSmall) == isSmall)
        return;
    arrangeSteps();
    arrangeFoot();
}

/// Moves the help buttons between the current step's card and the footer, and the focus with them.
void GuidePanel::arrangeFoot()
{
    const auto* card = currentCard();
    const bool isNeeded = m_isCalm ? !m_cards.isEmpty() && !m_isFinished : m_isSmall && card;
    const auto putAside = [this] {
        for (const auto* one : m_cards)
            one->help()->setButtonsAside(hasFoot());
    };
    if (isNeeded == m_foot->isHidden()) {
        const bool hadFocus = isHelp(QApplication::focusWidget());
        if (isNeeded)
            m_foot->show();
        else
            putAside();
        QWidget* now = isNeeded   ? m_help->firstControl()
            : m_next->isVisible() ? m_next
            : card                ? card->help()->firstControl()
                                  : m_finish->firstControl();
        if (hadFocus && now && now->isVisible())
            now->setFocus(Qt::OtherFocusReason); // before hiding, or Qt would pick the next focus widget
        m_foot->setVisible(isNeeded);
    }
    putAside();
    m_head->setVisible(!m_isCalm);
    m_heading->setVisible(!m_isCalm && (!m_isSmall || m_numbers->isHidden()));
    m_headScore->setVisible(!m_isCalm && m_isSmall);
    m_scoreRow->setVisible(!hasFoot());
}

StepCard* GuidePanel::currentCard() const
{
    return m_current >= 0 && m_current < m_cards.size() ? m_cards[m_current] : nullptr;
}

bool GuidePanel::focusCurrent()
{
    QWidget* control = nullptr;
    if (m_next->isVisible())
        control = m_next;
    else if (auto* card = currentCard())
        control = card->firstControl() ? card->firstControl() : m_help->firstControl();
    else if (m_finish->isVisible())
        control = m_finish->firstControl();
    if (!control)
        return false;
    control->setFocus(Qt::TabFocusReason);
    if (m_content->isAncestorOf(control))
        m_scroll->ensureWidgetVisible(control, 0, 24);
    return true;
}

void GuidePanel::askToSolve()
{
    while (m_isCalm && m_next->isVisible())
        goOn();
    if (auto* card = currentCard())
        card->help()->ask();
}

void GuidePanel::show(const lab::GuideView& guide)
{
    QString structure = QString::fromStdString(guide.labId);
    for (const auto& step : guide.steps)
        structure += u'\n' + QString::fromStdString(step.id);
    if (structure != m_structure) {
        m_structure = structure;
        rebuild(guide);
    }
    for (qsizetype i = 0; i < m_cards.size(); ++i)
        m_cards[i]->show(guide.steps[std::size_t(i)], guide);
    const bool wasResuming = std::exchange(m_isResuming, guide.isCatchingUp());
    if (m_isResuming) // a repeated run may finish before the next update, and none of its steps is new
        m_wanted = guide.mode == lab::LabMode::Repeating ? int(m_cards.size())
                                                         : std::max(0, guide.currentStep) + guide.stepsToResume;
    m_isFinished = guide.finished;
    if (!m_isCalm)
        m_numbers->arrange(m_isSmall);
    m_notices->show(guide);
    const bool hadEnd = !m_lastWindow->isHidden(), wasFinished = !m_finish->isHidden();
    m_lastWindow->show(guide);
    m_finish->show(guide);
    const bool hasStep = guide.ready && guide.currentStep >= 0 && guide.currentStep < int(guide.steps.size());
    m_translation->setText(shownText(guide.translation));
    m_translation->setVisible(!guide.translation.empty());
    m_score->setText(tr("%1 / %2").arg(guide.score).arg(guide.scoreMax));
    m_headScore->setText(m_score->text());
    m_scoreBar->set(guide.scoreMax > 0 ? double(guide.score) / guide.scoreMax : 0, QStringLiteral("accent"));
    if (const int before = m_current; guide.currentStep != before) {
        m_current = guide.currentStep;
        // Replayed steps aren't new to the student. The exception is the target step, if the lab has solved it
        // meanwhile.
        enterStep(!wasResuming ? before : m_wanted < m_current ? m_wanted : -1);
    } else if (hasStep) {
        foldWhatWasRead(guide);
    }
    if (hasStep)
        m_help->show(guide.steps[std::size_t(guide.currentStep)], guide.mode != lab::LabMode::Student);
    m_steps->show(guide);
    arrangeSteps();
    // Do this last, so that it overrides the scroll request of the step that has just expanded.
    if (!wasFinished && !m_finish->isHidden())
        reveal(m_finish);
    else if (!hadEnd && !m_lastWindow->isHidden())
        reveal(m_lastWindow);
    const bool isAboutShown = hasStep && (!m_isCalm || (!m_isResuming && shownStep() == m_current));
    m_production->show(
        isAboutShown && !isEmbedded() ? guide.steps[std::size_t(guide.currentStep)].production : std::string());
    arrangeFoot();
}

void GuidePanel::showSliderOutcome(int step, const QString& text)
{
    for (int i = 0; i < int(m_cards.size()); ++i) {
        if (auto* slider = m_cards[i]->slider())
            slider->showOutcome(i == step ? text : QString());
    }
}

void GuidePanel::setTimeWaits(bool waits) { m_timeWaits->setVisible(waits); }

void GuidePanel::showDraft(const std::optional<std::vector<lab::LintFinding>>& findings)
{
    if (auto* card = currentCard())
        card->showDraft(findings);
}

void GuidePanel::enterStep(int before)
{
    if (m_isResuming || m_read >= reached())
        m_read = -1;
    const bool isNext = !m_isResuming && before >= 0 && before < passed();
    const bool isReading = m_isCalm && m_kept >= 0 && m_kept < passed();
    if (isNext && !isReading) { // keep the new times and explanations open until the student moves on
        for (int i = before; i < passed(); ++i) // expand first: collapsing a card checks which cards are open
            m_cards[i]->setOpen(true);
        foldKept(before);
        m_kept = before;
    }
    if (auto* card = currentCard())
        reveal(card);
}

/// Collapses the held steps once the student starts the current one. The calm view does so only after a mistake, whose
/// feedback a held step would hide.
void GuidePanel::foldWhatWasRead(const lab::GuideView& guide)
{
    const auto& step = guide.steps[std::size_t(guide.currentStep)];
    if (m_kept < 0 || !(m_isCalm ? hasGoneWrong(step) : hasBegun(guide, step)))
        return;
    foldKept(m_current);
    m_kept = -1;
}

/// Collapses the steps from m_heldStep up to, but excluding, `end`. There are several if they completed at the same
/// time.
void GuidePanel::foldKept(int end)
{
    for (int i = m_kept; i >= 0 && i < end; ++i)
        m_cards[i]->setOpen(false);
}

/// Scrolls to `widget` and keeps it visible while it grows or the content above it collapses.
void GuidePanel::reveal(QWidget* part)
{
    m_revealed = part;
    revealSoon();
}

/// Defers the scrolling until the layout has been updated.
void GuidePanel::revealSoon()
{
    if (m_revealed && !std::exchange(m_isRevealing, true))
        QMetaObject::invokeMethod(this, &GuidePanel::showRevealed, Qt::QueuedConnection);
}

void GuidePanel::forgetRevealed() { m_revealed.clear(); }

/// Shows the top of the target if it is taller than the viewport.
void GuidePanel::showRevealed()
{
    m_isRevealing = false;
    if (!m_revealed || !m_content->isAncestorOf(m_revealed) || !m_revealed->isVisibleTo(m_content))
        return;
    settleLayouts();
    constexpr int margin = 12;
    const int top = m_revealed->mapTo(m_content, QPoint()).y() - margin;
    const int bottom = top + m_revealed->height() + 2 * margin;
    auto* bar = m_scroll->verticalScrollBar();
    const int room = m_scroll->viewport()->height();
    int value = std::min(std::max(bar->value(), bottom - room), top);
    if (const auto* focus = QApplication::focusWidget(); focus && m_revealed->isAncestorOf(focus)) {
        const int where = focus->mapTo(m_content, QPoint()).y(); // keep the focused control visible
        value = std::max(std::min(value, where), where + focus->height() - room);
    }
    bar->setValue(value);
}

} // namespace halab::app

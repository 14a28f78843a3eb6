#include "gui/learn/guide/step_card.h"

#include "common/guide/step_results.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/term_label.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/learn/guide/check_row.h"
#include "gui/learn/guide/lint_list.h"
#include "gui/learn/guide/prediction_view.h"
#include "gui/learn/guide/question_box.h"
#include "gui/learn/guide/rounds_table.h"
#include "gui/learn/guide/slider_box.h"
#include "gui/learn/guide/step_details.h"
#include "gui/learn/guide/step_help.h"
#include "gui/learn/guide/step_lesson.h"
#include "gui/learn/guide/step_summary.h"
#include "gui/learn/guide/trial_list.h"
#include "gui/learn/guide/wrapping_button.h"

#include <QApplication>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

/// Returns true if the check observes the cluster instead of grading an answer.
bool isObservationCheck(const lab::CheckView& check) { return check.questions.empty(); }

} // namespace

StepCard::StepCard(int number, const lab::StepView& step, QWidget* parent)
    : QFrame(parent)
    , m_lesson(new StepLesson(number, this))
{
    setObjectName(QStringLiteral("step:") + QString::fromStdString(step.id));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(2, 6, 2, 6);
    column->setSpacing(2);
    m_text = new TermLabel(this);
    makeChartButtons(step);
    makeInputSection(step);
    makeChecksSection(step);
    m_summary = new StepSummaryView(StepSummaryView::Checks::QuestionsOnly, this);
    m_details = new StepDetails(this);
    for (QWidget* widget :
        std::initializer_list<QWidget*>{m_lesson, m_text, step.playButtonText.empty() ? m_chartButtons : m_inputSection,
            step.playButtonText.empty() ? m_inputSection : m_chartButtons, makePredictionSection()})
        column->addWidget(widget);
    if (step.slider) { // above the checks, so that it is visible in a short window
        m_slider = new SliderBox(*step.slider, this);
        column->addWidget(m_slider);
    }
    for (QWidget* widget :
        std::initializer_list<QWidget*>{makeExpectedHeading(step), m_checksSection, m_summary, m_details})
        column->addWidget(widget);
    m_text->setFont(Theme::font(1.1));
    m_text->setContentsMargins(0, 2, 0, 3);
    for (auto* section : {m_chartButtons, m_inputSection})
        section->layout()->setContentsMargins(0, 2, 0, 3);
    m_predictionSection->layout()->setContentsMargins(0, 6, 0, 3);
    connect(m_lesson, &StepLesson::showEventRequested, this, &StepCard::showEventRequested);
    connect(m_predictionFeedback, &PredictionFeedback::showEventRequested, this, &StepCard::showEventRequested);
    connect(m_summary, &StepSummaryView::showEventRequested, this, &StepCard::showEventRequested);
    connect(m_summary, &StepSummaryView::watchTrialRequested, this, &StepCard::watchTrialRequested);
    show(step, {});
}

void StepCard::makeChartButtons(const lab::StepView& step)
{
    m_chartButtons = new QWidget(this);
    auto* column = new QVBoxLayout(m_chartButtons);
    column->setSpacing(5);
    for (const auto& chart : step.charts) {
        auto* button = new WrappingButton(tr("Draw: %1").arg(sanitizeLine(chart.title)), m_chartButtons);
        button->setObjectName(QStringLiteral("chart:%1").arg(column->count()));
        connect(button, &QPushButton::clicked, this, [this, chart] {
            Q_EMIT chartRequested(QString::fromStdString(chart.node), QString::fromStdString(chart.expression));
        });
        column->addWidget(button);
    }
}

QWidget* StepCard::makePredictionSection()
{
    m_predictionSection = new QWidget(this);
    m_predictionFeedback = new PredictionFeedback(m_predictionSection);
    (new QVBoxLayout(m_predictionSection))->addWidget(m_predictionFeedback);
    return m_predictionSection;
}

QWidget* StepCard::makeExpectedHeading(const lab::StepView& step)
{
    m_expectedHeading = new QWidget(this);
    auto* column = new QVBoxLayout(m_expectedHeading);
    column->setContentsMargins(0, 10, 0, 2);
    column->setSpacing(12);
    auto* title = new QLabel(tr("THE LAB CHECKS"), m_expectedHeading);
    if (step.moves)
        title->setText(tr("YOUR GOAL"));
    title->setProperty("role", "section");
    title->setFont(Theme::font(0.85, QFont::DemiBold));
    column->addWidget(makeHairline(m_expectedHeading));
    column->addWidget(title);
    return m_expectedHeading;
}

void StepCard::makeInputSection(const lab::StepView& step)
{
    m_inputSection = new QWidget(this);
    auto* column = new QVBoxLayout(m_inputSection);
    column->setSpacing(5);
    m_playButton = new QPushButton(this);
    m_playButton->setObjectName(QStringLiteral("play"));
    connect(m_playButton, &QPushButton::clicked, this, &StepCard::playRequested);
    column->addWidget(m_playButton, 0, Qt::AlignLeft);
    if (std::ranges::none_of(step.checks, [](const auto& check) { return !check.questions.empty(); }))
        return;
    m_questions = new QuestionBox(step.checks, m_inputSection);
    if (step.kind.isPrediction)
        m_questions->setPrediction();
    connect(m_questions, &QuestionBox::answered, this, &StepCard::answered);
    connect(m_questions, &QuestionBox::placeWanted, this, &StepCard::configLocationRequested);
    connect(m_questions, &QuestionBox::told, this, &StepCard::scrollIntoViewRequested);
    column->addWidget(m_questions);
}

void StepCard::makeChecksSection(const lab::StepView& step)
{
    m_checksSection = new QWidget(this);
    auto* column = new QVBoxLayout(m_checksSection);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    for (const auto& check : step.checks) {
        if (!check.questions.empty() || !check.round.empty())
            continue; // QuestionBox and RoundsTable show these checks
        auto* row = new CheckRow(m_checksSection);
        m_checkRows[QString::fromStdString(check.id)] = row;
        column->addWidget(row);
        if (!check.lintFilter)
            continue;
        auto* findings = new LintList(m_checksSection);
        m_lintLists[QString::fromStdString(check.id)] = findings;
        connect(findings, &LintList::configLocationRequested, this, &StepCard::configLocationRequested);
        column->addWidget(findings);
    }
    if (!step.rounds.empty()) {
        m_rounds = new RoundsTable(m_checksSection);
        column->addWidget(m_rounds);
    }
    m_trials = new TrialList(m_checksSection);
    connect(m_trials, &TrialList::watchRequested, this, &StepCard::watchTrialRequested);
    column->addWidget(m_trials);
    m_movesLabel = makePlainLabel({}, "", m_checksSection);
    m_movesLabel->setObjectName(QStringLiteral("moves"));
    m_movesLabel->setVisible(step.moves.has_value());
    column->addWidget(m_movesLabel);
    m_retryMessage = makePlainLabel({}, "", m_checksSection);
    m_retryMessage->setFont(Theme::font(1.0, QFont::DemiBold));
    column->addWidget(m_retryMessage);
    m_undoButton = makePushButton(m_checksSection, "undoMove", tr("Undo"));
    m_undoButton->setToolTip(tr("Take back your last action. This costs nothing."));
    connect(m_undoButton, &QPushButton::clicked, this, &StepCard::undoRequested);
    column->addWidget(m_undoButton, 0, Qt::AlignLeft);
    m_help = new StepHelp(m_checksSection);
    connect(m_help, &StepHelp::solveRequested, this, &StepCard::solveRequested);
    connect(m_help, &StepHelp::contentAppeared, this, &StepCard::scrollIntoViewRequested);
    column->addWidget(m_help);
}

void StepCard::showText(const std::string& text)
{
    constexpr int lineHeight = 125; // percent
    m_text->showText(text, m_terms, lineHeight);
}

void StepCard::setTerms(const QSet<int>& terms)
{
    m_terms = terms;
    showText(m_step.text);
}

/// Shows the sections that apply to the state of the step.
void StepCard::updateVisibility()
{
    const bool isCurrent = m_step.state == lab::StepState::Current, showsSummary = isDone() && m_isExpanded;
    m_text->setVisible(isCurrent);
    m_expectedHeading->setVisible(isCurrent && std::ranges::any_of(m_step.checks, isObservationCheck));
    m_predictionFeedback->show(m_step.predictions);
    m_predictionSection->setVisible((isCurrent || showsSummary) && !m_step.predictions.empty());
    m_inputSection->setVisible(isCurrent && (m_questions || !m_playButton->isHidden()));
    m_chartButtons->setVisible((isCurrent || showsSummary) && !m_step.charts.empty());
    m_checksSection->setVisible(isCurrent);
    if (showsSummary) {
        m_summary->show(m_step);
        m_details->show(m_step);
    }
    m_summary->setVisible(showsSummary);
    m_details->setVisible(showsSummary);
    if (m_slider)
        m_slider->setVisible(m_step.offersSlider() && (isCurrent || showsSummary));
}

QWidget* StepCard::firstControl() const
{
    if (m_checksSection->isHidden())
        return nullptr;
    if (auto* field = m_questions ? m_questions->firstField() : nullptr)
        return field;
    return m_playButton->isHidden() ? m_help->firstControl() : m_playButton;
}

bool StepCard::isDone() const { return m_step.isDone(); }

void StepCard::setExpanded(bool expanded)
{
    if (expanded == m_isExpanded)
        return;
    m_isExpanded = expanded;
    updateVisibility();
    if (expanded && isDone())
        Q_EMIT scrollIntoViewRequested(this);
}

void StepCard::showDraftFindings(const std::optional<std::vector<lab::LintFinding>>& findings)
{
    for (auto* list : std::as_const(m_lintLists))
        list->showDraftFindings(findings);
}

void StepCard::show(const lab::StepView& stepView, const lab::GuideView& guide)
{
    const bool isStillWaiting = stepView.id == m_step.id && stepView.state == lab::StepState::Waiting &&
        m_step.state == lab::StepState::Waiting;
    if (isStillWaiting && isHidden()) // nobody sees a step that has not begun, so skip the work
        return;
    const auto step = withoutDuplicateExplanations(stepView);
    const bool isCurrent = step.state == lab::StepState::Current;
    const auto* focus = QApplication::focusWidget();
    if (m_checksSection->isVisible() && !isCurrent &&
        (m_checksSection->isAncestorOf(focus) || m_inputSection->isAncestorOf(focus)))
        Q_EMIT focusMoveRequested();
    // Placeholders resolve as the run progresses: "Start … again" becomes "Start prometheus-2 again".
    if (step.text != m_step.text)
        showText(step.text);
    m_lesson->show(step);
    m_lesson->showContext(step, guide);
    if (isCurrent) {
        m_playButton->setText(sanitizeLabel(sanitizeLine(step.playButtonText)));
        m_playButton->setVisible(!step.playButtonText.empty() && !guide.incident); // see IncidentFooter
        m_playButton->setEnabled(!guide.playing || m_playButton->hasFocus()); // disabling it would drop the focus
        for (const auto& check : step.checks) {
            if (auto* row = m_checkRows.value(QString::fromStdString(check.id)))
                row->show(check);
            if (auto* findings = m_lintLists.value(QString::fromStdString(check.id)))
                findings->show(check);
        }
        if (m_rounds)
            m_rounds->show(step.rounds);
        if (m_questions)
            m_questions->show(step.checks);
        if (const auto& moves = step.moves)
            m_movesLabel->setText(sanitizeText(moves->text + (moves->names.empty() ? "" : "\n") + moves->names));
        m_trials->showTrials(step);
        m_undoButton->setVisible(step.moves && step.moves->canUndo && guide.mode == lab::LabMode::Student);
        m_retryMessage->setText(sanitizeText(step.retryInstructions));
        m_retryMessage->setVisible(!step.retryInstructions.empty());
        m_help->show(
            step, guide.mode != lab::LabMode::Student, step.solved ? sanitizeText(guide.solveError) : QString());
    }
    const auto countFailed = [](const lab::StepView& view) {
        return std::ranges::count_if(view.checks, [](const auto& check) {
            return isObservationCheck(check) && (check.verdict == lab::ExerciseVerdict::Fail || check.reportsMistake);
        });
    };
    const bool hasNewFailure = isCurrent && countFailed(step) > countFailed(m_step);
    m_step = step;
    updateVisibility();
    if (hasNewFailure)
        Q_EMIT scrollIntoViewRequested(m_checksSection);
}

} // namespace halab::app

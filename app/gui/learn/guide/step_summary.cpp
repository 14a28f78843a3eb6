#include "gui/learn/guide/step_summary.h"

#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/check_row.h"
#include "gui/learn/guide/prediction_view.h"
#include "gui/learn/guide/rounds_table.h"
#include "gui/learn/guide/trial_list.h"

#include <QFrame>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

/// Returns a string that changes whenever the step's summary needs to be rebuilt.
std::string summaryContentKey(const lab::StepView& step)
{
    std::string out = std::string(step.kind.keyword) + (step.solved ? "solved" : "") +
        (step.isReplayed ? "replayed" : "") + (step.trialRuns ? "trials" : "");
    const auto add = [&](const std::string& text) { out += '\n' + text; };
    for (const auto& command : step.commands)
        add(command);
    for (const auto& check : step.checks) {
        add(check.title + std::string(verdictName(check.verdict)) + check.text + std::to_string(check.earned) +
            std::to_string(check.elapsed.count()) + std::to_string(check.latencyParts.size()));
        for (const auto& question : check.questions)
            add(question.answer + '|' + question.actualAnswer + std::to_string(question.latencyParts.size()));
    }
    return out;
}

/// Returns true if the question counts as a prediction. The summary shows a prediction next to its outcome, instead of
/// as a passed check.
bool isPrediction(const lab::StepView& step, const lab::GuideQuestionView& question)
{
    return step.kind.isPrediction || question.isTime || !question.actualAnswer.empty();
}

} // namespace

StepSummaryView::StepSummaryView(Checks checks, QWidget* parent)
    : QWidget(parent)
    , m_checks(checks)
{
    m_column = new QVBoxLayout(this);
    m_column->setContentsMargins(0, 2, 0, 4);
    m_column->setSpacing(8);
}

void StepSummaryView::show(const lab::StepView& step)
{
    const auto key = QString::fromStdString(summaryContentKey(step));
    if (key == m_contentKey)
        return;
    m_contentKey = key;
    while (auto* item = m_column->takeAt(0)) {
        delete item->widget();
        delete item;
    }
    addPredictions(step);
    addChecks(step);
    if (!step.trials.empty()) {
        auto* trials = new TrialList(this);
        connect(trials, &TrialList::watchRequested, this, &StepSummaryView::watchTrialRequested);
        m_column->addWidget(trials);
        trials->showTrials(step);
    }
    addCommands(step);
    if (!step.isReplayed || step.solved)
        return;
    auto* note =
        makeSelectableLabel(tr("The lab replayed this step. Its times and names are those of the replay."), this);
    note->setProperty("role", "muted");
    m_column->addWidget(note);
}

void StepSummaryView::addPredictions(const lab::StepView& step)
{
    std::vector<lab::GuideQuestionView> questions;
    for (const auto& check : step.checks)
        std::ranges::copy_if(check.questions, std::back_inserter(questions),
            [&](const auto& question) { return isPrediction(step, question); });
    if (questions.empty())
        return;
    auto* view = new PredictionView(questions, step.solved, this);
    connect(view, &PredictionView::showEventRequested, this, &StepSummaryView::showEventRequested);
    m_column->addWidget(view);
}

void StepSummaryView::addCommands(const lab::StepView& step)
{
    if (!step.solved)
        return;
    QStringList commands;
    for (const auto& command : step.commands)
        commands << sanitizeText(command);
    auto* box = new QFrame(this);
    box->setProperty("card", "soft");
    auto* column = new QVBoxLayout(box);
    column->setContentsMargins(12, 7, 12, 7);
    column->setSpacing(1);
    auto* title = makeSelectableLabel(tr("The lab did this step"), box);
    title->setProperty("role", "muted");
    column->addWidget(title);
    column->addWidget(
        makeSelectableLabel(commands.isEmpty() ? tr("The lab only had to wait.") : commands.join(u'\n'), box));
    m_column->addWidget(box);
}

void StepSummaryView::addChecks(const lab::StepView& step)
{
    if (!step.rounds.empty()) {
        auto* table = new RoundsTable(this);
        table->show(step.rounds);
        return m_column->addWidget(table);
    }
    for (const auto& check : step.checks) {
        const bool isShownAbove = !check.questions.empty() &&
            std::ranges::all_of(check.questions, [&](const auto& question) { return isPrediction(step, question); });
        if (isShownAbove || (m_checks == Checks::QuestionsOnly && check.questions.empty()))
            continue;
        auto* row = new CheckRow(this);
        auto displayed = check;
        displayed.running = false;
        if (!check.questions.empty())
            displayed.elapsed = {}; // answers aren't timed
        if (!check.questions.empty() && !check.questions.front().answer.empty()) {
            const auto& question = check.questions.front();
            std::string answers;
            for (const auto& answer :
                question.requiresAllCorrect ? question.correctChoices : std::vector{question.answer})
                answers += "“" + question.displayText(answer) + "”\n";
            displayed.text = answers + check.text;
        }
        row->show(displayed);
        m_column->addWidget(row);
    }
}

} // namespace halab::app

#include "gui/learn/guide/prediction_view.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/card_widget.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/learn/guide/duration_breakdown_bar.h"

#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

/// Formats a numeric answer or outcome, such as "6.7 s" or "3".
QString predictionValueText(const lab::GuideQuestionView& question, const std::string& value)
{
    return sanitizeLine(question.answerText(value));
}

QLabel* makeCellLabel(const QString& text, QWidget* parent, bool isMuted = false)
{
    auto* out = new QLabel(text, parent);
    if (isMuted)
        out->setProperty("role", "muted");
    else
        out->setFont(Theme::font(1.0, QFont::DemiBold));
    return out;
}

} // namespace

PredictionView::PredictionView(
    const std::vector<lab::GuideQuestionView>& questions, bool answeredByLab, QWidget* parent)
    : QWidget(parent)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(6);
    std::vector<lab::GuideQuestionView> numbers;
    std::ranges::copy_if(
        questions, std::back_inserter(numbers), [](const auto& question) { return question.choices.empty(); });
    if (!numbers.empty())
        addNumericRows(numbers, answeredByLab);
    for (const auto& question : questions) {
        if (!question.choices.empty())
            addChoiceRow(question, answeredByLab);
        else if (!question.latencyParts.empty())
            addDurationBreakdown(question);
    }
}

void PredictionView::addNumericRows(const std::vector<lab::GuideQuestionView>& questions, bool answeredByLab)
{
    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(10);
    grid->setVerticalSpacing(3);
    grid->setColumnStretch(0, 1);
    // The header also spans the name column, so that it doesn't take width from the names in a narrow guide.
    grid->addWidget(
        makeCellLabel(answeredByLab ? tr("lab's answer") : tr("your answer"), this, true), 0, 0, 1, 2, Qt::AlignRight);
    grid->addWidget(makeCellLabel(tr("result"), this, true), 0, 2, 1, 2, Qt::AlignRight);
    int row = 1;
    for (const auto& question : questions) {
        const auto truth = predictionValueText(question, question.actualAnswer);
        auto* name = makeSelectableLabel(sanitizeLine(question.name), this);
        name->setToolTip(sanitizeText(question.prompt));
        grid->addWidget(name, row, 0, Qt::AlignTop);
        grid->addWidget(
            makeCellLabel(predictionValueText(question, question.answer), this), row, 1, Qt::AlignTop | Qt::AlignRight);
        if (question.isPredictionCorrect())
            grid->addWidget(new RowMark(CardRow::Mark::Done, this), row, 2, Qt::AlignTop | Qt::AlignRight);
        auto* value = makeCellLabel(truth.isEmpty() ? tr("not yet") : truth, this, truth.isEmpty());
        value->setAccessibleName(truth.isEmpty() ? tr("not known yet") : tr("result: %1").arg(truth));
        grid->addWidget(value, row++, 3, Qt::AlignTop | Qt::AlignRight);
    }
    static_cast<QVBoxLayout*>(layout())->addLayout(grid);
}

void PredictionView::addChoiceRow(const lab::GuideQuestionView& question, bool answeredByLab)
{
    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(8);
    grid->setVerticalSpacing(2);
    grid->setColumnStretch(1, 1);
    auto* questionLabel = makeSelectableLabel(sanitizeText(question.prompt), this);
    questionLabel->setFont(Theme::font(1.0, QFont::DemiBold));
    grid->addWidget(questionLabel, 0, 0, 1, 3);
    grid->addWidget(
        makeCellLabel(answeredByLab ? tr("lab's answer") : tr("your answer"), this, true), 1, 0, Qt::AlignTop);
    grid->addWidget(makeSelectableLabel(sanitizeText(question.displayText(question.answer)), this), 1, 1, Qt::AlignTop);
    if (!question.actualAnswer.empty()) {
        grid->addWidget(makeCellLabel(tr("result"), this, true), 2, 0, Qt::AlignTop);
        grid->addWidget(
            makeSelectableLabel(sanitizeText(question.displayText(question.actualAnswer)), this), 2, 1, Qt::AlignTop);
        if (question.isPredictionCorrect())
            grid->addWidget(new RowMark(CardRow::Mark::Done, this), 2, 2, Qt::AlignTop);
    }
    static_cast<QVBoxLayout*>(layout())->addLayout(grid);
}

void PredictionView::addDurationBreakdown(const lab::GuideQuestionView& question)
{
    auto* title = makeSelectableLabel(sanitizeLine(question.name), this);
    title->setFont(Theme::font(1.0, QFont::DemiBold));
    layout()->addWidget(title);
    auto* bar = new DurationBreakdownBar(this);
    bar->setParts(question.latencyParts,
        question.answer.empty() ? std::nullopt : std::optional(QString::fromStdString(question.answer).toDouble()));
    connect(bar, &DurationBreakdownBar::showEventRequested, this, &PredictionView::showEventRequested);
    layout()->addWidget(bar);
}

PredictionFeedback::PredictionFeedback(QWidget* parent)
    : QFrame(parent)
{
    setObjectName(QStringLiteral("predictionAnswers"));
    setProperty("card", "true"); // the pale parts of a breakdown would vanish on a tinted card
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 10, 12, 10);
    column->setSpacing(12);
}

QWidget* PredictionFeedback::makeOutcome(const lab::GuideQuestionView& question)
{
    auto* outcome = new QWidget(this);
    auto* column = new QVBoxLayout(outcome);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(3);
    auto* prompt = makeSelectableLabel(sanitizeText(question.prompt), outcome);
    prompt->setProperty("role", "muted");
    column->addWidget(prompt);
    auto* row = new QHBoxLayout;
    row->setSpacing(10);
    column->addLayout(row);
    if (question.choices.empty()) {
        auto* value = new QLabel(predictionValueText(question, question.actualAnswer), outcome);
        value->setTextFormat(Qt::PlainText);
        value->setFont(Theme::font(1.45, QFont::Bold));
        value->setAccessibleName(PredictionView::tr("result: %1").arg(value->text()));
        row->addWidget(value);
    }
    auto* verdict = makeSelectableLabel(sanitizeLine(question.predictionVerdict()), outcome);
    verdict->setFont(Theme::font(1.0, QFont::DemiBold));
    verdict->setProperty("role", question.isPredictionCorrect() ? "ok" : "");
    row->addWidget(verdict, 1, Qt::AlignVCenter);
    if (!question.latencyParts.empty()) {
        auto* bar = new DurationBreakdownBar(outcome);
        bar->setParts(question.latencyParts, std::nullopt);
        connect(bar, &DurationBreakdownBar::showEventRequested, this, &PredictionFeedback::showEventRequested);
        column->addWidget(bar);
    } else if (!question.explanation.empty()) {
        column->addWidget(makeSelectableLabel(sanitizeText(question.explanation), outcome));
    }
    return outcome;
}

void PredictionFeedback::show(const std::vector<lab::GuideQuestionView>& predictions)
{
    std::string key;
    for (const auto& question : predictions)
        key += question.prompt + '|' + question.answer + '|' + question.actualAnswer + '|' + question.explanation +
            std::to_string(question.latencyParts.size());
    if (std::exchange(m_contentKey, key) == key)
        return;
    qDeleteAll(findChildren<QWidget*>(QString(), Qt::FindDirectChildrenOnly));
    for (const auto& question : predictions)
        layout()->addWidget(makeOutcome(question));
}

} // namespace halab::app

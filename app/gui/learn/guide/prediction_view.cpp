#include "gui/learn/guide/prediction_view.h"

#include "base/words.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/card_widget.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/sum_bar.h"

#include <QGridLayout>
#include <QLabel>
#include <QRegularExpression>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>
#include <utility>

namespace halab::app {

namespace {

/// Formats a numeric answer or outcome, such as "6.7 s" or "3".
QString valueText(const lab::QuestionView& question, const std::string& value)
{
    const auto text = shownLine(Words::number(value));
    return question.isTime && !text.isEmpty() ? PredictionView::tr("%1 s").arg(text) : text;
}

QLabel* label(const QString& text, QWidget* parent, bool isHead = false)
{
    auto* out = new QLabel(text, parent);
    if (isHead)
        out->setProperty("role", "muted");
    else
        out->setFont(Theme::font(1.0, QFont::DemiBold));
    return out;
}

WrapLabel* wrapped(const QString& text, QWidget* parent)
{
    auto* out = new WrapLabel(parent);
    out->setText(text);
    out->setTextInteractionFlags(Qt::TextSelectableByMouse);
    return out;
}

} // namespace

bool hasForeseen(const lab::QuestionView& question)
{
    if (question.truth.empty() || question.answer.empty())
        return false;
    if (!question.isTime)
        return question.answer == question.truth;
    constexpr double about = 0.1, least = 1;
    const double said = QString::fromStdString(question.answer).toDouble(),
                 truth = QString::fromStdString(question.truth).toDouble();
    return std::abs(said - truth) <= std::max(least, truth * about);
}

PredictionView::PredictionView(const std::vector<lab::QuestionView>& questions, bool byLab, QWidget* parent)
    : QWidget(parent)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(6);
    std::vector<lab::QuestionView> numbers;
    std::ranges::copy_if(
        questions, std::back_inserter(numbers), [](const auto& question) { return question.choices.empty(); });
    if (!numbers.empty())
        addNumbers(numbers, byLab);
    for (const auto& question : questions) {
        if (!question.choices.empty())
            addChoice(question, byLab);
        else if (!question.sum.empty())
            addSum(question);
    }
}

void PredictionView::addNumbers(const std::vector<lab::QuestionView>& questions, bool byLab)
{
    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(10);
    grid->setVerticalSpacing(3);
    grid->setColumnStretch(0, 1);
    // The header also spans the name column, so that it doesn't take width from the names in a narrow guide.
    grid->addWidget(label(byLab ? tr("lab's answer") : tr("your answer"), this, true), 0, 0, 1, 2, Qt::AlignRight);
    grid->addWidget(label(tr("result"), this, true), 0, 2, 1, 2, Qt::AlignRight);
    int row = 1;
    for (const auto& question : questions) {
        const auto truth = valueText(question, question.truth);
        auto* name = wrapped(shownLine(question.name), this);
        name->setToolTip(shownText(question.ask));
        grid->addWidget(name, row, 0, Qt::AlignTop);
        grid->addWidget(label(valueText(question, question.answer), this), row, 1, Qt::AlignTop | Qt::AlignRight);
        if (hasForeseen(question))
            grid->addWidget(new RowMark(CardRow::Mark::Done, this), row, 2, Qt::AlignTop | Qt::AlignRight);
        auto* value = label(truth.isEmpty() ? tr("not yet") : truth, this, truth.isEmpty());
        value->setAccessibleName(truth.isEmpty() ? tr("not known yet") : tr("result: %1").arg(truth));
        grid->addWidget(value, row++, 3, Qt::AlignTop | Qt::AlignRight);
    }
    static_cast<QVBoxLayout*>(layout())->addLayout(grid);
}

void PredictionView::addChoice(const lab::QuestionView& question, bool byLab)
{
    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(8);
    grid->setVerticalSpacing(2);
    grid->setColumnStretch(1, 1);
    auto* ask = wrapped(shownText(question.ask), this);
    ask->setFont(Theme::font(1.0, QFont::DemiBold));
    grid->addWidget(ask, 0, 0, 1, 3);
    grid->addWidget(label(byLab ? tr("lab's answer") : tr("your answer"), this, true), 1, 0, Qt::AlignTop);
    grid->addWidget(wrapped(shownText(question.shown(question.answer)), this), 1, 1, Qt::AlignTop);
    if (!question.truth.empty()) {
        grid->addWidget(label(tr("result"), this, true), 2, 0, Qt::AlignTop);
        grid->addWidget(wrapped(shownText(question.shown(question.truth)), this), 2, 1, Qt::AlignTop);
        if (hasForeseen(question))
            grid->addWidget(new RowMark(CardRow::Mark::Done, this), 2, 2, Qt::AlignTop);
    }
    static_cast<QVBoxLayout*>(layout())->addLayout(grid);
}

void PredictionView::addSum(const lab::QuestionView& question)
{
    auto* bar = new SumBar(this);
    bar->set(question.sum,
        question.answer.empty() ? std::nullopt : std::optional(QString::fromStdString(question.answer).toDouble()));
    connect(bar, &SumBar::eventWanted, this, &PredictionView::eventWanted);
    auto* sum = wrapped(sumText(question.sum), this);
    sum->setFont(Theme::font(0.86, QFont::DemiBold));
    sum->setAlignment(Qt::AlignRight);
    layout()->addWidget(bar);
    layout()->addWidget(sum);
}

PredictionAnswers::PredictionAnswers(QWidget* parent)
    : QFrame(parent)
{
    setObjectName(QStringLiteral("predictionAnswers"));
    setProperty("card", "soft");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 8, 12, 9);
    column->setSpacing(2);
}

QString PredictionAnswers::sentenceOf(const lab::QuestionView& question)
{
    const bool isRight = question.answer == question.truth;
    if (!question.choices.empty()) {
        const auto quotable = [&](const std::string& choice) { // avoids nested quotation marks
            static const QRegularExpression quotes(
                QStringLiteral("[“”„]|«\\s?|\\s?»"), QRegularExpression::UseUnicodePropertiesOption);
            return shownLine(question.shown(choice)).remove(quotes);
        };
        const auto said = quotable(question.answer);
        return isRight ? tr("You said “%1”. That was right.").arg(said)
                       : tr("You said “%1”. The result was “%2”.").arg(said, quotable(question.truth));
    }
    const auto said = valueText(question, question.answer);
    return isRight ? tr("You said %1. That was right.").arg(said)
                   : tr("You said %1. It was %2.").arg(said, valueText(question, question.truth));
}

void PredictionAnswers::show(const std::vector<lab::QuestionView>& predictions)
{
    QStringList texts;
    for (const auto& question : predictions) {
        const auto sum = QStringLiteral("%1 = %2").arg(valueText(question, question.truth), namedSum(question.sum));
        texts << shownText(question.ask) << sentenceOf(question)
              << (question.sum.empty() ? shownText(question.because) : sum);
    }
    if (std::exchange(m_shown, texts) == texts)
        return;
    qDeleteAll(findChildren<WrapLabel*>());
    for (qsizetype i = 0; i < texts.size(); ++i) {
        if (texts[i].isEmpty())
            continue;
        auto* text = wrapped(texts[i], this);
        text->setTextFormat(Qt::PlainText);
        if (i % 3 == 0) {
            text->setProperty("role", "muted");
            text->setContentsMargins(0, i > 0 ? 6 : 0, 0, 0);
        } else if (i % 3 == 1) {
            text->setFont(Theme::font(1.08, QFont::DemiBold));
        }
        layout()->addWidget(text);
    }
}

} // namespace halab::app

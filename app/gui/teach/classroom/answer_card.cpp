#include "gui/teach/classroom/answer_card.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <functional>
#include <string>
#include <unordered_map>

namespace halab::app {

namespace {

constexpr int rowsMax = 6;
constexpr qreal rowHeight = 1.75; // in characters

} // namespace

QList<AnswerBars::Row> countAnswers(const classroom::Roster& roster, const Lesson::Question& question)
{
    QList<AnswerBars::Row> rows;
    for (const auto& choice : question.choices)
        rows.append({.answer = choice, .studentCount = 0, .isCorrect = question.correctAnswers.contains(choice)});
    const auto count = [&](const std::string& answer, bool isCorrect) {
        const auto value = sanitizeLine(answer);
        const auto text = question.choiceTexts.value(value, value);
        auto row = std::ranges::find(rows, text, &AnswerBars::Row::answer);
        if (row == rows.end()) {
            rows.append({.answer = text});
            row = std::prev(rows.end());
        }
        ++row->studentCount;
        row->isCorrect = row->isCorrect || isCorrect;
    };
    std::unordered_map<std::string, std::string> votes;
    for (const auto& poll : roster.audience().polls())
        if (poll.question.lab == roster.task().labId() && poll.question.id == question.id.toStdString())
            votes = poll.answers;
    for (const auto& [number, seat] : roster.seats()) {
        if (const auto* answer = seat.answerTo(roster.task().lab, question.id.toStdString())) {
            count(answer->firstValue(), answer->isRight && answer->correctedValue.empty());
            votes.erase(classroom::Audience::voterOfSeat(number));
        }
    }
    for (const auto& [voter, answer] : votes)
        count(answer, false);
    std::ranges::stable_sort(rows, std::ranges::greater(), &AnswerBars::Row::studentCount);
    return rows.mid(0, rowsMax);
}

AnswerBars::AnswerBars(QWidget* parent)
    : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
}

QSize AnswerBars::sizeHint() const { return {200, int(rowHeight * Theme::letter() * std::max(1, int(m_rows.size())))}; }

void AnswerBars::setRows(const QList<Row>& rows)
{
    if (rows == m_rows)
        return;
    const bool rowCountChanged = rows.size() != m_rows.size();
    m_rows = rows;
    QStringList descriptions;
    for (const auto& row : rows)
        descriptions << QStringLiteral("%1: %2%3")
                            .arg(row.answer)
                            .arg(row.studentCount)
                            .arg(row.isCorrect ? tr(", right") : QString());
    setAccessibleName(descriptions.join(QStringLiteral("; ")));
    if (rowCountChanged)
        updateGeometry();
    update();
}

void AnswerBars::paintEvent(QPaintEvent* /*event*/)
{
    const auto& colors = Theme::instance().colors();
    const qreal charSize = Theme::letter(), lineHeight = rowHeight * charSize;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(Theme::font());
    const QFontMetricsF metrics(painter.font());
    if (m_rows.isEmpty()) {
        painter.setPen(colors.muted);
        painter.drawText(rect(), Qt::AlignLeft | Qt::AlignVCenter, tr("Nobody has answered yet"));
        return;
    }
    qreal labelWidth = 0;
    int maxCount = 1;
    for (const auto& row : m_rows) {
        labelWidth = std::max(labelWidth, metrics.horizontalAdvance(row.answer) + 2);
        maxCount = std::max(maxCount, row.studentCount);
    }
    labelWidth = std::min(labelWidth, width() * 0.58);
    const qreal barWidthMax = width() - labelWidth - 5 * charSize;
    for (int i = 0; i < m_rows.size(); ++i) {
        const auto& row = m_rows[i];
        const QRectF line(0, i * lineHeight, labelWidth, lineHeight);
        painter.setPen(colors.text);
        painter.drawText(
            line, Qt::AlignLeft | Qt::AlignVCenter, metrics.elidedText(row.answer, Qt::ElideRight, labelWidth));
        const qreal barWidth = std::max(charSize * 0.6, barWidthMax * row.studentCount / maxCount);
        const QRectF barRect(labelWidth + charSize, line.center().y() - charSize * 0.3, barWidth, charSize * 0.6);
        if (row.studentCount > 0) {
            painter.setPen(Qt::NoPen);
            painter.setBrush(row.isCorrect ? colors.ok : colors.muted);
            painter.drawRoundedRect(barRect, charSize * 0.3, charSize * 0.3);
        }
        const qreal countLeft = row.studentCount > 0 ? barRect.right() + charSize * 0.6 : barRect.left();
        painter.setPen(colors.muted);
        const auto number = QString::number(row.studentCount);
        painter.drawText(
            QRectF(countLeft, line.top(), 3 * charSize, lineHeight), Qt::AlignLeft | Qt::AlignVCenter, number);
        if (row.isCorrect) {
            const QRectF tick(countLeft + metrics.horizontalAdvance(number) + charSize * 0.5,
                line.center().y() - charSize * 0.45, charSize * 0.9, charSize * 0.9);
            drawSymbol(painter, tick, Symbol::Check, colors.ok);
        }
    }
}

AnswerCard::AnswerCard(const QString& title, bool isPrediction, QWidget* parent)
    : QFrame(parent)
    , m_isPrediction(isPrediction)
    , m_questionCombo(new ComboBox(this))
    , m_questionLabel(makePlainLabel({}, "muted", this))
    , m_bars(new AnswerBars(this))
    , m_explainButton(new QPushButton(tr("Explain to all…"), this))
{
    setProperty("card", "true");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(18, 12, 14, 14);
    column->setSpacing(6);
    auto* head = new QHBoxLayout;
    auto* name = makeLineLabel(title, "title", this);
    m_questionCombo->setAccessibleName(tr("Question"));
    m_questionCombo->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_questionCombo->setMinimumContentsLength(14);
    m_explainButton->setToolTip(tr("Send everybody the exercise's explanation of the right answer"));
    m_explainButton->setObjectName(QStringLiteral("explainToAll"));
    m_explainButton->setVisible(!isPrediction);
    head->addWidget(name);
    head->addStretch(1);
    head->addWidget(m_questionCombo, 4);
    head->addWidget(m_explainButton);
    column->addLayout(head);
    column->addWidget(m_questionLabel);
    column->addWidget(m_bars);
    column->addStretch(1);
    connect(m_explainButton, &QPushButton::clicked, this, &AnswerCard::previewExplanation);
}

void AnswerCard::previewExplanation()
{
    const auto* selected = selectedQuestion();
    if (!selected)
        return;
    const auto text = QStringLiteral("%1\n%2").arg(selected->prompt, selected->explanation);
    auto details = text;
    if (m_unansweredCount > 0)
        details += QStringLiteral("\n\n") +
            tr("This gives the answer away. Students who have not answered yet: %1").arg(m_unansweredCount);
    askConfirmation(this, tr("Send this explanation to all students?"), details, tr("Send to all"),
        [this, text] { Q_EMIT explanationRequested(text); });
}

const Lesson::Question* AnswerCard::selectedQuestion() const
{
    const int index = m_questionCombo->currentIndex();
    return index >= 0 && index < m_availableQuestions.size() ? &m_availableQuestions[index] : nullptr;
}

void AnswerCard::setLesson(const Lesson& lesson)
{
    m_availableQuestions.clear();
    m_questionCombo->clear();
    for (const auto& step : lesson.steps)
        for (const auto& question : step.questions)
            if (question.isPrediction == m_isPrediction) {
                m_availableQuestions.append(question);
                m_questionCombo->addItem(question.name);
            }
    m_questionCombo->setVisible(m_availableQuestions.size() > 1);
    setVisible(!m_availableQuestions.isEmpty());
}

void AnswerCard::show(const classroom::Roster& roster)
{
    const auto* selected = selectedQuestion();
    if (!selected)
        return;
    m_questionLabel->setText(selected->prompt);
    m_explainButton->setEnabled(!selected->explanation.isEmpty()); // empty if the answer depends on the run
    m_bars->setRows(countAnswers(roster, *selected));
    m_unansweredCount = 0;
    for (const auto& [number, seat] : roster.seats())
        m_unansweredCount += int(!seat.answerTo(roster.task().lab, selected->id.toStdString()));
}

} // namespace halab::app

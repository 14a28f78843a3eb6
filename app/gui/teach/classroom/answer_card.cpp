#include "gui/teach/classroom/answer_card.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/combo_box.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <functional>

namespace halab::app {

namespace {

constexpr int rowsMax = 6;
constexpr qreal rowHeight = 1.75; // in characters

} // namespace

QList<AnswerBars::Row> countAnswers(const classroom::Roster& roster, const Lesson::Question& question)
{
    QList<AnswerBars::Row> rows;
    for (const auto& choice : question.choices)
        rows.append({.answer = choice, .seats = 0, .isRight = question.right.contains(choice)});
    for (const auto& [number, seat] : roster.seats()) {
        const auto* given = seat.answerTo(roster.task().lab, question.id.toStdString());
        if (!given)
            continue;
        const auto value = shownLine(given->value);
        const auto text = question.texts.value(value, value);
        auto row = std::ranges::find(rows, text, &AnswerBars::Row::answer);
        if (row == rows.end()) {
            rows.append({.answer = text});
            row = std::prev(rows.end());
        }
        ++row->seats;
        row->isRight = row->isRight || given->isRight;
    }
    std::ranges::stable_sort(rows, std::ranges::greater(), &AnswerBars::Row::seats);
    return rows.mid(0, rowsMax);
}

AnswerBars::AnswerBars(QWidget* parent)
    : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
}

QSize AnswerBars::sizeHint() const { return {200, int(rowHeight * Theme::letter() * std::max(1, int(m_rows.size())))}; }

void AnswerBars::set(const QList<Row>& rows)
{
    if (rows == m_rows)
        return;
    const bool isOtherSize = rows.size() != m_rows.size();
    m_rows = rows;
    QStringList spoken;
    for (const auto& row : rows)
        spoken
            << QStringLiteral("%1: %2%3").arg(row.answer).arg(row.seats).arg(row.isRight ? tr(", right") : QString());
    setAccessibleName(spoken.join(QStringLiteral("; ")));
    if (isOtherSize)
        updateGeometry();
    update();
}

void AnswerBars::paintEvent(QPaintEvent* /*event*/)
{
    const auto& colors = Theme::instance().colors();
    const qreal letter = Theme::letter(), high = rowHeight * letter;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(Theme::font());
    const QFontMetricsF metrics(painter.font());
    if (m_rows.isEmpty()) {
        painter.setPen(colors.muted);
        painter.drawText(rect(), Qt::AlignLeft | Qt::AlignVCenter, tr("Nobody has answered yet"));
        return;
    }
    qreal words = 0;
    int most = 1;
    for (const auto& row : m_rows) {
        words = std::max(words, metrics.horizontalAdvance(row.answer) + 2);
        most = std::max(most, row.seats);
    }
    words = std::min(words, width() * 0.58);
    const qreal bar = width() - words - 5 * letter;
    for (int i = 0; i < m_rows.size(); ++i) {
        const auto& row = m_rows[i];
        const QRectF line(0, i * high, words, high);
        painter.setPen(colors.text);
        painter.drawText(line, Qt::AlignLeft | Qt::AlignVCenter, metrics.elidedText(row.answer, Qt::ElideRight, words));
        const qreal reach = std::max(letter * 0.6, bar * row.seats / most);
        const QRectF length(words + letter, line.center().y() - letter * 0.3, reach, letter * 0.6);
        if (row.seats > 0) {
            painter.setPen(Qt::NoPen);
            painter.setBrush(row.isRight ? colors.ok : colors.muted);
            painter.drawRoundedRect(length, letter * 0.3, letter * 0.3);
        }
        const qreal behind = row.seats > 0 ? length.right() + letter * 0.6 : length.left();
        painter.setPen(colors.muted);
        const auto number = QString::number(row.seats);
        painter.drawText(QRectF(behind, line.top(), 3 * letter, high), Qt::AlignLeft | Qt::AlignVCenter, number);
        if (row.isRight) {
            const QRectF tick(behind + metrics.horizontalAdvance(number) + letter * 0.5,
                line.center().y() - letter * 0.45, letter * 0.9, letter * 0.9);
            drawSymbol(painter, tick, Symbol::Check, colors.ok);
        }
    }
}

AnswerCard::AnswerCard(const QString& title, bool isPrediction, QWidget* parent)
    : QFrame(parent)
    , m_isPrediction(isPrediction)
    , m_questions(new ComboBox(this))
    , m_ask(new WrapLabel(this))
    , m_bars(new AnswerBars(this))
    , m_explain(new QPushButton(tr("Explain to all"), this))
{
    setProperty("card", "true");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(18, 12, 14, 14);
    column->setSpacing(6);
    auto* head = new QHBoxLayout;
    auto* name = new QLabel(title, this);
    name->setProperty("role", "title");
    m_questions->setAccessibleName(tr("Question"));
    m_questions->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_questions->setMinimumContentsLength(14);
    m_explain->setToolTip(tr("Send everybody the exercise's explanation of the right answer"));
    m_explain->setVisible(!isPrediction);
    head->addWidget(name);
    head->addStretch(1);
    head->addWidget(m_questions, 4);
    head->addWidget(m_explain);
    m_ask->setProperty("role", "muted");
    column->addLayout(head);
    column->addWidget(m_ask);
    column->addWidget(m_bars);
    column->addStretch(1);
    connect(m_explain, &QPushButton::clicked, this, [this] {
        if (const auto* about = question())
            Q_EMIT explanationWanted(QStringLiteral("%1\n%2").arg(about->ask, about->why));
    });
}

const Lesson::Question* AnswerCard::question() const
{
    const int at = m_questions->currentIndex();
    return at >= 0 && at < m_offered.size() ? &m_offered[at] : nullptr;
}

void AnswerCard::setLesson(const Lesson& lesson)
{
    m_offered.clear();
    m_questions->clear();
    for (const auto& step : lesson.steps)
        for (const auto& question : step.questions)
            if (question.isPrediction == m_isPrediction) {
                m_offered.append(question);
                m_questions->addItem(question.name);
            }
    m_questions->setVisible(m_offered.size() > 1);
    setVisible(!m_offered.isEmpty());
}

void AnswerCard::show(const classroom::Roster& roster)
{
    const auto* about = question();
    if (!about)
        return;
    m_ask->setText(about->ask);
    m_explain->setEnabled(!about->why.isEmpty()); // empty if the answer depends on the run
    m_bars->set(countAnswers(roster, *about));
}

} // namespace halab::app

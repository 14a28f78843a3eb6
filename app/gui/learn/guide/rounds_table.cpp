#include "gui/learn/guide/rounds_table.h"

#include "common/lab_time.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/card_widget.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QGridLayout>
#include <QLabel>
#include <QVBoxLayout>

namespace halab::app {

namespace {

/// Widths of the table columns for the notification count, the delay and the points, in multiples of the font size.
/// They fit short texts such as the heading "after" or the value "12.5 s".
constexpr double sentColumnWidth = 3.2, delayColumnWidth = 3.6, pointsColumnWidth = 3.2;

QString sentCountText(const lab::RoundView& round)
{
    if (round.notificationCount < 0 || (round.notificationCount == 0 && round.running))
        return {};
    return round.notificationCount == 0 ? RoundRow::tr("never") : RoundRow::tr("%1 ×").arg(round.notificationCount);
}

QString roundVerdictText(const lab::RoundView& round)
{
    using lab::ExerciseVerdict;
    if (round.verdict == ExerciseVerdict::Unknown)
        return round.running ? RoundRow::tr("in progress") : RoundRow::tr("not started yet");
    return round.verdict == ExerciseVerdict::Pass ? RoundRow::tr("passed") : RoundRow::tr("not passed");
}

} // namespace

RoundRow::RoundRow(QWidget* parent)
    : QWidget(parent)
{
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(0, 2, 0, 2);
    grid->setHorizontalSpacing(8);
    grid->setVerticalSpacing(2);
    grid->setColumnStretch(1, 1);
    m_statusIcon = new RowMark(CardRow::Mark::Todo, this);
    m_title = makePlainLabel({}, "", this);
    m_sentCountLabel = new QLabel(this);
    m_delayLabel = new QLabel(this);
    m_points = makeLineLabel({}, "muted", this);
    m_failureLabel = makePlainLabel({}, "error", this);
    m_failureLabel->hide();
    m_sentCountLabel->setMinimumWidth(qRound(sentColumnWidth * Theme::letter()));
    m_delayLabel->setMinimumWidth(qRound(delayColumnWidth * Theme::letter()));
    m_points->setMinimumWidth(qRound(pointsColumnWidth * Theme::letter()));
    grid->addWidget(m_statusIcon, 0, 0, Qt::AlignTop);
    grid->addWidget(m_title, 0, 1, Qt::AlignTop);
    int column = 2;
    for (auto* label : {m_sentCountLabel, m_delayLabel, m_points}) {
        label->setAlignment(Qt::AlignRight);
        grid->addWidget(label, 0, column++, Qt::AlignTop | Qt::AlignRight);
    }
    m_compactSummary = makePlainLabel({}, "muted", this);
    grid->addWidget(m_compactSummary, 1, 1, 1, 4);
    grid->addWidget(m_failureLabel, 2, 1, 1, 4);
    updateColumnVisibility();
}

void RoundRow::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    updateColumnVisibility();
}

/// Adapts the row to its width. In a narrow row, the notification count and the delay move below the title. In a very
/// narrow row, the points are also hidden.
void RoundRow::updateColumnVisibility()
{
    constexpr int columnsWidthMin = 22;
    const bool hasColumns = width() >= columnsWidthMin * Theme::letter();
    m_sentCountLabel->setVisible(hasColumns);
    m_delayLabel->setVisible(hasColumns);
    constexpr int widthWithPointsMinEm = 13;
    m_points->setVisible(width() >= widthWithPointsMinEm * Theme::letter());
    m_compactSummary->setVisible(!hasColumns && !m_isHeader && !m_compactSummary->text().isEmpty());
    m_title->setVisible(hasColumns || !m_isHeader);
}

void RoundRow::showAsHeader()
{
    m_isHeader = true;
    QSizePolicy policy = m_statusIcon->sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    m_statusIcon->setSizePolicy(policy);
    m_statusIcon->hide();
    m_title->setText(tr("Round"));
    m_sentCountLabel->setText(tr("sent"));
    m_delayLabel->setText(tr("after"));
    m_points->setText(tr("points"));
    for (QLabel* label : std::initializer_list<QLabel*>{m_title, m_sentCountLabel, m_delayLabel, m_points}) {
        label->setProperty("role", "muted");
        label->setFont(Theme::font(0.9));
    }
}

void RoundRow::show(const lab::RoundView& round)
{
    using lab::ExerciseVerdict;
    const bool passed = round.verdict == ExerciseVerdict::Pass, failed = round.verdict == ExerciseVerdict::Fail;
    m_statusIcon->set(passed ? CardRow::Mark::Done
            : failed         ? CardRow::Mark::Stop
            : round.running  ? CardRow::Mark::Current
                             : CardRow::Mark::Todo);
    m_title->setText(sanitizeLine(round.title));
    m_sentCountLabel->setText(sentCountText(round));
    m_delayLabel->setText(round.notificationCount > 0 ? distanceText(round.timeToFirstNotification) : QString());
    m_compactSummary->setText(m_sentCountLabel->text().isEmpty() ? QString()
            : round.notificationCount == 0
            ? tr("never sent")
            : tr("sent %1, after %2").arg(m_sentCountLabel->text(), m_delayLabel->text()));
    m_points->setText(round.points > 0 ? QString::number(passed ? round.earned : round.points) : QString());
    m_failureLabel->setText(failed ? sanitizeText(round.text) : QString());
    m_failureLabel->setVisible(!m_failureLabel->text().isEmpty());
    QStringList nameParts{m_title->text(), roundVerdictText(round)};
    if (!m_compactSummary->text().isEmpty())
        nameParts << m_compactSummary->text();
    setAccessibleName(nameParts.join(QStringLiteral(", ")));
    setAccessibleDescription(m_failureLabel->text());
    updateColumnVisibility();
}

RoundsTable::RoundsTable(QWidget* parent)
    : QWidget(parent)
{
    m_column = new QVBoxLayout(this);
    m_column->setContentsMargins(0, 4, 0, 2);
    m_column->setSpacing(1);
    auto* header = new RoundRow(this);
    header->showAsHeader();
    m_column->addWidget(header);
}

void RoundsTable::show(const std::vector<lab::RoundView>& rounds)
{
    while (m_rows.size() < int(rounds.size())) {
        m_rows << new RoundRow(this);
        m_column->addWidget(m_rows.back());
    }
    for (int i = 0; i < m_rows.size(); ++i)
        m_rows[i]->show(rounds[std::size_t(i)]);
}

} // namespace halab::app

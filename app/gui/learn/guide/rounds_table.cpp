#include "gui/learn/guide/rounds_table.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/card_widget.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/check_row.h"

#include <QGridLayout>
#include <QLabel>
#include <QVBoxLayout>

namespace halab::app {

namespace {

/// Column widths in multiples of the font size, enough for "after" or "12.5 s".
constexpr double toldWidth = 3.2, afterWidth = 3.6, earnedWidth = 3.2;

QString toldText(const lab::RoundView& round)
{
    if (round.told < 0 || (round.told == 0 && round.running))
        return {};
    return round.told == 0 ? RoundRow::tr("never") : RoundRow::tr("%1 ×").arg(round.told);
}

QString verdictText(const lab::RoundView& round)
{
    using lab::Verdict;
    if (round.verdict == Verdict::Unknown)
        return round.running ? RoundRow::tr("in progress") : RoundRow::tr("not started yet");
    return round.verdict == Verdict::Pass ? RoundRow::tr("passed") : RoundRow::tr("not passed");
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
    m_mark = new RowMark(CardRow::Mark::Todo, this);
    m_title = new WrapLabel(this);
    m_title->setTextFormat(Qt::PlainText);
    m_told = new QLabel(this);
    m_after = new QLabel(this);
    m_points = new QLabel(this);
    m_points->setProperty("role", "muted");
    m_text = new WrapLabel(this);
    m_text->setTextFormat(Qt::PlainText);
    m_text->setProperty("role", "error");
    m_text->hide();
    m_told->setMinimumWidth(qRound(toldWidth * Theme::letter()));
    m_after->setMinimumWidth(qRound(afterWidth * Theme::letter()));
    m_points->setMinimumWidth(qRound(earnedWidth * Theme::letter()));
    grid->addWidget(m_mark, 0, 0, Qt::AlignTop);
    grid->addWidget(m_title, 0, 1, Qt::AlignTop);
    int column = 2;
    for (auto* label : {m_told, m_after, m_points}) {
        label->setAlignment(Qt::AlignRight);
        grid->addWidget(label, 0, column++, Qt::AlignTop | Qt::AlignRight);
    }
    m_both = new WrapLabel(this);
    m_both->setTextFormat(Qt::PlainText);
    m_both->setProperty("role", "muted");
    grid->addWidget(m_both, 1, 1, 1, 4);
    grid->addWidget(m_text, 2, 1, 1, 4);
    arrange();
}

void RoundRow::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    arrange();
}

/// In a narrow guide, the count and delay move below the title. In a very narrow one, the points are hidden too.
void RoundRow::arrange()
{
    constexpr int lettersForColumns = 22;
    const bool hasColumns = width() >= lettersForColumns * Theme::letter();
    m_told->setVisible(hasColumns);
    m_after->setVisible(hasColumns);
    m_points->setVisible(!CheckRow::isNarrow(width()));
    m_both->setVisible(!hasColumns && !m_isHead && !m_both->text().isEmpty());
    m_title->setVisible(hasColumns || !m_isHead);
}

void RoundRow::showHead()
{
    m_isHead = true;
    QSizePolicy kept = m_mark->sizePolicy();
    kept.setRetainSizeWhenHidden(true);
    m_mark->setSizePolicy(kept);
    m_mark->hide();
    m_title->setText(tr("Round"));
    m_told->setText(tr("sent"));
    m_after->setText(tr("after"));
    m_points->setText(tr("points"));
    for (QLabel* label : std::initializer_list<QLabel*>{m_title, m_told, m_after, m_points}) {
        label->setProperty("role", "muted");
        label->setFont(Theme::font(0.9));
    }
}

void RoundRow::show(const lab::RoundView& round)
{
    using lab::Verdict;
    const bool passed = round.verdict == Verdict::Pass, failed = round.verdict == Verdict::Fail;
    m_mark->set(passed      ? CardRow::Mark::Done
            : failed        ? CardRow::Mark::Stop
            : round.running ? CardRow::Mark::Current
                            : CardRow::Mark::Todo);
    m_title->setText(shownLine(round.title));
    m_told->setText(toldText(round));
    m_after->setText(round.told > 0 ? distanceText(round.after) : QString());
    m_both->setText(m_told->text().isEmpty() ? QString()
            : round.told == 0                ? tr("never sent")
                                             : tr("sent %1, after %2").arg(m_told->text(), m_after->text()));
    m_points->setText(round.points > 0 ? QString::number(passed ? round.earned : round.points) : QString());
    m_text->setText(failed ? shownText(round.text) : QString());
    m_text->setVisible(!m_text->text().isEmpty());
    QStringList all{m_title->text(), verdictText(round)};
    if (!m_both->text().isEmpty())
        all << m_both->text();
    setAccessibleName(all.join(QStringLiteral(", ")));
    setAccessibleDescription(m_text->text());
    arrange();
}

RoundsTable::RoundsTable(QWidget* parent)
    : QWidget(parent)
{
    m_column = new QVBoxLayout(this);
    m_column->setContentsMargins(0, 4, 0, 2);
    m_column->setSpacing(1);
    auto* head = new RoundRow(this);
    head->showHead();
    m_column->addWidget(head);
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

#include "gui/learn/course/chapter_card.h"

#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/course/exercise_row.h"
#include "gui/learn/course/text_scaling.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QVBoxLayout>

namespace halab::app {

ChapterCard::ChapterCard(const ChapterInfo& chapter, QWidget* parent)
    : QFrame(parent)
    , m_title(new WrapLabel(this))
    , m_statusLabel(new QLabel(this))
{
    setProperty("card", "true");
    setAccessibleName(chapter.title);
    m_title->setText(chapter.title);
    m_statusLabel->setProperty("role", "muted");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(8, 0, 8, 8);
    column->setSpacing(0);
    auto* header = new QHBoxLayout;
    header->setContentsMargins(10, 13, 10, 7);
    header->addWidget(m_title, 1, Qt::AlignTop);
    header->addWidget(m_statusLabel, 0, Qt::AlignTop);
    column->addLayout(header);
    for (const auto& lab : chapter.labs) {
        auto* row = new ExerciseRow(lab, chapter.prerequisites, this);
        column->addWidget(row);
        m_rows << row;
        m_exerciseCount += int(!lab.isChallenge && !lab.isPrologue && !lab.isClusterOnly);
    }
    column->addStretch(1);
    connect(&Theme::instance(), &Theme::changed, this, &ChapterCard::applyTheme);
    applyTheme();
}

void ChapterCard::applyTheme() { m_title->setFont(Theme::font(14.0 / 13, QFont::DemiBold)); }

void ChapterCard::setProgress(const QList<LabProgress>& progress, int nextIndex)
{
    m_finishedCount = 0;
    for (int i = 0; i < m_rows.size(); ++i) {
        m_rows[i]->setProgress(progress[i], i == nextIndex);
        m_finishedCount += int(progress[i].finished && !m_rows[i]->lab().isChallenge && !m_rows[i]->lab().isPrologue);
    }
    updateStatusLabel();
}

void ChapterCard::updateStatusLabel()
{
    int minutes = 0;
    for (const auto* row : std::as_const(m_rows))
        minutes += row->isHidden() || row->lab().isClusterOnly ? 0 : row->lab().minutes;
    m_statusLabel->setText(m_finishedCount > 0 ? tr("%1 of %2 exercises done").arg(m_finishedCount).arg(m_exerciseCount)
                                               : tr("%1 min").arg(minutes));
}

int ChapterCard::applyFilter(const std::function<bool(const LabInfo&)>& matches)
{
    int visibleCount = 0;
    for (auto* row : m_rows) {
        const bool isMatch = matches(row->lab());
        row->setVisible(isMatch);
        visibleCount += isMatch;
    }
    setVisible(visibleCount > 0);
    updateStatusLabel();
    return visibleCount;
}

} // namespace halab::app

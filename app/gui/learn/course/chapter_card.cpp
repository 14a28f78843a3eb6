#include "gui/learn/course/chapter_card.h"

#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/course/exercise_row.h"
#include "gui/learn/course/measures.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QVBoxLayout>

namespace halab::app {

ChapterCard::ChapterCard(const ChapterInfo& chapter, QWidget* parent)
    : QFrame(parent)
    , m_title(new WrapLabel(this))
    , m_state(new QLabel(this))
{
    setProperty("card", "true");
    setAccessibleName(chapter.title);
    m_title->setText(chapter.title);
    m_state->setProperty("role", "muted");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(8, 0, 8, 8);
    column->setSpacing(0);
    auto* head = new QHBoxLayout;
    head->setContentsMargins(10, 13, 10, 7);
    head->addWidget(m_title, 1, Qt::AlignTop);
    head->addWidget(m_state, 0, Qt::AlignTop);
    column->addLayout(head);
    for (const auto& lab : chapter.labs) {
        auto* row = new ExerciseRow(lab, chapter.needs, this);
        column->addWidget(row);
        m_rows << row;
        m_exercises += int(!lab.isChallenge && !lab.isCluster);
    }
    column->addStretch(1);
    connect(&Theme::instance(), &Theme::changed, this, &ChapterCard::dress);
    dress();
}

void ChapterCard::dress() { m_title->setFont(Theme::font(14.0 / 13, QFont::DemiBold)); }

void ChapterCard::setProgress(const QList<LabProgress>& progress, int next)
{
    m_done = 0;
    for (int i = 0; i < m_rows.size(); ++i) {
        m_rows[i]->setProgress(progress[i], i == next);
        m_done += int(progress[i].finished && !m_rows[i]->lab().isChallenge);
    }
    showState();
}

void ChapterCard::showState()
{
    int minutes = 0;
    for (const auto* row : std::as_const(m_rows))
        minutes += row->isHidden() || row->lab().isCluster ? 0 : row->lab().minutes;
    m_state->setText(m_done > 0 ? tr("%1 of %2 done").arg(m_done).arg(m_exercises) : tr("%1 min").arg(minutes));
}

int ChapterCard::showOnly(const std::function<bool(const LabInfo&)>& wanted)
{
    int shown = 0;
    for (auto* row : m_rows) {
        const bool isWanted = wanted(row->lab());
        row->setVisible(isWanted);
        shown += isWanted;
    }
    setVisible(shown > 0);
    showState();
    return shown;
}

} // namespace halab::app

#include "gui/learn/course/course_list.h"

#include "gui/learn/course/chapter_card.h"
#include "gui/learn/course/course_reader.h"
#include "gui/learn/course/exercise_row.h"

#include <QGridLayout>
#include <QKeyEvent>

#include <algorithm>
#include <utility>

namespace halab::app {

CourseList::CourseList(QWidget* parent)
    : QWidget(parent)
    , m_grid(new QGridLayout(this))
{
    readCourseAloud();
    m_grid->setContentsMargins(0, 0, 0, 0);
    m_grid->setHorizontalSpacing(18);
    m_grid->setVerticalSpacing(16);
}

void CourseList::setChapters(const QList<ChapterInfo>& chapters)
{
    const auto focused = m_current != nullptr && m_current->hasFocus() ? m_current->lab().id : QString();
    m_current = nullptr;
    for (auto* card : std::exchange(m_cards, {})) { // deferred delete: we may be inside a row's click handler
        card->hide();
        card->setParent(nullptr);
        card->deleteLater();
    }
    for (const auto& chapter : chapters) {
        auto* card = new ChapterCard(chapter, this);
        m_cards << card;
        for (auto* row : card->rows()) {
            connect(row, &ExerciseRow::clicked, this, [this, row] { Q_EMIT chosen(row->lab().id); });
            connect(row, &ExerciseRow::focused, this, [this, row] {
                setCurrent(row);
                Q_EMIT reached(row);
            });
        }
    }
    arrange();
    setCurrent(rows().value(0));
    for (auto* row : rows())
        if (row->lab().id == focused)
            row->setFocus(Qt::OtherFocusReason);
}

void CourseList::setProgress(const QList<LabProgress>& progress, int next)
{
    qsizetype at = 0;
    for (auto* card : m_cards) {
        card->setProgress(progress.mid(at, card->rows().size()), next - int(at));
        if (auto* row = card->rows().value(next - at); row != nullptr && !row->isHidden())
            setCurrent(row);
        at += card->rows().size();
    }
}

int CourseList::showOnly(const std::function<bool(const LabInfo&)>& wanted)
{
    int shown = 0;
    for (auto* card : m_cards)
        shown += card->showOnly(wanted);
    arrange();
    if (const auto left = rows(); !left.contains(m_current))
        setCurrent(left.value(0));
    return shown;
}

void CourseList::setColumns(int columns)
{
    if (columns == m_columns)
        return;
    m_columns = columns;
    arrange();
}

void CourseList::arrange()
{
    while (auto* item = m_grid->takeAt(0)) // deletes only the layout items, not the widgets
        delete item;
    int place = 0;
    for (auto* card : m_cards)
        if (!card->isHidden()) {
            m_grid->addWidget(card, place / m_columns, place % m_columns);
            ++place;
        }
    for (; place < m_columns; ++place) // pad the row so that cards keep their width
        m_grid->addItem(new QSpacerItem(1, 1, QSizePolicy::Expanding), 0, place);
    for (int column = 0; column < std::max(m_columns, m_grid->columnCount()); ++column)
        m_grid->setColumnStretch(column, column < m_columns ? 1 : 0);
}

void CourseList::focusFirst() const
{
    if (auto* first = rows().value(0))
        first->setFocus(Qt::TabFocusReason);
}

QList<ExerciseRow*> CourseList::rows() const
{
    QList<ExerciseRow*> all;
    for (const auto* card : m_cards)
        for (auto* row : card->rows())
            if (!row->isHidden())
                all << row;
    return all;
}

void CourseList::setCurrent(ExerciseRow* row)
{
    if (m_current != nullptr)
        m_current->setFocusPolicy(Qt::ClickFocus);
    m_current = row;
    if (row != nullptr)
        row->setFocusPolicy(Qt::StrongFocus);
}

/// Returns the row at the current row's position in the previous (-1) or next (+1) chapter, or nullptr if there is no
/// such chapter.
ExerciseRow* CourseList::inOtherChapter(int by) const
{
    QList<QList<ExerciseRow*>> chapters;
    qsizetype chapter = 0, line = 0;
    for (const auto* card : m_cards) {
        QList<ExerciseRow*> shown;
        for (auto* row : card->rows())
            if (!row->isHidden())
                shown << row;
        if (shown.isEmpty())
            continue;
        if (shown.contains(m_current)) {
            chapter = chapters.size();
            line = shown.indexOf(m_current);
        }
        chapters << shown;
    }
    const auto there = chapters.value(chapter + by);
    return there.isEmpty() ? nullptr : there[std::min(line, there.size() - 1)];
}

void CourseList::keyPressEvent(QKeyEvent* event)
{
    const auto all = rows();
    const auto at = all.indexOf(m_current);
    ExerciseRow* to = nullptr;
    switch (event->key()) {
    case Qt::Key_Up:
        to = all.value(at - 1);
        break;
    case Qt::Key_Down:
        to = all.value(at + 1);
        break;
    case Qt::Key_Left:
        to = inOtherChapter(-1);
        break;
    case Qt::Key_Right:
        to = inOtherChapter(1);
        break;
    case Qt::Key_Home:
        to = all.value(0);
        break;
    case Qt::Key_End:
        to = all.isEmpty() ? nullptr : all.back();
        break;
    default:
        QWidget::keyPressEvent(event);
        return;
    }
    if (to != nullptr)
        to->setFocus(Qt::TabFocusReason);
}

} // namespace halab::app

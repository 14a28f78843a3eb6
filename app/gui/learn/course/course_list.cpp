#include "gui/learn/course/course_list.h"

#include "gui/learn/course/chapter_card.h"
#include "gui/learn/course/exercise_row.h"

#include <QAccessibleWidget>
#include <QGridLayout>
#include <QKeyEvent>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

class ExerciseRowAccessible : public QAccessibleWidget {
public:
    explicit ExerciseRowAccessible(ExerciseRow* row)
        : QAccessibleWidget(row, QAccessible::ListItem)
        , m_row(row)
    {
    }

    QStringList actionNames() const override { return {pressAction(), setFocusAction()}; }
    void doAction(const QString& name) override
    {
        if (name == pressAction())
            m_row->click();
        else
            QAccessibleWidget::doAction(name);
    }

private:
    ExerciseRow* m_row; ///< The widget that this accessibility interface describes. The widget outlives the interface.
};

/// Exposes chapters to screen readers as lists, and exercises as list items that can be activated.
QAccessibleInterface* createCourseAccessible(const QString&, QObject* object)
{
    if (auto* row = qobject_cast<ExerciseRow*>(object))
        return new ExerciseRowAccessible(row);
    if (auto* card = qobject_cast<ChapterCard*>(object))
        return new QAccessibleWidget(card, QAccessible::List);
    return nullptr;
}

} // namespace

CourseList::CourseList(QWidget* parent)
    : QWidget(parent)
    , m_grid(new QGridLayout(this))
{
    QAccessible::installFactory(createCourseAccessible);
    m_grid->setContentsMargins(0, 0, 0, 0);
    m_grid->setHorizontalSpacing(18);
    m_grid->setVerticalSpacing(16);
}

void CourseList::setChapters(const QList<ChapterInfo>& chapters)
{
    const auto focusedId = focusedLabId();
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
            connect(row, &ExerciseRow::clicked, this, [this, row] { Q_EMIT labActivated(row->lab().id); });
            connect(row, &ExerciseRow::presentRequested, this, [this, row] { Q_EMIT presentRequested(row->lab().id); });
            connect(row, &ExerciseRow::focused, this, [this, row](Qt::FocusReason reason) {
                setCurrent(row);
                if (reason != Qt::MouseFocusReason) // scrolling would move the row away before the click ends
                    Q_EMIT rowFocused(row);
            });
        }
    }
    layOutCards();
    setCurrent(visibleRows().value(0));
    for (auto* row : visibleRows())
        if (row->lab().id == focusedId)
            row->setFocus(Qt::OtherFocusReason);
}

void CourseList::setProgress(const QList<LabProgress>& progress, int nextIndex)
{
    qsizetype offset = 0;
    for (auto* card : m_cards) {
        card->setProgress(progress.mid(offset, card->rows().size()), nextIndex - int(offset));
        if (auto* row = card->rows().value(nextIndex - offset); row != nullptr && !row->isHidden())
            setCurrent(row);
        offset += card->rows().size();
    }
}

int CourseList::applyFilter(const std::function<bool(const LabInfo&)>& matches)
{
    int visibleCount = 0;
    for (auto* card : m_cards)
        visibleCount += card->applyFilter(matches);
    layOutCards();
    if (const auto remaining = visibleRows(); !remaining.contains(m_current))
        setCurrent(remaining.value(0));
    return visibleCount;
}

void CourseList::setColumns(int columns)
{
    if (columns == m_columns)
        return;
    m_columns = columns;
    layOutCards();
}

void CourseList::layOutCards()
{
    while (auto* item = m_grid->takeAt(0)) // deletes only the layout items, not the widgets
        delete item;
    int cell = 0;
    for (auto* card : m_cards)
        if (!card->isHidden()) {
            m_grid->addWidget(card, cell / m_columns, cell % m_columns);
            ++cell;
        }
    for (; cell < m_columns; ++cell) // pad the row so that cards keep their width
        m_grid->addItem(new QSpacerItem(1, 1, QSizePolicy::Expanding), 0, cell);
    for (int column = 0; column < std::max(m_columns, m_grid->columnCount()); ++column)
        m_grid->setColumnStretch(column, column < m_columns ? 1 : 0);
}

void CourseList::focusFirst() const
{
    if (auto* first = visibleRows().value(0))
        first->setFocus(Qt::TabFocusReason);
}

QString CourseList::focusedLabId() const
{
    const auto* focus = window()->focusWidget();
    for (const auto* row : visibleRows())
        if (row == focus || row->isAncestorOf(focus))
            return row->lab().id;
    return {};
}

QList<ExerciseRow*> CourseList::visibleRows() const
{
    QList<ExerciseRow*> out;
    for (const auto* card : m_cards)
        for (auto* row : card->rows())
            if (!row->isHidden())
                out << row;
    return out;
}

void CourseList::setCurrent(ExerciseRow* row)
{
    if (m_current != nullptr)
        m_current->setTabStop(false);
    m_current = row;
    if (row != nullptr)
        row->setTabStop(true);
}

/// Returns the row to which the Left (-1) or Right (+1) key moves. That is the row at the same position in the previous
/// or next visible chapter, or the last row of a shorter chapter. Returns nullptr if there is no such chapter.
ExerciseRow* CourseList::rowInAdjacentChapter(int direction) const
{
    QList<QList<ExerciseRow*>> chapters;
    qsizetype chapter = 0, rowIndex = 0;
    for (const auto* card : m_cards) {
        QList<ExerciseRow*> chapterRows;
        for (auto* row : card->rows())
            if (!row->isHidden())
                chapterRows << row;
        if (chapterRows.isEmpty())
            continue;
        if (chapterRows.contains(m_current)) {
            chapter = chapters.size();
            rowIndex = chapterRows.indexOf(m_current);
        }
        chapters << chapterRows;
    }
    const auto targetRows = chapters.value(chapter + direction);
    return targetRows.isEmpty() ? nullptr : targetRows[std::min(rowIndex, targetRows.size() - 1)];
}

void CourseList::keyPressEvent(QKeyEvent* event)
{
    const auto candidates = visibleRows();
    const auto currentIndex = candidates.indexOf(m_current);
    ExerciseRow* target = nullptr;
    switch (event->key()) {
    case Qt::Key_Up:
        target = candidates.value(currentIndex - 1);
        break;
    case Qt::Key_Down:
        target = candidates.value(currentIndex + 1);
        break;
    case Qt::Key_Left:
        target = rowInAdjacentChapter(-1);
        break;
    case Qt::Key_Right:
        target = rowInAdjacentChapter(1);
        break;
    case Qt::Key_Home:
        target = candidates.value(0);
        break;
    case Qt::Key_End:
        target = candidates.isEmpty() ? nullptr : candidates.back();
        break;
    default:
        QWidget::keyPressEvent(event);
        return;
    }
    if (target != nullptr)
        target->setFocus(Qt::TabFocusReason);
}

} // namespace halab::app
